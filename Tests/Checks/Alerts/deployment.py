"""The services with the broker users and the topology mode of production."""

import contextlib
import json
import os
import socket
import threading
import uuid
from collections.abc import Iterator
from pathlib import Path

import pika

from definitions import definitions
from harness import DEFAULT_SERVICES, ROOT, Installation, Servers, Service, eventually, psql, run

PASSWORD = "only-for-this-test"


def unused_port() -> int:
    """A port below the ephemeral range, so that no outgoing connection takes it before its server starts."""
    for port in range(10_000 + os.getpid() % 1_000, 12_000):
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            return port
    raise OSError("no port is free")


class Deployment(Installation):
    def __init__(self, servers: Servers, binaries: Path) -> None:
        super().__init__(servers, binaries, "deployment")
        self.targets = self.folder / "targets.json"
        self.metrics_port = servers.settings["CARAMELO_BROKER_METRICS_PORT"]
        self.replicas: dict[str, Service] = {}

    def install(self) -> None:
        self.import_definitions()
        for name in DEFAULT_SERVICES:
            self.deploy(name)

    def import_definitions(self) -> None:
        shipped = definitions()
        shipped["users"] = [user | {"password": PASSWORD} for user in shipped["users"]]
        self.servers.api("POST", "definitions", **shipped)

    def sql(self, script: str) -> None:
        psql(self.env["DATABASE_URL"], script)

    def amqp_url(self, user: str) -> str:
        return f"amqp://{user}:{PASSWORD}@127.0.0.1:{self.env['AMQP_PORT']}/"

    def deploy(self, name: str, **settings: str) -> None:
        """Starts a service, or replaces its replica."""
        self.remove(name)
        self.replicas[name] = self.start(name, AMQP_URL=self.amqp_url(name), AMQP_TOPOLOGY="check", **settings)
        self.write_targets()

    def remove(self, name: str) -> None:
        """Stops a service and removes its target, like scaling a Deployment to zero."""
        if replica := self.replicas.pop(name, None):
            replica.stop()
            self.write_targets()

    def write_targets(self) -> None:
        draft = self.targets.with_suffix(".new")
        draft.write_text(json.dumps([{"targets": [replica.url.removeprefix("http://")], "labels": {"service": name}}
                                     for name, replica in self.replicas.items()]))
        draft.replace(self.targets)

    def wait_for_health(self, text: str) -> None:
        def says_it() -> bool:
            done = run(self.binaries / "bookings", "health", env={"AMQP_URL": self.amqp_url("operator")})
            assert text in done.stdout, done.stdout + done.stderr
            return True

        eventually(says_it, f"`bookings health` says {text!r}")

    @contextlib.contextmanager
    def bookings(self, per_second: int) -> Iterator[None]:
        """Sends requests in the background, whenever the broker accepts them."""
        example = json.loads((ROOT / "Shared/AsyncAPI/examples/booking.request.minimal.json").read_text())
        parameters = pika.URLParameters(self.amqp_url("upstream") + "%2F?heartbeat=0&blocked_connection_timeout=1")
        done = threading.Event()

        def send() -> None:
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
