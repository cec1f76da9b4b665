#!/usr/bin/python3
"""Checks on a real broker that each user of helm/caramelo/files/definitions.json has exactly the permissions that it needs, and that
the policies keep messages that are redelivered many times. upgrades.py adds the steps by which operators upgrade users.

Needs Debian's python3-pika and python3-yaml, AMQP_URL and ADMIN_URL. It creates its own vhost and users, and removes them.
"""

import base64
import json
import os
import pathlib
import subprocess
import sys
import urllib.parse
import urllib.request
import uuid

import pika

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "PublishedContract"))
sys.path.append(str(pathlib.Path(__file__).resolve().parents[3] / ".dev" / "generate"))

import upgrades  # noqa: E402
from definitions import FILE, SERVICES, topology  # noqa: E402
from keys import PUBLISHER, UNKNOWN  # noqa: E402
from report import Report  # noqa: E402
from routes import ROUTES  # noqa: E402
from tools import HANG  # noqa: E402

PLACE = f"permissions-{os.getpid()}"
PASSWORD = "only for this test"
# The senders of each key. keys.py compares these grants with each release, so it detects a wrong change of the table.
SENDERS = {f"{route.key}.{PUBLISHER}" if route.is_named else route.key: route.senders for route in ROUTES}
KEYS = sorted({*SENDERS, *UNKNOWN, f"query.quote.{PUBLISHER}", f"query.find.{PUBLISHER}", "query.health.unknown"})
# The users besides the services, with the routing keys that they may publish to `bookings`. They may read no queue.
PEOPLE = {user: {key for key in SENDERS if user in SENDERS[key]} for user in ("upstream", "operator", "monitor")}


class Broker:
    """A vhost with the topology and the users of the definitions."""

    def __init__(self, amqp_url: str, admin_url: str):
        self.parameters, self.admin_url = pika.URLParameters(amqp_url), admin_url.rstrip("/")
        credentials = self.parameters.credentials
        self.login = f"{credentials.username}:{credentials.password}"
        self.definitions = json.loads(FILE.read_text(encoding="utf-8"))
        self.user, self.connection = None, None

    def local_definitions(self) -> dict:
        """The definitions, for this vhost and with users of its own."""
        here = json.loads(json.dumps(self.definitions))
        for kind, items in here.items():
            for item in items:
                if "vhost" in item:
                    item["vhost"] = PLACE
                if kind in ("permissions", "topic_permissions"):
                    item["user"] += "-" + PLACE
        here["vhosts"] = [{"name": PLACE}]
        for user in here["users"]:
            user["name"] += "-" + PLACE
        return here

    def __enter__(self):
        here = self.local_definitions()
        here["users"] = [{"name": user["name"], "password": PASSWORD, "tags": user["tags"]} for user in here["users"]]
        self.ask("POST", "definitions", here)
        return self

    def __exit__(self, *_):
        self.disconnect()
        self.ask("DELETE", f"vhosts/{PLACE}")
        for user in self.definitions["users"]:
            self.ask("DELETE", f"users/{user['name']}-{PLACE}")

    def ask(self, method: str, path: str, body=None, login: str | None = None) -> bytes:
        request = urllib.request.Request(f"{self.admin_url}/api/{path}", method=method,
                                         data=json.dumps(body).encode() if body else None)
        token = base64.b64encode((login or self.login).encode()).decode()
        request.add_header("Authorization", f"Basic {token}")
        request.add_header("Content-Type", "application/json")
        with urllib.request.urlopen(request, timeout=HANG) as answer:
            return answer.read()

    def connect(self, login: str, password: str):
        return pika.BlockingConnection(pika.ConnectionParameters(
            self.parameters.host, self.parameters.port, PLACE, pika.PlainCredentials(login, password),
            heartbeat=0, socket_timeout=HANG, stack_timeout=HANG))

    def allows(self, user: str, act) -> bool:
        """Tries an action as a user. Returns False if the broker denies access, and raises all other errors."""
        if user != self.user:
            self.disconnect()
            self.connection = self.connect(f"{user}-{PLACE}", PASSWORD)
            self.user = user
        channel = self.connection.channel()
        try:
            channel.confirm_delivery()
            act(channel)
            return True
        except pika.exceptions.UnroutableError:
            return True
        except pika.exceptions.ChannelClosedByBroker as closed:
            if closed.reply_code != 403:
                raise
            return False
        finally:
            if channel.is_open:
                channel.close()

    def disconnect(self) -> None:
        if self.user:
            self.user = None
            self.connection.close()


