"""A shop that ends every routing key with its name, and sends no `user_id`."""

import pty
import uuid

import pytest

from harness import Installation, run

from .shop import Shop, request


@pytest.fixture(scope="module")
def installation(servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        installation.env["FAST_RETRY"] = "0"
        installation.start_all(["booking-intake", "booking-intake", "pricing"])
        yield installation


@pytest.fixture
def shop(installation):
    return Shop(installation.env["AMQP_URL"])


def new_flight(shop, seats):
    flight = uuid.uuid4().hex[:8]
    assert shop.ask("flight.schedule", {"flight_id": flight, "destination": "Cali", "seats": seats, "departs_at": "2099-01-01T10:00:00Z"})["ok"]
    return flight


def rejections(reply):
    """The reason and the invalid fields of each booking of a group or an exchange."""
    return [(booking.get("reason"), [problem["field"] for problem in booking.get("problems", [])]) for booking in reply["bookings"]]


def test_name_owns_the_hold_the_booking_and_the_refund(shop):
    flight = new_flight(shop, seats=1)
    assert shop.ask("query.flight.shop-7", {"flight_id": flight})["seats_free"] == 1
    assert shop.ask("query.quote.shop-7", {"destination": "Cali", "flight_id": flight})["total_price"] > 0
    assert shop.ask("seats.hold.shop-7", {"hold_id": flight, "flights": [{"flight_id": flight, "seats": 1}]})["ok"]
    booking = request("own", flight_id=flight, hold_id=flight)
    outcome = shop.ask("booking.request.shop-7", booking)
    assert (outcome["status"], outcome["publisher"]) == ("confirmed", "shop-7")
    assert shop.ask("booking.request.shop-8", booking)["code"] == "request_id_reused"
    assert shop.ask("trip.cancel.shop-7", {"request_ids": ["own"]})["ok"]
    assert shop.ask("query.history.shop-7", {"request_id": "own"})["steps"][-1]["by"] == "shop-7"


@pytest.mark.parametrize("seats", [2, 1])
def test_group_with_an_unknown_hold_is_rejected(shop, seats):
    flight = new_flight(shop, seats)
    assert shop.ask("seats.hold.shop-7", {"hold_id": flight, "flights": [{"flight_id": flight, "seats": 1}]})["ok"]
    requests = [request(f"{flight}.{hold}", flight_id=flight, hold_id=hold) for hold in (flight, "mistyped")]
    reply = shop.ask("booking.group.shop-7", {"group_id": flight, "requests": requests})
    assert rejections(reply) == [("group", []), ("invalid_request", ["hold_id"])]


def test_group_with_a_hold_for_another_flight_is_rejected(shop):
    held, other = new_flight(shop, seats=1), new_flight(shop, seats=1)
    assert shop.ask("seats.hold.shop-7", {"hold_id": held, "flights": [{"flight_id": held, "seats": 1}]})["ok"]
    group = {"group_id": other, "requests": [request(other, flight_id=other, hold_id=held)]}
    assert rejections(shop.ask("booking.group.shop-7", group)) == [("invalid_request", ["hold_id"])]


@pytest.mark.parametrize("key, publisher", [("booking.group.shop-7", "shop-7"), ("booking.group", "unknown")])
def test_reply_to_a_group_names_its_publisher(shop, key, publisher):
    assert shop.ask(key, {"group_id": publisher, "requests": [request(f"of-{publisher}")]})["publisher"] == publisher


@pytest.mark.parametrize("field, value", [("phone", 600123456), ("language", "Spanish"), ("pet", True)])
def test_refusal_names_the_field_that_was_sent(shop, field, value):
    reply = shop.ask("trip.change.shop-7", {"request_ids": ["any"], field: value})
    assert [problem["field"] for problem in reply["problems"]] == [field]


@pytest.mark.parametrize("command", [["cancel", "--yes"], ["trip", "cancel", "--yes"], ["comment", "--json"]], ids=" ".join)
def test_command_without_a_question_refuses_digits_on_a_terminal(installation, shop, command):
    shop.ask("booking.request", request("9000001", destination="Cartagena"))
    stranger = shop.ask("booking.request", request(uuid.uuid4().hex, destination="Cartagena"))
    arguments = [str(stranger["booking_number"]), *(["Late"] if "comment" in command else []), "--timeout", "2"]
    terminal, attached = pty.openpty()
    with open(terminal, "rb"), open(attached, "wb"):
        assert run("bookings", *command, *arguments, env=installation.env, stdin=attached, stdout=attached, stderr=attached).returncode == 64
    assert shop.ask("query.booking", {"request_id": stranger["request_id"]})["status"] == "confirmed"


def test_exchange_with_an_unknown_hold_is_rejected(shop):
    flight = new_flight(shop, seats=1)
    shop.ask("booking.request.shop-7", request("old", flight_id=flight))
    exchange = {"requests": [request("new", replaces="old", flight_id=flight, hold_id="mistyped")], "wait_for_request": False}
    assert rejections(shop.ask("trip.exchange.shop-7", exchange)) == [("invalid_request", ["hold_id"])]


@pytest.mark.parametrize("key, body", [
    ("trip.cancel", {"request_ids": ["mistyped"]}),
    ("trip.change", {"request_ids": ["mistyped"], "phone": "1"}),
    ("trip.exchange", {"requests": [request("unused", replaces="mistyped")]})])
def test_command_need_not_wait_for_a_request(shop, key, body):
    waiting = shop.send("trip.cancel.shop-7", {"request_ids": [f"unknown-{key}"]})
    assert shop.reply(shop.send(f"{key}.shop-7", body | {"wait_for_request": False}))["code"] == "not_found"
    assert shop.ask("booking.request.shop-7", request(f"unknown-{key}", destination="Cartagena"))
    assert shop.reply(waiting) == {"ok": True}, "the default still waits"
