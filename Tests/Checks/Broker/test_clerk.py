"""`bookings clerk`. Live/test_permissions.py tries every routing key with each role."""

import pika
import pytest

from Chart import history
from harness import HANG
from Live.users import may, publishing

from .broker import PASSWORD, SETUP, VHOST


def may_send(broker, user, password, key, exchange="bookings"):
    with broker.connect(user, password) as connection:
        return may(connection, publishing(exchange, key))


def assert_closed(connection):
    with pytest.raises(pika.exceptions.AMQPConnectionError):
        connection.sleep(HANG)


def add_operator_of_2_0(broker, name):
    """Creates the user as the manual of 2.0 did for each clerk."""
    released = history.broker_definitions("2.0")
    broker.api("PUT", "users", name, password=PASSWORD, tags="")
    broker.api("POST", "definitions", **{
        section: [item | {"user": name, "vhost": VHOST} for item in released[section] if item["user"] == "operator"]
        for section in ("permissions", "topic_permissions")})


def test_life_cycle(broker):
    before = broker.snapshot()
    first = broker.bookings("clerk", "add", "maria")[0]["password"]
    broker.bookings("clerk", "add", "carlos", "--read-only")
    assert broker.bookings("clerk", "list") == [{"name": "carlos", "role": "accountant"}, {"name": "maria", "role": "clerk"}]
    assert broker.bookings("publisher", "list") == broker.bookings(*SETUP) == []

    connection = broker.connect("maria", first)
    second = broker.bookings("clerk", "rotate", "maria")[0]["password"]
    assert_closed(connection)
    assert not broker.logs_in("maria", first)

    connection = broker.connect("maria", second)
    for name in "maria", "carlos":
        broker.bookings("clerk", "remove", name)
    assert_closed(connection)
    assert broker.snapshot() == before


def test_setup_keeps_narrowed_permissions(broker):
    broker.bookings("clerk", "add", "maria")
    broker.bookings("clerk", "add", "carlos", "--read-only")
    before = broker.snapshot()
    for name, role in ("maria", "clerk"), ("carlos", "accountant"):
        broker.api("PUT", "topic-permissions", VHOST, name, exchange="bookings", write=r"^query\.flights$", read=f"^caramelo-{role}$")
    narrowed = broker.snapshot()
    assert broker.run("bookings", *SETUP).stderr.count("were edited") == 2
    assert broker.snapshot() == narrowed != before


@pytest.mark.parametrize("options, key", [([], "query.find"), (["--read-only"], "query.sales")])
def test_clerk_of_2_0_loses_the_rights_of_an_operator(broker, options, key):
    name = "maria.lopez"
    add_operator_of_2_0(broker, name)
    assert f"bookings clerk add '{name}'" in broker.run("bookings", *SETUP).stderr
    assert may_send(broker, name, PASSWORD, "destination.set") and not may_send(broker, name, PASSWORD, "tariff.set")

    connection = broker.connect(name)
    assert "password" not in broker.bookings("clerk", "add", name, *options)[0]
    assert_closed(connection)
    assert may_send(broker, name, PASSWORD, key)
    assert not may_send(broker, name, PASSWORD, "destination.set")
    assert not may_send(broker, name, PASSWORD, "booking-intake.changes", exchange="dead-letters")
    done = broker.run("bookings", *SETUP, "--json")
    assert (done.stdout, done.stderr) == ("", "")


def test_locked_operator_does_not_regain_access_as_a_clerk(broker):
    add_operator_of_2_0(broker, "maria")
    broker.api("DELETE", "permissions", VHOST, "maria")
    assert broker.run("bookings", "clerk", "add", "maria").returncode == 1
    assert not broker.logs_in("maria")


def test_removal_spares_other_virtual_hosts(broker):
    broker.bookings("clerk", "add", "maria")
    broker.api("PUT", "permissions", "/", "maria", configure="", write="", read="")
    broker.bookings("clerk", "remove", "maria")
    assert [item["vhost"] for item in broker.api("GET", "users", "maria", "permissions")] == ["/"]
    assert broker.bookings("clerk", "list") == []
