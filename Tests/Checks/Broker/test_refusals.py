"""A refused command says why, and changes nothing."""

import pytest

from harness import eventually

from .broker import SETUP


@pytest.fixture(scope="module")
def broker(rabbitmq):
    rabbitmq.install()
    rabbitmq.bookings("publisher", "add", "shop-7")
    rabbitmq.bookings("clerk", "add", "maria")
    rabbitmq.bookings("publisher", "add", "former")
    rabbitmq.bookings("publisher", "remove", "former")
    rabbitmq.api("PUT", "exchanges", "/", "bookings", type="direct", durable=True)
    return rabbitmq


def assert_refused(broker, status, text, *arguments, **settings):
    before = broker.snapshot()
    done = broker.run("bookings", *arguments, **settings)
    assert text in done.stderr
    assert (done.returncode, done.stdout) == (status, "")
    assert broker.snapshot() == before


@pytest.mark.parametrize("status, text, settings", [
    (1, "another application", lambda broker: {"AMQP_URL_STATS": broker.url("stats")}),
    (1, "is an administrator", lambda broker: {"AMQP_URL_STATS": broker.url("admin", "secret")}),
    (1, "is a clerk", lambda broker: {"AMQP_URL_OPERATOR": broker.url("maria")}),
    (78, "the same user", lambda broker: {"AMQP_URL_STATS": broker.url("shared"), "AMQP_URL_PRICING": broker.url("shared")}),
    (78, "the virtual host", lambda broker: broker.logins | {"AMQP_URL_STATS": broker.url("our-stats") + "2"}),
    (78, "BROKER_ADMIN_URL", lambda broker: {"BROKER_ADMIN_URL": ""}),
    (69, "the tag administrator", lambda broker: {"BROKER_ADMIN_URL": broker.admin_url("stats:theirs")}),
])
def test_setup_with_wrong_settings(broker, status, text, settings):
    assert_refused(broker, status, text, *SETUP, **settings(broker))


@pytest.mark.parametrize("command, status, text", [
    ("broker setup --vhost /", 1, "exchange bookings exists with other properties"),
    ("publisher add shop-7", 1, "already has a user"),
    ("publisher add operator", 64, "reserved"),
    ("publisher add shop.*", 64, "1 to 64"),
    ("publisher add shop-8 --vhost /", 1, "is not set up"),
    *((f"publisher {verb} {name}", 1, "is not a publisher")
      for verb in ("pause", "resume", "rotate", "remove") for name in ("shop7", "pricing", "maria")),
    ("publisher add maria", 1, "already has a user"),
    *((f"clerk add {name}", 1, "already has a user") for name in ("maria", "maria --read-only", "shop-7", "our-stats", "admin")),
    *((f"clerk add {name}", 64, "reserved") for name in ("operator", "pricing", "chaos", "bookings")),
    ("clerk add former", 1, "belonged to a publisher"),
    ("clerk add ana.ruiz", 64, "1 to 64"),
    ("clerk add ana --vhost /", 1, "is not set up"),
    *((f"clerk {verb} {name}", 1, "is not a clerk") for verb in ("rotate", "remove") for name in ("mara", "shop-7", "operator")),
])
def test_wrong_arguments(broker, command, status, text):
    assert_refused(broker, status, text, *command.split())


def test_removal_with_unread_outcomes(broker):
    broker.publish("booking_outcomes", "shop-7.confirmed")
    assert_refused(broker, 1, "unread outcomes", "publisher", "remove", "shop-7")
    eventually(lambda: broker.bookings("publisher", "list")[0].get("unread") == 1, "the outcome is listed", interval=0.5)
