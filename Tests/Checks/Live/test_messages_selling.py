"""Routes, fares by flight, firm prices and holds."""

import pytest

from .client import BOOKING, in_days
from .listener import PUBLISHER

ORIGIN = "Quibdó"
FARE, TAX = 20_000_000, 1_000_000
PHONE = "+57 300 555 0100"


def schedule(client, flight_id, days=5, seats=4, **fields):
    defaults = {"origin": ORIGIN, "arrives_at": in_days(days + 0.05), "base_fare": FARE, "tax": TAX}
    client.schedule(flight_id, days, seats, **(defaults | fields))


def seat_request(request_id, flight_id, **fields) -> dict:
    return {**BOOKING, "request_id": request_id, "destination": "Cali", "flight_id": flight_id, **fields}


def hold_request(hold_id, seats, *flights) -> dict:
    return {"hold_id": hold_id, "flights": [{"flight_id": flight, "seats": seats} for flight in flights]}


@pytest.fixture(autouse=True)
def flights(client):
    schedule(client, "outbound")
    schedule(client, "return", days=12, origin="Cali", destination="Bogotá")
    schedule(client, "closed", sale_ends_at=in_days(-1))
    schedule(client, "elsewhere", origin="Pasto")
    schedule(client, "expensive", base_fare=3 * FARE)


@pytest.fixture
def sold(client):
    """Holds two seats each way, doubles the outbound fare, and sells one return trip at the held price."""
    hold = hold_request("trip", 2, "outbound", "return")
    held = client.assert_answer(f"seats.hold.{PUBLISHER}", hold, ok=True)
    schedule(client, "outbound", base_fare=2 * FARE)
    assert client.ask("seats.hold", hold) == held
    client.assert_refused("seats.hold", {**hold, "seconds": 60}, "request_id_reused")
    terms = {"hold_id": "trip", "expected_total": FARE + TAX, "phone": PHONE, "language": "en-US"}
    requests = [seat_request("out", "outbound", **terms), seat_request("back", "return", destination="Bogotá", **terms)]
    client.ask("booking.group", {"group_id": "trip", "requests": requests})


def test_searches(client):
    """Each combination of filters is a separate statement, whose plan Tests/Checks/Statements checks."""
    dates = {"from": in_days(3)[:10], "to": in_days(7)[:10]}
    for route in ({}, {"origin": ORIGIN}, {"destination": "Cali"}, {"origin": ORIGIN, "destination": "Cali"}):
        for query in ({**route, "seats": 2}, {**route, **dates, "seats": 2}):
            found = [flight["flight_id"] for flight in client.ask("query.flights", query).get("flights", [])]
            assert client.name("outbound") in found and client.name("closed") not in found, query
    client.assert_invalid("query.flights", {"origin": "", "seats": -1}, "origin", "seats")


def test_checkout(client, sold):
    client.assert_answer("query.booking", {"request_id": "out"}, status="confirmed", total_price=FARE + TAX,
                         origin=ORIGIN, phone=PHONE, language="en")
    trip = client.ask("query.booking", {"request_id": "out", "with_trip": True}).get("trip", [])
    assert sorted(member["request_id"] for member in trip) == [client.name("back"), client.name("out")]
    flight = {"flight_id": "outbound"}
    client.assert_answer("query.flight", flight, seats_taken=1, seats_held=1, seats_free=2)
    client.assert_answer(f"seats.release.{PUBLISHER}", {"hold_id": "trip"}, ok=True)
    client.assert_answer("query.flight", flight, seats_held=0, seats_free=3, total_price=2 * FARE + TAX)
    for key in ("query.passengers", "query.changes"):
        client.assert_answer(key, flight, ok=None)


def test_rejections(client, sold):
    outdated = seat_request("outdated", "outbound", expected_total=FARE + TAX)
    for request, reason, total in ((outdated, "price_changed", 2 * FARE + TAX),
                                   (seat_request("again", "outbound", hold_id="trip"), "hold_used", None),
                                   (seat_request("seated", "outbound", unless_seated=True), "already_seated", None),
                                   (seat_request("late", "closed"), "sale_closed", None)):
        answer = client.assert_answer("booking.request", request, status="rejected", reason=reason, current_total=total)
        client.assert_event("booking.rejected", answer)
    group = {"group_id": "outdated", "requests": [seat_request("first", "outbound"), {**outdated, "request_id": "second"}]}
    lines = client.ask("booking.group", group).get("bookings", [])
    assert [(line.get("reason"), line.get("current_total")) for line in lines] == [("group", None), ("price_changed", 2 * FARE + TAX)]
    client.assert_answer("query.quote", {"destination": "Cali", "flight_id": "closed"}, reason="sale_closed")


def test_changes(client, sold):
    booking, key = {"request_id": "out"}, f"booking.change.{PUBLISHER}"
    for flight, code in (("elsewhere", "wrong_origin"), ("closed", "sale_closed"), ("expensive", "price_changed")):
        client.assert_refused(key, {**booking, "flight_id": flight}, code)
    client.assert_answer(key, {**booking, "phone": "+57 300 555 0199", "language": "es"}, ok=True)
    client.assert_answer("query.booking", booking, phone="+57 300 555 0199", language="es", change=1)
    client.assert_answer("query.history", booking, ok=None)
    client.assert_answer(f"query.bookings.{PUBLISHER}", {"status": "confirmed"}, ok=None)


def test_refused_holds(client, sold):
    for flight, code in (("none", "unknown_flight"), ("closed", "sale_closed"), ("outbound", "flight_full")):
        client.assert_refused("seats.hold", hold_request(code, 4, flight), code)
    client.assert_invalid("seats.hold", hold_request("a b", 51, "outbound"), "hold_id", "flights[0].seats")
    client.assert_invalid("seats.hold", {**hold_request("long", 1, "outbound"), "seconds": 1801}, "seconds")
    client.assert_invalid("seats.release", {}, "hold_id")
    # Five holds of 400 seats reach the default of HOLD_MAX_SEATS.
    key, flights = f"seats.hold.{client.run_id}", [f"large{number}" for number in range(8)]
    for flight in flights:
        schedule(client, flight, days=30, seats=300)
    for number in range(5):
        client.assert_answer(key, hold_request(f"large{number}", 50, *flights), ok=True)
    client.assert_refused(key, hold_request("extra", 1, flights[0]), "too_many_holds")


def test_broken_trip(client, sold):
    flight = {"flight_id": "outbound"}
    client.assert_refused("flight.cancel", {**flight, "move_to": client.name("elsewhere")}, "wrong_origin")
    client.assert_answer("flight.cancel", flight, ok=True,
                         broken_trips=[{"group_id": client.name("trip"), "flights": [client.name("return")]}])
    client.assert_answer("query.booking", {"request_id": "out"}, status="cancelled", origin=ORIGIN)
