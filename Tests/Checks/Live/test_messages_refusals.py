"""Provokes the rejections of bookings, and the refusals of commands and queries."""

import pytest

from PublishedContract.contract import CONTRACT

from .client import BOOKING, bookable, in_days


@pytest.mark.parametrize("path", CONTRACT.invalid_examples())
def test_invalid_example(client, path):
    entry = CONTRACT.files[path]
    if "dead_letter" in entry:
        client.assert_dead_letter("booking.request", entry["body"], entry["dead_letter"])
        return
    body = entry["body"] if "destination" in entry["problems"] else bookable(entry["body"])
    answer = client.assert_answer("booking.request", {**body, "request_id": "invalid"}, status="rejected", reason="invalid_request")
    assert [problem["field"] for problem in answer["problems"]] == entry["problems"]
    assert not set(entry["problems"]) & set(answer), "invalid fields are left out"
    client.assert_event("booking.rejected", answer)


@pytest.mark.parametrize("reason, change", [
    ("expired", {"expires_at": in_days(-1)}),
    ("unknown_destination", {"destination": "Macondo"}),
    ("invalid_request", {"destination": "Cali"}),
    ("unknown_flight", {"flight_id": "none"}),
    ("wrong_destination", {"flight_id": "full"}),
    ("flight_departed", {"destination": "Cali", "flight_id": "departed"}),
    ("flight_full", {"destination": "Cali", "flight_id": "full"})])
def test_rejection(client, reason, change):
    client.schedule("full", days=1, seats=0)
    client.schedule("departed", days=-1, seats=0)
    answer = client.assert_answer("booking.request", BOOKING | change, status="rejected", reason=reason)
    client.assert_event("booking.rejected", answer)
    client.assert_refused("booking.cancel", {"request_id": answer["request_id"]}, "not_confirmed")


def test_flights(client):
    flight = {"flight_id": client.name("refused"), "destination": "Cali", "departs_at": in_days(1), "seats": 1, "revision": 5}
    client.assert_answer("flight.schedule", flight, ok=True)
    client.assert_answer("flight.schedule", flight, ok=True, superseded=True)
    passenger = {**BOOKING, "request_id": client.name("seated"), "destination": "Cali", "flight_id": flight["flight_id"]}
    client.assert_answer("booking.request", passenger, status="confirmed")
    client.assert_answer("query.flight", {"flight_id": flight["flight_id"]}, seats=1, seats_taken=1)
    client.assert_refused("flight.schedule", {**flight, "seats": 0, "revision": 6}, "seats_below_taken")
    client.assert_refused("flight.schedule", {**flight, "seats": 2, "revision": 6, "replaces": {}}, "flight_changed")
    client.assert_refused("flight.schedule", {**flight, "destination": "Macondo", "revision": 6}, "unknown_destination")
    client.assert_refused("flight.schedule", {**flight, "destination": "Leticia", "revision": 6}, "seats_taken")
    client.assert_invalid("flight.schedule", {**flight, "flight_id": None, "seats": "1"}, "flight_id", "seats")
    delay = {"flight_id": flight["flight_id"], "departs_at": in_days(9)}
    client.assert_answer("flight.reschedule", {**delay, "revision": 1}, ok=True, superseded=True)
    client.assert_refused("flight.reschedule", {**delay, "flight_id": "nowhere"}, "unknown_flight")
    client.assert_invalid("flight.reschedule", {**delay, "base_fare": 0}, "base_fare")
    client.schedule("departed", days=-1, seats=0)
    for destination, label, reason in (("Cali", "refused", "flight_full"), ("Leticia", "refused", "wrong_destination"),
                                       ("Cali", "departed", "flight_departed"), ("Cali", "none", "unknown_flight")):
        question = {"destination": destination, "flight_id": client.name(label)}
        client.assert_answer("query.quote", question, **question, reason=reason)


def test_destinations(client):
    fare = {"destination": client.name("Nuquí"), "base_fare": 1, "tax": 2, "pet_tax": 3, "revision": 2}
    client.assert_answer("destination.set", fare, ok=True)
    client.assert_answer("destination.set", {**fare, "revision": 1}, ok=True, superseded=True)
    client.assert_invalid("destination.set", {"destination": "", "base_fare": -1, "tax": 1.5, "revision": True},
                          "destination", "base_fare", "tax", "revision")
    client.assert_invalid("destination.set", {**fare, "tax": 5}, "revision")
    client.assert_invalid("destination.set", {"destination": client.name("New"), "base_fare": 1}, "tax", "pet_tax")


def test_unknown_ids(client):
    client.assert_refused("booking.cancel", {"request_id": client.name("nobody")}, "not_found")
    for query, body in {"booking": {"request_id": client.name("nobody")}, "destination": {"destination": "Macondo"},
                        "flight": {"flight_id": client.name("none")},
                        "customer": {"email": f"{client.run_id}@example.com"}}.items():
        client.assert_refused(f"query.{query}", body, "not_found")
    client.assert_refused("query.quote", {"destination": "Macondo"}, "unknown_destination")


def test_invalid_fields(client):
    client.assert_invalid("booking.request", {**BOOKING, "request_id": "a b"}, "request_id")
    client.assert_invalid("booking.cancel", {"request_id": "a b"}, "request_id")
    client.assert_invalid("query.booking", {"request_id": "a b"}, "request_id")
    client.assert_invalid("query.destination", {}, "destination")
    client.assert_invalid("query.flight", {"flight_id": 7}, "flight_id")
    client.assert_invalid("query.customer", {"email": "@"}, "email")
    client.assert_invalid("query.quote", {"has_pet": "no"}, "destination", "has_pet")
    client.assert_invalid("query.report", {"from": "2026-11-31"}, "from")
    client.assert_invalid("query.report", {"from": "2026-11-01"}, "to")
    client.assert_invalid("query.report", {"from": "2026-01-01", "to": "2026-12-31", "by": "day"}, "by")
    client.assert_invalid("query.forecast", {"days": 61, "after": "x"}, "days", "after")
    client.assert_invalid("query.advice", {"after": 1}, "after")


def test_questions(client):
    client.assert_invalid("query.ask", {"question": "", "language": "fr", "before": [7]}, "question", "language", "before")
    client.assert_refused("query.ask", {"question": "Write a poem"}, "not_understood")
    client.assert_answer("query.ask", {"question": "¿Cuánto cuesta ir a Leticia?"}, language="es", by="rules")
