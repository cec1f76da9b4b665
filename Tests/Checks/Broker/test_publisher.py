"""`bookings publisher`"""

import contextlib
import json
import os

import pika
import pytest

from Chart import history
from harness import HANG, ROOT, Installation, eventually, output_of, run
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
    assert not any(may_publish(broker, first, key) for key in ("booking.request", "booking.group", "booking.cancel", "seats.hold"))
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
    left = [json.loads(item)[1] for item in broker.snapshot() ^ before]
    assert {item.get("name") or item["source"] for item in left} == {"caramelo-outcomes-shop-7", "booking_outcomes.unroutable"}


def test_setup_protects_the_outcomes_of_a_publisher_of_2_0(broker):
    made = output_of("bash", "-c", history.read("2.0", "helm/publishers"), "publishers", "shop-7", "shop-8", env=os.environ | {"VHOST": VHOST})
    broker.api("POST", "definitions", **json.loads(made))
    steps = [step["object"] for step in broker.bookings(*SETUP)]
    assert len(steps) == len(set(steps)) and broker.bookings(*SETUP) == []
    assert broker.api("GET", "policies", VHOST, "caramelo-outcomes-shop-7")["definition"]["overflow"] == "reject-publish"

    broker.api("PUT", "permissions", VHOST, "guest", configure=".*", write=".*", read=".*")
    broker.api("DELETE", "queues", VHOST, "shop-7.outcomes")
    with broker.connect("guest", "guest") as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        channel.basic_publish("event_bundles", "shop-8.cancelled", b"{}", mandatory=True)
        with pytest.raises(pika.exceptions.NackError):
            channel.basic_publish("event_bundles", "shop-7.cancelled", b"{}")


@pytest.mark.parametrize("has_policy", [True, False])
def test_removed_name_needs_a_hand_over(broker, tmp_path, has_policy):
    broker.bookings("publisher", "add", "shop-7")
    if not has_policy:
        broker.api("DELETE", "policies", VHOST, "caramelo-outcomes-shop-7")
    broker.bookings("publisher", "remove", "shop-7")
    removed = broker.snapshot()
    assert broker.bookings(*SETUP) == []
    done = broker.run("bookings", "publisher", "add", "shop-7")
    assert (done.returncode, done.stdout) == (1, "") and "--hand-over" in done.stderr
    assert broker.snapshot() == removed

    exported = tmp_path / "broker.json"
    exported.write_text(json.dumps(broker.api("GET", "definitions")))
    for arguments, status in ("shop-8 shop-7", 1), ("shop shop-77", 0), ("--hand-over shop-7", 0):
        done = run(ROOT / "helm/publishers", "--existing", exported, *arguments.split())
        assert (done.returncode, bool(done.stdout)) == (status, not status), arguments

    assert may_publish(broker, broker.bookings("publisher", "add", "shop-7", "--hand-over")[0]["password"])


def test_name_with_bookings_needs_a_hand_over(servers, binaries):
    """1.4 has left no record of a removed publisher in the broker."""
    with Installation.isolated(servers, binaries) as system:
        system.start_all(["booking-intake", "pricing", "stats"])
        name, env = f"shop-{system.name}", system.env | {"BROKER_ADMIN_URL": servers.env["ADMIN_URL"].replace("//", "//guest:guest@")}
        output_of("bookings", "request", "--name", "Ana", "--age", "30", "--email", "ana@example.com", "--destination", "Cali",
                  "--publisher", name, env=env)
        eventually(lambda: json.loads(output_of("bookings", "report", "--json", env=env))["bookings_confirmed"], "the booking is counted")
        done = run("bookings", "publisher", "add", name, env=env)
        assert done.returncode == 1 and "has bookings" in done.stderr
        advice = f"A new name has no promotion. To allow it: bookings publisher set new-{name} --promotion\n"
        for arguments, errors in ([f"new-{name}"], advice), ([name, "--hand-over"], ""):
            done = run("bookings", "publisher", "add", *arguments, env=env)
            assert (done.returncode, done.stderr) == (0, errors)


