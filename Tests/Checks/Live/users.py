"""Logs in to the broker as different users, and finds out what they may do."""

import contextlib
import secrets
from collections.abc import Callable

import pika
from pika.adapters.blocking_connection import BlockingChannel

import definitions
from harness import HANG, ROOT, Servers

PUBLISHERS_SCRIPT = ROOT / "helm" / "publishers"
PASSWORD = "only for this test"
ACCESS_REFUSED = 403

Action = Callable[[BlockingChannel], object]


def connect(url: str, login: str = "guest", password: str = "guest") -> pika.BlockingConnection:
    parameters = pika.URLParameters(f"{url}?heartbeat=0&socket_timeout={HANG}&stack_timeout={HANG}")
    parameters.credentials = pika.PlainCredentials(login, password)
    return pika.BlockingConnection(parameters)


def logs_in(url: str, login: str, password: str) -> bool:
    with contextlib.suppress(pika.exceptions.ProbableAuthenticationError), connect(url, login, password):
        return True
    return False


def may(connection: pika.BlockingConnection, action: Action) -> bool:
    """Tries an action on a new channel, because an open one caches its permissions. Raises any error but a refusal."""
    channel = connection.channel()
    channel.confirm_delivery()
    try:
        action(channel)
    except pika.exceptions.ChannelClosedByBroker as closed:
        if closed.reply_code != ACCESS_REFUSED:
            raise
        return False
    channel.close()
    return True


def publishing(exchange: str, key: str) -> Action:
    return lambda channel: channel.basic_publish(exchange, key, b"{}")


class Broker(contextlib.ExitStack):
    """A virtual host for the shipped definitions. Leaving its `with` block removes it."""

    def __init__(self, servers: Servers) -> None:
        super().__init__()
        self.servers, self.vhost = servers, secrets.token_hex(4)
        self.url = f"{servers.env['AMQP_URL'].rstrip('/')}/{self.vhost}"
        servers.api("PUT", "vhosts", self.vhost)
        self.callback(servers.api, "DELETE", "vhosts", self.vhost)

    def login(self, user: str) -> str:
        """A user's name for this virtual host. All virtual hosts share the broker's users."""
        return f"{user}-{self.vhost}"

    def connect(self, user: str) -> pika.BlockingConnection:
        return connect(self.url, self.login(user), PASSWORD)

    def local_definitions(self) -> dict:
        """The shipped definitions, for this virtual host and its users."""
        local = definitions.definitions()
        for kind, items in local.items():
            for item in items:
                if "vhost" in item:
                    item["vhost"] = self.vhost
                if field := {"users": "name", "permissions": "user", "topic_permissions": "user"}.get(kind):
                    item[field] = self.login(item[field])
        return local | {"vhosts": [{"name": self.vhost}]}

    def import_definitions(self, imported: dict, with_passwords: bool = False) -> None:
        if with_passwords:
            users = [{"name": user["name"], "password": PASSWORD, "tags": user["tags"]} for user in imported["users"]]
            imported = imported | {"users": users}
        self.servers.api("POST", "definitions", **imported)
