"""The publishers' terms. Other tests share the services, so each test sets terms only for a name of its own."""

import pytest

from PublishedContract.contract import CONTRACT

from .client import BOOKING

FARE = 20_000_000
SEAT = {"destination": "Cali", "flight_id": "terms", "has_promotion": True}


@pytest.fixture
def name(client):
    """A new publisher's name. The flight `terms` is on sale."""
    client.schedule("terms", days=30, seats=9, base_fare=FARE)
    return f"agency-{client.run_id}"


def listed(client, name) -> list[dict]:
    return [entry for entry in client.ask("query.publishers", {})["publishers"] if entry["publisher"] == name]


def hold(hold_id, seats) -> dict:
    return {"hold_id": hold_id, "flights": [{"flight_id": "terms", "seats": seats}]}


def test_examples(client, name):
    for label, terms in (("promotion", {"promotion": True}), ("limit", {"promotion": False, "hold_seats": 40}),
                         ("remove-limit", {"promotion": False})):
        client.assert_answer("publisher.set", CONTRACT.files[f"examples/publisher.set.{label}.json"] | {"publisher": name}, ok=True)
        assert listed(client, name) == [{"publisher": name, "seats_held": 0, **terms}]


def test_refusals(client, name):
    client.assert_invalid("publisher.set", {"publisher": "a.b", "promotion": "yes", "hold_seats": -1}, "publisher", "promotion", "hold_seats")
    client.assert_invalid("query.holders", {}, "flight_id")
    assert listed(client, name) == []


def test_promotion(client, name):
    client.assert_answer(f"query.quote.{name}", SEAT, discount=0, reason="no_promotion")
    answer = client.assert_answer(f"booking.request.{name}", BOOKING | SEAT | {"request_id": "early"}, reason="no_promotion")
    assert [(problem["field"], problem["code"]) for problem in answer["problems"]] == [("has_promotion", "not_allowed")]
    client.assert_event("booking.rejected", answer)
    group = {"group_id": "early", "requests": [BOOKING | SEAT | {"request_id": "member"}]}
    assert [line["problems"] for line in client.ask(f"booking.group.{name}", group)["bookings"]] == [answer["problems"]]

    client.assert_answer("publisher.set", {"publisher": name, "promotion": True}, ok=True)
    client.assert_answer(f"query.quote.{name}", SEAT, discount=FARE // 10, reason=None)
    client.assert_answer(f"booking.request.{name}", BOOKING | SEAT | {"request_id": "late"}, status="confirmed", discount=FARE // 10)


def test_holds(client, name):
    client.assert_answer("publisher.set", {"publisher": name, "hold_seats": 3}, ok=True)
    held = client.assert_answer(f"seats.hold.{name}", hold("first", 3), ok=True)
    client.assert_refused(f"seats.hold.{name}", hold("second", 1), "too_many_holds")
    client.assert_answer("query.holders", {"flight_id": "terms"}, holders=[{"publisher": name, "seats": 3, "until": held["expires_at"]}])
    assert listed(client, name) == [{"publisher": name, "promotion": False, "hold_seats": 3, "seats_held": 3}]
