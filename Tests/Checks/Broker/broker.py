"""A virtual host in a private broker, and the commands under test."""

import json
import os
import subprocess
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pika

from definitions import definitions
from harness import HANG, ROOT, Servers, output_of, run

# This name needs escaping in URLs, in JSON and in the templates.
VHOST = 'aerolínea/"a" @&'
PASSWORD = 'contraseña "@/'
SHIPPED = definitions()
# The user for each role. Another application has the user `stats`.
USERS = {user["name"]: user["name"] for user in SHIPPED["users"]} | {"stats": "our-stats"}
SETUP = ("broker", "setup")


class Broker:
    def __init__(self, servers: Servers, binaries: Path) -> None:
        self.servers, self.api, self.env, self.binaries = servers, servers.api, servers.env, binaries
        self.logins = {"AMQP_URL_" + role.upper().replace("-", "_"): self.url(user) for role, user in USERS.items()}

    def reset(self) -> None:
        """Removes the virtual host and its users, and creates the other application's user."""
        for section, kept in ("vhosts", "/"), ("users", "guest"):
            for name in {item["name"] for item in self.api("GET", section)} - {kept}:
                self.api("DELETE", section, name)
        self.api("PUT", "users", "stats", password="theirs", tags="")

    def install(self) -> None:
        """Sets up a new virtual host, and adds the other application's objects to it."""
        self.reset()
        self.bookings(*SETUP, **self.logins)
        self.api("PUT", "permissions", VHOST, "stats", configure="^theirs$", write="", read="")
        self.api("PUT", "queues", VHOST, "theirs", durable=True)
        self.api("POST", "bindings", VHOST, "e", "booking_notifications", "q", "theirs")
        self.api("PUT", "policies", VHOST, "theirs", pattern="^theirs$", definition={"max-length": 5})
        self.api("PUT", "users", "admin", password="secret", tags="administrator")

    def import_publishers(self, *arguments: str) -> None:
        self.api("POST", "definitions", **json.loads(output_of(ROOT / "helm/publishers", *arguments, env=os.environ | {"VHOST": VHOST})))

    def snapshot(self) -> set[str]:
        """Everything that is defined in the broker, as JSON texts."""
        return {json.dumps([section, item], sort_keys=True)
                for section, items in self.api("GET", "definitions").items() if isinstance(items, list) for item in items}

    def publish(self, exchange: str, key: str) -> None:
        self.api("POST", "exchanges", VHOST, exchange, "publish", routing_key=key, payload="{}", payload_encoding="string", properties={})

    def url(self, user: str, password: str = PASSWORD) -> str:
        return f"amqp://{user}:{quote(password, safe='')}@127.0.0.1:{self.env['AMQP_PORT']}/{quote(VHOST, safe='')}"

    def admin_url(self, login: str) -> str:
        return self.env["ADMIN_URL"].replace("//", f"//{login}@")

    def run(self, program: str, *arguments: str, **settings: str) -> subprocess.CompletedProcess[str]:
        env = {"BROKER_ADMIN_URL": self.admin_url("guest:guest"), "ADMIN_URL": self.env["ADMIN_URL"], "AMQP_URL": self.url("monitor")}
        return run(self.binaries / program, *arguments, env=env | settings)

    def bookings(self, *arguments: str, **settings: str) -> list[Any]:
        """Runs a command that must succeed, and returns its JSON lines."""
        done = self.run("bookings", *arguments, "--json", **settings)
        assert done.returncode == 0, done
        return [json.loads(line) for line in done.stdout.splitlines()]

    def connect(self, user: str, password: str = PASSWORD, **properties: str) -> pika.BlockingConnection:
        return pika.BlockingConnection(pika.ConnectionParameters(
            "127.0.0.1", int(self.env["AMQP_PORT"]), VHOST, pika.PlainCredentials(user, password),
            client_properties=properties, heartbeat=0, socket_timeout=HANG, stack_timeout=HANG))

    def logs_in(self, user: str, password: str = PASSWORD) -> bool:
        try:
            self.connect(user, password).close()
            return True
        except pika.exceptions.AMQPConnectionError:
            return False
