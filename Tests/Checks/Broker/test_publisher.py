"""`bookings publisher`"""

import contextlib

import pika
import pytest

from harness import HANG
from routes import ROUTES

from .broker import SETUP, VHOST


def may_publish(broker, password, key="query.destinations"):
    with broker.connect("shop-7", password) as connection, contextlib.suppress(pika.exceptions.ChannelClosedByBroker):
        channel = connection.channel()
        channel.confirm_delivery()
        channel.basic_publish("bookings", key, b"{}")
        return True
    return False


@contextlib.contextmanager
def disconnects(broker, password):
    connection = broker.connect("shop-7", password)
    yield
    with pytest.raises(pika.exceptions.AMQPConnectionError):
        connection.sleep(HANG)


def listed(broker):
    return [(row["name"], row["status"], row["keys"]) for row in broker.bookings("publisher", "list")]


def test_life_cycle(broker):
    before = broker.snapshot()
    first = broker.bookings("publisher", "add", "shop-7")[0]["password"]
    assert may_publish(broker, first)
    assert not may_publish(broker, first, "booking.cancel")
    added = broker.snapshot()
    broker.import_publishers("--keep-password", "shop-7")
    assert broker.snapshot() == added, "helm/publishers has other definitions"

    with disconnects(broker, first):
        broker.bookings("publisher", "pause", "shop-7")
    assert not may_publish(broker, first)
    with disconnects(broker, first):
        second = broker.bookings("publisher", "rotate", "shop-7")[0]["password"]
    assert not broker.logs_in("shop-7", first)
    assert listed(broker) == [("shop-7", "paused", "current")]
    broker.bookings("publisher", "resume", "shop-7")
    assert may_publish(broker, second)

    broker.publish("booking_outcomes", "shop-7.confirmed")
    with disconnects(broker, second):
        broker.bookings("publisher", "remove", "shop-7", "--discard-outcomes")
    assert broker.snapshot() == before


def test_every_key_takes_only_the_own_name_until_the_pause(broker):
    password = broker.bookings("publisher", "add", "shop-7")[0]["password"]
    keys = {route.key for route in ROUTES if "publisher" in route.senders}
    for ending, expected in ("shop-7", keys), ("shop-8", set()), ("shop-77", set()), ("shop-8.shop-7", set()):
        assert {key for key in keys if may_publish(broker, password, f"{key}.{ending}")} == expected
    broker.bookings("publisher", "pause", "shop-7")
    assert not any(may_publish(broker, password, f"{key}.shop-7") for key in keys)


def test_setup_updates_permissions_and_keeps_states(broker, earlier_publishers):
    before = broker.snapshot()
    keys_of_0_2 = r"^(booking\.(request|cancel|group|group_cancel)|query\.(booking|quote|destinations?|flights?)|query\.(bookings|report)\.old)$"
    broker.api("PUT", "topic-permissions", VHOST, "old", exchange="bookings", write=keys_of_0_2, read="^$")
    broker.api("PUT", "permissions", VHOST, "paused", configure=r"^amq\.gen-.*$", write=r"^(amq\.gen-.*)$",
               read=r"^(booking_outcomes|paused\.outcomes|amq\.gen-.*)$")
    broker.bookings(*SETUP)
    assert broker.snapshot() == before
    assert listed(broker) == [("locked", "paused", "current"), ("old", "active", "old"), ("paused", "paused", "current")]


def test_setup_adds_direct_replies_to_a_publisher_of_1_0(broker):
    broker.bookings("publisher", "add", "shop-7")
    before = broker.snapshot()
    broker.api("PUT", "permissions", VHOST, "shop-7", configure=r"^(amq\.gen-.*|amq_[^.]*)$", write=r"^(bookings|amq\.gen-.*)$",
               read=r"^(booking_outcomes|shop-7\.outcomes|amq\.gen-.*|amq_[^.]*)$")
    assert listed(broker) == [("shop-7", "active", "current")]
    broker.bookings(*SETUP)
    assert broker.snapshot() == before
    assert "reply-to" in broker.api("GET", "permissions", VHOST, "shop-7")["read"]


def test_setup_keeps_narrowed_permissions(broker):
    password = broker.bookings("publisher", "add", "shop-7")[0]["password"]
    broker.api("PUT", "topic-permissions", VHOST, "shop-7", exchange="bookings", write=r"^query\.flights$", read="^$")
    assert "bookings publisher resume shop-7" in broker.run("bookings", *SETUP).stderr
    assert not may_publish(broker, password)
    broker.bookings("publisher", "resume", "shop-7")
    assert may_publish(broker, password)


def test_removal_spares_other_virtual_hosts(broker, earlier_publishers):
    broker.api("PUT", "permissions", "/", "paused", configure="", write="", read="")
    broker.bookings("publisher", "remove", "paused")
    assert [item["vhost"] for item in broker.api("GET", "users", "paused", "permissions")] == ["/"]
    assert [name for name, *_ in listed(broker)] == ["locked", "old"]
