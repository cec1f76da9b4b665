"""Sends the commands and queries that follow a sale."""

from .client import BOOKING
from .listener import PUBLISHER


def test_life_of_a_booking(client):
    """Changes a booking, keeps a comment, ends its flight, and forgets its passenger."""
    for label in ("ending", "other"):
        client.schedule(label, days=9, seats=1)
    booking = {"request_id": client.name("moved")}
    client.assert_answer("booking.request", {**BOOKING, **booking, "destination": "Cali", "flight_id": client.name("ending"),
                                             "email": f"{client.run_id}.moved@example.com"}, status="confirmed")
    client.assert_answer("booking.change", {**booking, "passenger_name": "Ana Ruiz"}, ok=True)
    correction = {**booking, "passengerName": "Ana Ruiz Paz", "destination": "Cali", "revision": 2}
    client.assert_invalid("booking.change", {**correction, "seat": "9A"}, "seat")
    client.assert_answer("booking.change", correction, ok=True, ignored=None)
    client.assert_answer("booking.change", {**booking, "passenger_name": "Ana", "language": "en", "revision": 1},
                         ok=True, ignored=["passenger_name"])
    client.assert_refused("booking.change", {**booking, "flight_id": client.name("none")}, "unknown_flight")
    client.assert_answer("booking.comment", {**booking, "text": "Muy puntuales.", "rating": 5}, ok=True)
    end = {"flight_id": client.name("ending"), "move_to": client.name("other")}
    client.assert_answer("flight.cancel", end, ok=True)
    client.assert_answer("query.booking", booking, status="confirmed", flight_id=client.name("other"))
    client.assert_refused("booking.change", {**booking, "flight_id": client.name("ending")}, "flight_cancelled")
    late = {**BOOKING, "request_id": client.name("late"), "destination": "Cali", "flight_id": client.name("ending")}
    client.assert_answer("query.quote", late, reason="flight_cancelled")
    client.assert_answer("booking.request", late, status="rejected", reason="flight_cancelled")
    person, upcoming = {"email": f"{client.run_id}.moved@example.com"}, [booking["request_id"]]
    client.assert_answer("customer.forget", {**person, "preview": True}, ok=True, bookings=0, upcoming=upcoming)
    client.assert_refused("customer.forget", {**person, "request_ids": [client.name("unknown")]}, "not_found")
    client.assert_answer("customer.forget", {**person, "request_ids": upcoming, "force": True}, ok=True, bookings=1, upcoming=upcoming)
    client.assert_refused("booking.resend", booking, "erased")
    steps = [step["step"] for step in client.ask("query.history", booking).get("steps", [])]
    assert {"changed", "erased"} <= set(steps)
    client.assert_refused("booking.change", {**booking, "passenger_name": "Ana Paz"}, "erased")
    client.assert_answer("query.flight", {"flight_id": client.name("ending")}, status="cancelled")
    client.schedule("departed", days=-1, seats=0)
    departed = {"flight_id": client.name("departed"), "dry_run": True}
    client.assert_refused("flight.cancel", departed, "flight_departed")
    client.assert_answer("flight.cancel", {**departed, "force": True}, ok=True)
    client.assert_invalid("flight.cancel", {**departed, "force": True, "why": "fog"}, "why")
    client.assert_invalid("booking.change", booking, "passenger_name")
    client.assert_invalid("booking.comment", {**booking, "text": "", "rating": 6}, "text", "rating")


def test_clerks_commands(client):
    """Finds a booking, mails it again, and reads its history."""
    booking, nobody = {"request_id": client.name("found")}, {"request_id": client.name("nobody")}
    flight = {"flight_id": client.name("clerks"), "departs_at": "2040-12-01T14:30:00.000Z"}
    client.assert_answer("flight.schedule", {**flight, "destination": "Cali", "seats": 1}, ok=True)
    request = {**BOOKING, **booking, "destination": "Cali", "flight_id": flight["flight_id"]}
    confirmed = client.assert_answer("booking.request", request, status="confirmed", **flight)
    client.assert_answer("query.find", {"text": booking["request_id"]}, bookings=[confirmed])
    client.assert_answer("booking.resend", booking, ok=True)
    client.listener.wait(lambda: client.listener.between.get("mail.requested"), "a mail.requested")
    client.assert_refused("booking.resend", nobody, "not_found")
    client.assert_refused("query.history", nobody, "not_found")
    client.assert_refused(f"query.history.{client.run_id}", booking, "not_found")
    own = client.ask(f"query.history.{PUBLISHER}", booking)
    assert [step["step"] for step in own.get("steps", [])][:2] == ["requested", "confirmed"]
    client.assert_invalid("booking.resend", {}, "request_id")
    client.assert_invalid("query.find", {"text": "", "after": "x"}, "text", "after")
    client.assert_invalid("query.history", {"request_id": "a b"}, "request_id")