def publishing(exchange: str, key: str):
    return lambda channel: channel.basic_publish(exchange, key, b"{}", mandatory=True)


def reading(queue: str):
    def act(channel):
        channel.basic_qos(prefetch_count=1)
        channel.basic_consume(queue, lambda *_: None)

    return act


def seeing(queue: str):
    """Checks that a queue exists. The newest brokers require a permission on it."""
    return lambda channel: channel.queue_declare(queue, passive=True)


def own_queue(channel) -> str:
    return channel.queue_declare("", exclusive=True).method.queue


def make_store(channel) -> None:
    channel.queue_declare("dead-letter.store.mine", durable=True, arguments={"x-queue-type": "stream"})
    channel.queue_delete("dead-letter.store.mine")


def check_named_reply_queue(report, broker, user: str, is_allowed: bool) -> None:
    """aio-pika names reply queues itself. Unlike amq.gen-…, such a name is valid for exchanges, too."""
    name = f"amq_{uuid.uuid4().hex}"
    report.equal(broker.allows(user, lambda channel: channel.basic_get(channel.queue_declare(name, exclusive=True).method.queue)),
                 is_allowed, f"{user} can name a reply queue amq_…")
    broker.allows(user, lambda channel: channel.exchange_declare(name))
    report.expect(not broker.allows(user, publishing(name, "flight.cancel")), f"{user} can't publish to an exchange amq_…")


def check_publisher(report, broker) -> None:
    report.heading("a publisher")
    name, other = f"shop-7-{PLACE}", f"amq_{PLACE}"
    made = json.loads(subprocess.check_output([upgrades.SCRIPT, "--keep-password", name, other], env={**os.environ, "VHOST": PLACE}))
    broker.ask("POST", "definitions", {**made, "users": [{"name": user, "password": PASSWORD, "tags": []} for user in (name, other)]})
    try:
        check_named_reply_queue(report, broker, "shop-7", True)
        report.expect(not broker.allows("shop-7", reading(f"{other}.outcomes")), "it can't read the outcomes of a publisher amq_…")
    finally:
        broker.disconnect()
        for user in (name, other):
            broker.ask("DELETE", f"users/{user}")


