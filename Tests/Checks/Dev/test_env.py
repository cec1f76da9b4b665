"""Which system `./dev env` selects. The test's own process stands for a running service."""

import os

from harness import output_of, run


def add_system(checkout, name, is_running):
    folder = checkout / ".local" / name
    (folder / "services").mkdir(parents=True)
    (folder / "configuration").write_text("debug\n")
    (folder / "env").write_text(f"AMQP_URL=amqp://{name}/\n")
    if is_running:
        start = output_of("bash", "-c", f"source Shared/Tools/Servers/processes.bash && started_at {os.getpid()}", cwd=checkout)
        (folder / "services/pricing").write_text(f"{os.getpid()} {start}")


def test_fails_if_nothing_runs(checkout):
    done = run(checkout / "dev", "env")
    assert (done.returncode, done.stdout) == (1, "")
    assert "nothing runs here" in done.stderr


def test_prefers_up_to_the_demo(checkout):
    add_system(checkout, "demo", True)
    add_system(checkout, "up", True)
    done = run(checkout / "dev", "env")
    assert (done.returncode, done.stderr) == (0, "")
    assert 'AMQP_URL="amqp://up/"' in done.stdout


def test_warns_if_only_the_demo_runs(checkout):
    add_system(checkout, "demo", True)
    add_system(checkout, "up", False)
    done = run(checkout / "dev", "env")
    assert done.returncode == 0 and 'AMQP_URL="amqp://demo/"' in done.stdout
    assert "this is ./dev demo" in done.stderr
