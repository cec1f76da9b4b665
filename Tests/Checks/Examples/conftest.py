import contextlib
import json
import os
import pathlib
import secrets
import signal
import subprocess
import time

import pytest

from harness import HANG, ROOT, psql, run


@pytest.fixture(scope="session", autouse=True)
def script_result(request, running, tmp_path_factory):
    """Starts the selected Bash checks. They mostly wait, so they run three at a time, and beside the other tests of this folder.

    Its value waits for one of them, and returns the exit status and the path of the output.
    """
    def result(script):
        status = folder / f"{script}.status"
        # The scripts limit their own steps.
        while runner.poll() is None and not (status.exists() and status.read_text()):
            time.sleep(0.2)
        return int(status.read_text()), folder / f"{script}.log"

    folder = tmp_path_factory.mktemp("examples")
    scripts = [item.callspec.params["example_script"] for item in request.session.items if "example_script" in item.fixturenames]
    command = ["xargs", "-P", "3", "-I", "{}", "sh", "-c", './{} >"$0/{}.log" 2>&1; echo $? >"$0/{}.status"', folder]
    with subprocess.Popen(command, stdin=subprocess.PIPE, text=True, cwd=pathlib.Path(__file__).parent,
                          env=os.environ | running.env, start_new_session=True) as runner:
        runner.stdin.write("\n".join(scripts))
        runner.stdin.close()
        yield result
        with contextlib.suppress(ProcessLookupError):
            os.killpg(runner.pid, signal.SIGTERM)


@pytest.fixture(scope="module")
def shop_urls(running):
    """The AMQP URLs of an operator and of a new publisher. SHOP_DATABASE names a new database."""
    name, server = f"shop{secrets.token_hex(4)}", running.env["DATABASE_URL"]
    made = run(ROOT / "helm/publishers", name, env=os.environ | {"VHOST": running.name})
    running.servers.api("POST", "definitions", **json.loads(made.stdout))
    psql(server, f"CREATE DATABASE {name}")
    url = f"{running.env['AMQP_URL']}?heartbeat=0&socket_timeout={HANG}&stack_timeout={HANG}"
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SHOP_DATABASE", f"{server.rpartition('/')[0]}/{name}")
        yield url, f"amqp://{name}:{made.stderr.partition(': ')[2].strip()}@{url.partition('@')[2]}"
    psql(server, f"DROP DATABASE {name} WITH (FORCE)")
    running.servers.api("DELETE", "users", name)
    running.servers.api("DELETE", "queues", running.name, f"{name}.outcomes")