def check_user(report, broker, user: str, keys: set, queues: set, exchanges: set, letters: set, sees: set) -> None:
    """Checks that a user can publish with `keys` to `bookings` and with `letters` to `dead-letters`, publish to `exchanges`, read
    `queues` and see the queues `sees`, and nothing more."""
    exchanges_there = {item["name"]: item["type"] for item in broker.definitions["exchanges"]}
    queues_there = {item["name"] for item in broker.definitions["queues"]}

    def allowed(things, act) -> set:
        return {thing for thing in things if broker.allows(user, act(thing))}

    report.equal(allowed(KEYS, lambda key: publishing("bookings", key)), keys, f"{user} publishes to bookings")
    report.equal(allowed(queues_there, lambda queue: publishing("dead-letters", queue)), letters,
                 f"{user} publishes dead letters for")
    others = {name: name for name in exchanges_there if name not in ("bookings", "dead-letters")} | {"amq.default": ""}
    report.equal(allowed(others, lambda name: publishing(others[name], "nowhere")), exchanges, f"{user} publishes to")
    report.equal(allowed(queues_there, reading), queues, f"{user} reads")
    report.expect(not broker.allows(user, lambda channel: channel.queue_declare(
        "dead-letters", durable=True, arguments={"x-queue-type": "quorum"})), f"{user} can't declare the services' queues")
    report.expect(not broker.allows(user, lambda channel: channel.queue_declare("mine")), f"{user} can't create queues")
    report.equal(broker.allows(user, make_store), user == "dead-letter", f"{user} creates stores for dead letters")
    report.expect(not broker.allows(user, lambda channel: channel.exchange_delete("bookings")), f"{user} deletes nothing")
    report.expect(sees <= allowed(sees, seeing), f"{user} can see its queues")
    report.equal(broker.allows(user, lambda channel: channel.basic_get(own_queue(channel))),
                 user in ("upstream", "operator"), f"{user} can have a queue for answers")
    check_named_reply_queue(report, broker, user, user in ("upstream", "operator"))
    report.equal(broker.allows(user, lambda channel: channel.queue_bind(own_queue(channel), "booking_notifications")),
                 user == "operator", f"{user} watches outcomes")
    for queue in (own_queue, lambda _: "pricing.accepted"):
        report.expect(not broker.allows(user, lambda channel: channel.queue_bind(queue(channel), "bookings", "#")),
                      f"{user} can't listen to commands")


def check_deliveries(report, broker) -> None:
    """RabbitMQ 4 drops a message after 20 deliveries by default. Checks one queue for each policy."""
    for user, queue in [("booking-intake", "booking-intake.requests"), ("stats", "stats.queries"), ("dead-letter", "dead-letters")]:
        broker.allows(user, publishing("", queue))
        deliveries = 0
        for _ in range(25):
            got: list = []
            # The connection ends before the message is acknowledged.
            broker.allows(user, lambda channel: got.extend(next(channel.consume(queue, inactivity_timeout=HANG))))
            broker.disconnect()
            if got[0] is None:
                break
            deliveries += 1
        report.equal(deliveries, 25, f"deliveries from {queue}")


def main() -> int:
    missing = [name for name in ("AMQP_URL", "ADMIN_URL") if not os.environ.get(name)]
    if missing:
        print(f"permissions: {' and '.join(missing)} must be in the environment", file=sys.stderr)
        return 2
    report = Report("-v" in sys.argv)
    consumed = topology()[4]
    with Broker(os.environ["AMQP_URL"], os.environ["ADMIN_URL"]) as broker:
        everything = {item["name"] for item in broker.definitions["queues"]}
        rungs = {item["name"] for item in broker.definitions["exchanges"] if item["name"].startswith("retry.")}
        for user, facts in SERVICES.items():
            report.heading(user)
            queues = set(consumed[user])
            exchanges = set(facts["exchanges"]) - {"dead-letters", "retry.*"}
            letters = set()
            if "retry.*" in facts["exchanges"]:
                exchanges |= rungs
                letters = {queue for queue in queues if f"{queue}.quarantine" in queues}
            if user == "dead-letter":
                letters = everything
            check_user(report, broker, user, set(facts["publishes"]), queues, exchanges, letters, everything)
        for user, keys in PEOPLE.items():
            report.heading(user)
            letters, sees = (everything, {"dead-letter.operations"}) if user == "operator" else (set(), set())
            check_user(report, broker, user, keys, set(), set(), letters, sees)
        seen = json.loads(broker.ask("GET", f"queues/{PLACE}", login=f"monitor-{PLACE}:{PASSWORD}"))
        report.equal({queue["name"] for queue in seen}, everything, "monitor sees the queues in the management API")
        report.heading("policies keep redelivered messages")
        check_deliveries(report, broker)
        check_publisher(report, broker)
        upgrades.check_publisher(report, broker, PLACE)
        upgrades.check_passwords(report, broker, f"operator-{PLACE}", PASSWORD)
    return report.finish()


if __name__ == "__main__":
    sys.exit(main())