@pytest.mark.parametrize("user", [None, "monitor", "operator"])
def test_list_without_the_services_has_unknown_terms(broker, user):
    broker.bookings("publisher", "add", "shop-7")
    command, url = ("publisher", "list", "--vhost", VHOST), broker.url(user) if user else ""
    done = broker.run("bookings", *command, AMQP_URL=url)
    assert done.returncode == 0 and "terms and held seats are unknown" in done.stderr
    assert done.stdout.split()[-3:] == ["unknown"] * 3
    (row,) = broker.bookings(*command, AMQP_URL=url)
    assert row.keys().isdisjoint({"promotion", "hold_seats", "seats_held"})


def test_every_key_takes_only_the_own_name_until_the_pause(broker):
    password = broker.bookings("publisher", "add", "shop-7")[0]["password"]
    keys = {route.key for route in ROUTES if "publisher" in route.senders}
    for ending, expected in ("shop-7", keys), ("shop-8", set()), ("shop-77", set()), ("shop-8.shop-7", set()):
        assert {key for key in keys if may_publish(broker, password, f"{key}.{ending}")} == expected
    broker.bookings("publisher", "pause", "shop-7")
    assert not any(may_publish(broker, password, f"{key}.shop-7") for key in keys)


def test_setup_revokes_old_keys_and_keeps_states(broker, earlier_publishers):
    before = broker.snapshot()
    keys_of_0_2 = r"^(booking\.(request|cancel|group|group_cancel)|query\.(booking|quote|destinations?|flights?)|query\.(bookings|report)\.active)$"
    broker.api("PUT", "topic-permissions", VHOST, "active", exchange="bookings", write=keys_of_0_2, read="^$")
    script_of_1_4 = history.read("1.4", "helm/publishers")
    paused = output_of("bash", "-c", script_of_1_4, "publishers", "--pause", "paused")
    broker.api("POST", "definitions", topic_permissions=[item | {"vhost": VHOST} for item in json.loads(paused)["topic_permissions"]])
    broker.api("PUT", "permissions", VHOST, "paused", configure=r"^amq\.gen-.*$", write=r"^(amq\.gen-.*)$",
               read=r"^(booking_outcomes|paused\.outcomes|amq\.gen-.*)$")
    assert {step["object"]: step["revokes"] for step in broker.bookings(*SETUP, "--dry-run") if "revokes" in step} == {
        "topic permissions of active on bookings": [
            "booking.cancel", "booking.group", "booking.group_cancel", "booking.request", "query.booking"],
        "topic permissions of paused on bookings": ["booking.group", "booking.request"]}
    assert "paused on bookings, which revokes booking.group, booking.request" in broker.run("bookings", *SETUP, "--dry-run").stdout
    assert listed(broker) == [("active", "active", "old"), ("locked", "paused", "current"), ("paused", "paused", "old")]
    broker.bookings(*SETUP)
    assert broker.snapshot() == before
    assert listed(broker) == [("active", "active", "current"), ("locked", "paused", "current"), ("paused", "paused", "current")]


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
    broker.api("PUT", "topic-permissions", VHOST, "shop-7", exchange="bookings", write=r"^booking\.request$", read="^$")
    warnings = broker.run("bookings", *SETUP).stderr
    assert "bookings publisher resume shop-7" in warnings and "shop-7 may still send booking.request without" in warnings
    assert not may_publish(broker, password)
    broker.bookings("publisher", "resume", "shop-7")
    assert may_publish(broker, password)


def test_removal_spares_other_virtual_hosts(broker, earlier_publishers):
    broker.api("PUT", "permissions", "/", "paused", configure="", write="", read="")
    broker.bookings("publisher", "remove", "paused")
    assert [item["vhost"] for item in broker.api("GET", "users", "paused", "permissions")] == ["/"]
    assert [name for name, *_ in listed(broker)] == ["active", "locked"]
