import contextlib
import json
import os
import pathlib
import secrets
import signal
import subprocess
import time

import pytest

from harness import HANG, ROOT, output_of, psql, run


class Scripts:
    """Bash checks in the background. They limit their own steps."""

    def __init__(self, runner, folder):
        self.runner, self.folder = runner, folder

    def result(self, script):
        """Waits for one script, and returns its exit status and the path of its output."""
        status = self.folder / f"{script}.status"
        while self.runner.poll() is None and not (status.exists() and status.read_text()):
            time.sleep(0.05)
        return int(status.read_text()), self.folder / f"{script}.log"

    def wait(self):
        self.runner.wait()


@pytest.fixture(scope="session", autouse=True)
def scripts(request, running, tmp_path_factory):
    """Starts the selected Bash checks. They mostly wait, so they run three at a time, beside the other tests."""
    folder, items = tmp_path_factory.mktemp("examples"), request.session.items
    names = ["check swift" for item in items if "swift_example" in item.fixturenames]
    names += [item.callspec.params["example_script"] for item in items if "example_script" in item.fixturenames]
    command = ["xargs", "-P", "3", "-I", "{}", "sh", "-c", './{} >"$0/{}.log" 2>&1; echo $? >"$0/{}.status"', folder]
    env = os.environ | running.env | {"SAVE_SWIFT_EXAMPLE": str(folder / "booking")}
    with subprocess.Popen(command, stdin=subprocess.PIPE, text=True, cwd=pathlib.Path(__file__).parent, env=env,
                          start_new_session=True) as runner:
        runner.stdin.write("\n".join(dict.fromkeys(names)))
        runner.stdin.close()
        yield Scripts(runner, folder)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(runner.pid, signal.SIGTERM)


@pytest.fixture
def swift_example(scripts):
    """The program that `check swift` has compiled. The file is missing if that script could not compile it."""
    scripts.result("check swift")
    return scripts.folder / "booking"


@pytest.fixture(scope="module")
def shop_database(running):
    """The URL of a new database."""
    name, server = f"shop{secrets.token_hex(4)}", running.env["DATABASE_URL"]
    psql(server, f"CREATE DATABASE {name}")
    yield f"{server.rpartition('/')[0]}/{name}"
    psql(server, f"DROP DATABASE {name} WITH (FORCE)")


@pytest.fixture(scope="module")
def shop_urls(running, shop_database):
    """The AMQP URLs of an operator and of a new publisher with the promotion. SHOP_DATABASE names a new database."""
    name = f"shop{secrets.token_hex(4)}"
    made = run(ROOT / "helm/publishers", name, env=os.environ | {"VHOST": running.name})
    running.servers.api("POST", "definitions", **json.loads(made.stdout))
    output_of("bookings", "publisher", "set", name, "--promotion", "--timeout", str(HANG), env=running.env)
    url = f"{running.env['AMQP_URL']}?heartbeat=0&socket_timeout={HANG}&stack_timeout={HANG}"
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SHOP_DATABASE", shop_database)
        yield url, f"amqp://{name}:{made.stderr.partition(': ')[2].strip()}@{url.partition('@')[2]}"
    running.servers.api("DELETE", "users", name)
    for kind in "exchanges", "queues":
        running.servers.api("DELETE", kind, running.name, f"{name}.outcomes")
