"""A virtual host in the private broker at ADMIN_URL, and the commands under test."""

import base64
import json
import os
import subprocess
import time
import urllib.parse
import urllib.request

import pika

from tools import HANG, ROOT

ADMIN_URL = os.environ["ADMIN_URL"]
PORT = int(os.environ["AMQP_PORT"])
# This name needs escaping in URLs, in JSON and in the templates.
VHOST = 'aerolínea/"a" @&'
SHIPPED = json.loads((ROOT / "helm/caramelo/files/definitions.json").read_text(encoding="utf-8"))
PASSWORD = 'contraseña "@/'


def quote(text):
    return urllib.parse.quote(text, safe="")


def api(method, *path, **body):
    request = urllib.request.Request(
        f"{ADMIN_URL}/api/{'/'.join(map(quote, path))}", json.dumps(body).encode() if method in ("PUT", "POST") else None,
        {"Authorization": "Basic " + base64.b64encode(b"guest:guest").decode(), "Content-Type": "application/json"}, method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=HANG) as response:
        return json.loads(response.read() or "null")


def snapshot():
    """Everything that is defined in the broker, as a set of JSON texts."""
    return {json.dumps([section, item], sort_keys=True)
            for section, items in api("GET", "definitions").items() if isinstance(items, list) for item in items}


def url(user, password=PASSWORD):
    return f"amqp://{user}:{quote(password)}@127.0.0.1:{PORT}/{quote(VHOST)}"


def run(program, *arguments, **variables):
    environment = {"BROKER_ADMIN_URL": ADMIN_URL.replace("//", "//guest:guest@"), "ADMIN_URL": ADMIN_URL, "AMQP_URL": url("monitor")}
    return subprocess.run([f"{os.environ['CARAMELO_TEST_BINARIES']}/{program}", *arguments], env={**environment, **variables},
                          capture_output=True, text=True, timeout=HANG, stdin=subprocess.DEVNULL)


def bookings(*arguments, **variables):
    """Runs a command that must succeed, and returns its JSON lines."""
    done = run("bookings", *arguments, "--json", **variables)
    if done.returncode:
        raise SystemExit(f"FAILED  {done}")
    return [json.loads(line) for line in done.stdout.splitlines()]


def expect_refusal(report, status, text, *arguments, **variables):
    before = snapshot()
    done = run("bookings", *arguments, **variables)
    report.expect(done.returncode == status and text in done.stderr and not done.stdout, f"{arguments} says '{text}'", done)
    report.equal(snapshot() ^ before, set(), "the refused command changes nothing")


def connect(user, password=PASSWORD):
    return pika.BlockingConnection(pika.ConnectionParameters(
        "127.0.0.1", PORT, VHOST, pika.PlainCredentials(user, password), heartbeat=0, socket_timeout=HANG, stack_timeout=HANG))


def logs_in(user, password=PASSWORD):
    try:
        connect(user, password).close()
        return True
    except pika.exceptions.AMQPConnectionError:
        return False


def eventually(condition):
    deadline = time.monotonic() + HANG
    while not (result := condition()) and time.monotonic() < deadline:
        time.sleep(0.5)
    return result
