"""Sends messages under ids that are unique to one test, and checks the results."""

import datetime
import json
import re
import secrets
from typing import Any

from PublishedContract.contract import CONTRACT

from .listener import Listener, to_bytes

# No test may schedule a flight to this destination, so that it can be booked without one.
WITHOUT_FLIGHTS = "Santa Marta"
BOOKING = CONTRACT.files["examples/booking.request.minimal.json"] | {"destination": WITHOUT_FLIGHTS}


class Client:
    def __init__(self, listener: Listener) -> None:
        self.listener = listener
        self.run_id = secrets.token_hex(4)

    def ask(self, key: str, body: dict) -> dict:
        """Sends a command or query, and returns the answer."""
        token = self.listener.publish(key, self.fresh(body))
        return self.listener.wait(lambda: self.listener.answers.get(token), f"an answer to {key}")

    def assert_answer(self, key: str, body: dict, **fields: Any) -> dict:
        """Returns the answer, which must have these fields. None stands for an absent field."""
        answer = self.ask(key, body)
        assert {field: answer.get(field) for field in fields} == fields, f"{key} {body}: {answer}"
        return answer

    def assert_refused(self, key: str, body: dict, code: str) -> dict:
        return self.assert_answer(key, body, ok=False, code=code)

    def assert_invalid(self, key: str, body: dict, *fields: str) -> None:
        answer = self.assert_refused(key, body, "invalid_request")
        assert [problem["field"] for problem in answer["problems"]] == list(fields)

    def assert_event(self, event: str, booking: dict) -> None:
        """The event of an outcome has the contents of the answer, except the fields that only answers have."""
        body = self.listener.wait(lambda: self.listener.outcomes.get(booking["event_id"]), event)
        only_in_answers = ("phone", "change")
        assert json.loads(body) == {field: value for field, value in booking.items() if field not in only_in_answers}
        assert booking["event"] == event

    def assert_dead_letter(self, key: str, body: Any, reason: str, queue: str = "booking-intake.requests") -> None:
        """Sends a message that can't be answered, and expects it unchanged as a dead letter."""
        token = self.listener.publish(key, body, answered=False)
        headers, kept = self.listener.wait(lambda: self.listener.letters.get(token), "a dead letter")
        assert kept == to_bytes(body)
        assert [headers[f"caramelo-{name}"] for name in ("reason", "queue", "exchange", "routing-key")] == [reason, queue, "bookings", key]

    def schedule(self, flight_id: str, days: float, seats: int, **fields: Any) -> None:
        """Schedules a flight, by default to Cali."""
        flight = {"flight_id": flight_id, "destination": "Cali", "departs_at": in_days(days), "seats": seats}
        self.assert_answer("flight.schedule", flight | fields, ok=True)

    def name(self, label: str) -> str:
        return f"{self.run_id}.{label}"

    def fresh(self, body: dict) -> dict:
        """Replaces valid ids and addresses by names of this test."""
        fresh = dict(body)
        for field in ("requests", "flights"):
            if isinstance(fresh.get(field), list):
                fresh[field] = [self.fresh(element) for element in fresh[field]]
        for field in ("request_id", "flight_id", "group_id", "hold_id", "replaces"):
            value = fresh.get(field)
            if isinstance(value, str) and re.fullmatch(r"[\w.-]+", value) and not value.startswith(self.run_id):
                fresh[field] = self.name(value)
        if isinstance(fresh.get("request_ids"), list):
            fresh["request_ids"] = [self.fresh({"request_id": one})["request_id"] for one in fresh["request_ids"]]
        email = fresh.get("email")
        if isinstance(email, str) and re.fullmatch(r"\s*[\w.]{1,64}@[\w.]+\s*", email) and self.run_id not in email:
            fresh["email"] = re.sub(r"^\s*", rf"\g<0>{self.run_id}.", email)
        return fresh


def bookable(request: dict) -> dict:
    """Gives an example without a flight a destination that needs none, whatever other tests have scheduled."""
    return request if request.get("flight_id") else request | {"destination": WITHOUT_FLIGHTS}


def in_days(days: float) -> str:
    then = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=days)
    return then.strftime("%Y-%m-%dT%H:%M:%SZ")
