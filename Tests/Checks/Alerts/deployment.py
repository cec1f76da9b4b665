"""Private servers, and the services with the broker users and the topology mode of production."""

import base64
import contextlib
import json
import os
import pathlib
import re
import socket
import subprocess
import threading
import urllib.request
import uuid

import pika

from installation import WEB, output_of, todays_programs
from releases import HANG, wait_until
from services import DEFAULT

ROOT = pathlib.Path(__file__).resolve().parents[3]
PASSWORD = "only-for-this-test"


def unused_port():
    """A port below the ephemeral range, so that no outgoing connection takes it before its server starts."""
    for port in range(10_000 + os.getpid() % 1_000, 12_000):
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            return port
    raise SystemExit("FAILED  no port is free")


class Deployment(contextlib.ExitStack):
    def __init__(self, folder):
        super().__init__()
        self.folder = folder
        self.targets = folder / "targets.json"
        self.metrics_port = unused_port()
        self.processes, self.ports = {}, {}

    def install(self):
        self.callback(self.servers, "stop", "--remove")
        self.servers("start")
        self.env = dict(line.split("=", 1) for line in (self.folder / "servers" / "env").read_text().splitlines())
        self.import_definitions()
        for name in DEFAULT:
            self.start(name)

    def servers(self, action, *arguments):
        subprocess.run([ROOT / "Shared/Tools/Servers/servers", action, self.folder / "servers", *arguments], check=True,
                       env={**os.environ, "CARAMELO_BROKER_METRICS_PORT": str(self.metrics_port)}, stdout=subprocess.DEVNULL)

    def manage(self, method, path, body=None):
        headers = {"authorization": f"Basic {base64.b64encode(b'guest:guest').decode()}", "content-type": "application/json"}
        data = json.dumps(body).encode() if body else None
        WEB.open(urllib.request.Request(f"{self.env['ADMIN_URL']}/api/{path}", data, headers, method=method), timeout=HANG).close()

    def import_definitions(self):
        definitions = json.loads((ROOT / "helm/caramelo/files/definitions.json").read_text())
        definitions["users"] = [{"name": user["name"], "password": PASSWORD, "tags": user["tags"]} for user in definitions["users"]]
        self.manage("POST", "definitions", definitions)

    def sql(self, script):
        output_of("psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-d", self.env["DATABASE_URL"], input=script.encode())

    def amqp_url(self, user):
        return f"amqp://{user}:{PASSWORD}@127.0.0.1:{self.env['AMQP_PORT']}/"

    def launch(self, name, command, environment=None):
        with open(self.folder / f"{name}.log", "wb") as log:
            process = subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def start(self, name, **settings):
        """Starts a service, or replaces its replica."""
        self.remove(name)
        self.processes[name] = self.launch(name, [todays_programs() / name], {
            **self.env, "AMQP_URL": self.amqp_url(name), "AMQP_TOPOLOGY": "check", "HTTP_PORT": "0", "LOG_FORMAT": "json", **settings})
        log = self.folder / f"{name}.log"
        self.ports[name] = wait_until(f"{name} listens", lambda: re.search(r'"port":"(\d+)"', log.read_text(errors="replace")))[1]
        self.write_targets()

    def remove(self, name):
        """Stops a service and removes its target, like scaling a Deployment to zero."""
        if process := self.processes.pop(name, None):
            process.terminate()
            process.wait(HANG)
            del self.ports[name]
            self.write_targets()

    def write_targets(self):
        draft = self.targets.with_suffix(".new")
        draft.write_text(json.dumps([{"targets": [f"127.0.0.1:{port}"], "labels": {"service": name}}
                                     for name, port in self.ports.items()]))
        draft.replace(self.targets)

    def health(self):
        """The output of `bookings health`, which is also kept in health.log."""
        text = subprocess.run([todays_programs() / "bookings", "health"], env={"AMQP_URL": self.amqp_url("operator")},
                              stdout=subprocess.PIPE, text=True, timeout=HANG).stdout
        (self.folder / "health.log").write_text(text)
        return text

    @contextlib.contextmanager
    def bookings(self, per_second):
        """Sends requests in the background, whenever the broker accepts them."""
        example = json.loads((ROOT / "Shared/AsyncAPI/examples/booking.request.minimal.json").read_text())
        parameters = pika.URLParameters(self.amqp_url("upstream") + "%2F?heartbeat=0&blocked_connection_timeout=1")
        done = threading.Event()

        def send():
            while not done.wait(0.2):
                with contextlib.suppress(pika.exceptions.AMQPError), pika.BlockingConnection(parameters) as connection:
                    channel = connection.channel()
                    while not done.wait(1 / per_second):
                        name = uuid.uuid4().hex
                        request = {**example, "request_id": name, "email": f"{name}@example.com", "passenger_age": 7}
                        channel.basic_publish("bookings", "booking.request", json.dumps(request))

        threading.Thread(target=send, daemon=True).start()
        try:
            yield
        finally:
            done.set()
