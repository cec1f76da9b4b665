"""Each user of helm/caramelo/files/permissions.json has exactly the permissions that it needs, on a real broker."""

import json
import os
import uuid

import pytest

from Chart.support import UNKNOWN_KEYS
from definitions import FILE, SERVICES, topology
from harness import HANG, output_of
from routes import ROUTES

from .users import PASSWORD, PUBLISHERS_SCRIPT, may, publishing

PUBLISHER = "shop-7"
# The senders of each key. Chart/test_keys.py compares these grants with each release, so it detects a wrong change of the table.
SENDERS = {f"{route.key}.{PUBLISHER}" if route.is_named else route.key: route.senders for route in ROUTES}
KEYS = sorted({*SENDERS, *UNKNOWN_KEYS, f"query.quote.{PUBLISHER}", f"query.find.{PUBLISHER}", "query.health.unknown"})
# The roles of `bookings clerk add`, with its options.
CLERKS = {"clerk": [], "accountant": ["--read-only"]}
# The users besides the services, with the routing keys that they may publish to `bookings`. They may read no queue.
PEOPLE = {user: {key for key in SENDERS if user in SENDERS[key]} for user in ("upstream", "operator", "monitor", *CLERKS)}
QUEUES, EXCHANGES = ({item["name"] for item in json.loads(FILE.read_bytes())[kind]} for kind in ("queues", "exchanges"))
CONSUMED = topology()[4]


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


def allowed(connection, names, action) -> set:
    return {name for name in names if may(connection, action(name))}


def assert_named_reply_queue(connection, is_allowed):
    """aio-pika names reply queues itself. Unlike amq.gen-…, such a name is valid for exchanges, too."""
    name = f"amq_{uuid.uuid4().hex}"
    assert may(connection, lambda channel: channel.basic_get(channel.queue_declare(name, exclusive=True).method.queue)) == is_allowed
    may(connection, lambda channel: channel.exchange_declare(name))
    assert not may(connection, publishing(name, "flight.cancel"))


@pytest.fixture(params=[*SERVICES, *PEOPLE])
def user(request):
    return request.param


@pytest.fixture(scope="module")
def clerks(broker, servers, binaries):
    for role, options in CLERKS.items():
        output_of(binaries / "bookings", "clerk", "add", broker.login(role), *options, "--vhost", broker.vhost,
                  "--url", servers.env["ADMIN_URL"].replace("//", "//guest:guest@"))
        servers.api("PUT", "users", broker.login(role), password=PASSWORD, tags="")


@pytest.fixture
def connection(broker, clerks, user):
    with broker.connect(user) as connection:
        yield connection


def test_routing_keys(connection, user):
    expected = PEOPLE[user] if user in PEOPLE else set(SERVICES[user]["publishes"])
    assert allowed(connection, KEYS, lambda key: publishing("bookings", key)) == expected


def test_other_exchanges(connection, user):
    exchanges, letters = set(SERVICES[user]["exchanges"] if user in SERVICES else []), set()
    if "retry.*" in exchanges:
        exchanges |= {name for name in EXCHANGES if name.startswith("retry.")}
        letters = {queue for queue in CONSUMED[user] if f"{queue}.quarantine" in CONSUMED[user]}
    if user in ("dead-letter", "operator"):
        letters = QUEUES
    assert allowed(connection, QUEUES, lambda queue: publishing("dead-letters", queue)) == letters
    others = {name: name for name in EXCHANGES - {"bookings", "dead-letters"}} | {"amq.default": ""}
    assert allowed(connection, others, lambda name: publishing(others[name], "nowhere")) == exchanges - {"dead-letters", "retry.*"}


def test_queues(connection, user):
    assert allowed(connection, QUEUES, reading) == set(CONSUMED.get(user, []))
    visible = QUEUES if user in SERVICES else {"dead-letter.operations"} if user == "operator" else set()
    assert allowed(connection, visible, seeing) == visible


def test_changes_of_the_topology(connection, user):
    assert not may(connection, lambda channel: channel.queue_declare("dead-letters", durable=True, arguments={"x-queue-type": "quorum"}))
    assert not may(connection, lambda channel: channel.queue_declare("mine"))
    assert not may(connection, lambda channel: channel.exchange_delete("bookings"))
    assert may(connection, make_store) == (user == "dead-letter")
    assert may(connection, lambda channel: channel.queue_bind(own_queue(channel), "booking_notifications")) == (user == "operator")
    assert not may(connection, lambda channel: channel.queue_bind(own_queue(channel), "bookings", "#"))
    assert not may(connection, lambda channel: channel.queue_bind("pricing.accepted", "bookings", "#"))


def test_reply_queues(connection, user):
    is_allowed = user in ("upstream", "operator", *CLERKS)
    assert may(connection, lambda channel: channel.basic_get(own_queue(channel))) == is_allowed
    assert_named_reply_queue(connection, is_allowed)


def test_monitor_sees_the_queues_in_the_management_api(broker, servers):
    queues = json.loads(output_of("curl", "-fsS", "--noproxy", "*", "-u", f"{broker.login('monitor')}:{PASSWORD}",
                                  f"{servers.env['ADMIN_URL']}/api/queues/{broker.vhost}"))
    assert {queue["name"] for queue in queues if not queue["exclusive"]} == QUEUES


@pytest.mark.parametrize("service, queue", [
    ("booking-intake", "booking-intake.requests"), ("stats", "stats.queries"), ("dead-letter", "dead-letters")])
def test_policies_keep_redelivered_messages(broker, service, queue):
    """RabbitMQ 4 drops a message after 20 deliveries by default. Checks one queue for each policy."""
    with broker.connect(service) as connection:
        assert may(connection, lambda channel: channel.queue_purge(queue)) and may(connection, publishing("", queue))
    for delivery in range(25):
        # The connection ends before the message is acknowledged.
        with broker.connect(service) as connection:
            assert next(connection.channel().consume(queue, inactivity_timeout=HANG))[0], delivery


def test_publisher_has_reply_queues_but_not_the_outcomes_of_one_named_like_them(broker):
    names = [broker.login(PUBLISHER), f"amq_{broker.vhost}"]
    made = output_of(PUBLISHERS_SCRIPT, *names, env=os.environ | {"VHOST": broker.vhost})
    broker.import_definitions(json.loads(made), with_passwords=True)
    with broker.connect(PUBLISHER) as connection:
        assert_named_reply_queue(connection, True)
        assert not may(connection, reading(f"{names[1]}.outcomes"))
