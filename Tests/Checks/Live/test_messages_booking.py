"""Sends the published examples, and books passengers and groups."""

import re

from PublishedContract.contract import CONTRACT

from .client import BOOKING, bookable, in_days


def test_examples(client):
    """Sends the examples of commands and queries in an order in which all succeed."""
    # Some examples change a flight that is registered already, or cancel a booking that has flown.
    client.schedule("CM211-2040-12-27", days=5000, seats=48, destination="Bogotá", base_fare=1, tax=1)
    client.schedule("flown", days=1, seats=1)
    flown = {"request_id": CONTRACT.files["examples/booking.cancel.flown.json"]["request_id"]}
    client.assert_answer("booking.request", BOOKING | flown | {"destination": "Cali", "flight_id": "flown"}, status="confirmed")
    client.schedule("flown", days=-1, seats=1, force=True)
    client.assert_refused("booking.cancel", flown, "flight_departed")
    for name in ("destination.set", "flight.schedule", "flight.reschedule", "seats.hold"):
        for body in CONTRACT.examples(name).values():
            client.assert_answer(name, body, ok=True)
    for body in CONTRACT.examples("booking.request").values():
        answer = client.assert_answer("booking.request", bookable(body), status="confirmed")
        client.assert_event("booking.confirmed", answer)
    for body in CONTRACT.examples("seats.release").values():
        client.assert_answer("seats.release", body, ok=True)
    queries = [name for name in sorted(message["name"] for message in CONTRACT.messages().values()) if re.fullmatch(r"query\.(\w+|health\.[\w-]+)", name)]
    for name in queries:
        for path, body in CONTRACT.examples(name).items():
            answer = client.ask(name, body)
            assert answer and "ok" not in answer, path
    for body in CONTRACT.examples("booking.cancel").values():
        client.assert_answer("booking.cancel", body, ok=True)
        answer = client.assert_answer("query.booking", {"request_id": body["request_id"]}, status="cancelled")
        client.assert_event("booking.cancelled", answer)
        client.assert_answer("booking.cancel", body, ok=True)


def test_records(client):
    """Brings in bookings of another system, and cancels one."""
    for body in CONTRACT.examples("booking.record").values():
        client.assert_answer("booking.record", body, ok=True)
        client.assert_answer("booking.record", body, ok=True)
        client.assert_answer("query.booking", {"request_id": body["request_id"]}, status="confirmed", loyalty_points=0)
        client.assert_refused("booking.record", {**body, "tax": 1}, "request_id_reused")
        client.assert_answer("booking.cancel", {"request_id": body["request_id"]}, ok=True)
        client.assert_invalid("booking.record", {**body, "confirmed_at": in_days(1), "discount": body["base_fare"] + 1},
                              "confirmed_at", "discount")


def test_groups(client):
    """Books groups, cancels them, and provokes a refusal of each kind."""
    for path, example in CONTRACT.examples("booking.group").items():
        body = example | {"requests": [bookable(request) for request in example["requests"]]}
        answer = client.ask("booking.group", body)
        statuses = [booking["status"] for booking in answer.get("bookings", [])]
        assert statuses == ["confirmed"] * len(body["requests"]), path
        assert client.ask("booking.group", body) == answer, path
    for body in CONTRACT.examples("booking.group_cancel").values():
        client.assert_answer("booking.group_cancel", body, ok=True)
    members = [{**BOOKING, "request_id": client.name(f"member{number}")} for number in (1, 2)]
    group = {"group_id": client.name("half"), "requests": [members[0], {**members[1], "destination": "Macondo"}]}
    answer = client.ask("booking.group", group)
    reasons = [booking.get("reason") for booking in answer.get("bookings", [])]
    assert reasons == ["group", "unknown_destination"]
    client.assert_refused("booking.group_cancel", {"group_id": group["group_id"]}, "not_confirmed")
    client.assert_refused("booking.group_cancel", {"group_id": client.name("nobody")}, "not_found")
    client.assert_refused("booking.group", {**group, "group_id": client.name("known")}, "request_id_reused")
    client.assert_invalid("booking.group", {"group_id": "a b", "requests": []}, "group_id", "requests")
    client.assert_invalid("booking.group_cancel", {}, "group_id")


def test_lists(client):
    for key in ("query.bookings", "query.report"):
        assert "ok" not in client.ask(f"{key}.{client.run_id}", {})
    client.assert_invalid("query.bookings", {"publisher": "a.b", "from": "2026-11-01", "status": "new"}, "publisher", "to", "status")
    client.assert_invalid("query.flights", {"destination": 7, "after": 7}, "destination", "after")
    client.assert_invalid("query.destinations", {"after": 7}, "after")


def test_repeated_request(client):
    request = {**BOOKING, "request_id": client.name("twin"), "email": f"{client.run_id}.twin@example.com"}
    first = client.assert_answer("booking.request", request, status="confirmed")
    assert client.ask("booking.request", request) == first
    client.assert_refused("booking.request", {**request, "has_pet": True}, "request_id_reused")
    client.assert_dead_letter("booking.request", client.fresh({**request, "has_pet": True}), "request_id_reused")


def test_rebuild_of_the_figures(client):
    """Provokes the messages between the services. It asks for a generation that doesn't exist."""
    client.assert_answer("booking.request", {**BOOKING, "passenger_age": 9}, status="confirmed")
    for name in ("figures.settled", "figures.checkpoint", "booking.replayed", "candy.replayed"):
        if name == "booking.replayed":
            client.listener.publish("figures.replay", {"generation": 1, "first": 0, "last": 0})
        client.listener.wait(lambda: client.listener.between.get(name), name)
