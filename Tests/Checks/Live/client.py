"""The steps of which scenarios consist."""

import datetime
import re
import secrets

from listener import from_json, to_bytes


class Steps:
    """Sends messages under ids that are unique to this run, and checks the results."""

    def __init__(self, contract, report, listener):
        self.contract, self.report, self.listener = contract, report, listener
        self.run_id = secrets.token_hex(4)
        self.booking = contract.files["examples/booking.request.minimal.json"]

    def _ask(self, name, body, what):
        return self.listener.ask(name, self._fresh(body), what)

    def _expect(self, name, body, what, **fields):
        """Expects these fields in the answer. Returns the answer, or None if it differs."""
        answer = self._ask(name, body, what)
        actual = {field: answer.get(field) for field in fields}
        return answer if self.report.equal(actual, fields, f"{what}: answer to {name}") else None

    def _invalid(self, name, body, *fields) -> None:
        answer = self._expect(name, body, "invalid", ok=False, code="invalid_request")
        if answer:
            self.report.equal([problem["field"] for problem in answer["problems"]], list(fields), f"problems of {name}")

    def _outcome(self, event, booking, what) -> None:
        """Expects the event of an outcome, with the contents of the answer, except the fields that only answers have."""
        body = self.listener.wait(lambda: self.listener.outcomes.get(booking["event_id"]), f"{what}: {event}")
        published = {field: value for field, value in booking.items() if field not in ("phone", "change")}
        self.report.equal(from_json(body), published, f"{what}: {event} equals the answer")
        self.report.equal(booking["event"], event, f"{what}: event")

    def _dead_letter(self, name, body, what, reason, queue) -> None:
        """Sends a message that can't be answered, and expects it unchanged as a dead letter."""
        token = self.listener.publish(name, body, answered=False)
        headers, kept = self.listener.wait(lambda: self.listener.letters.get(token), f"{what}: a dead letter")
        self.report.expect(kept == to_bytes(body), f"{what}: the body is unchanged")
        actual = {key: headers.get(f"caramelo-{key}") for key in ("reason", "queue", "exchange", "routing-key")}
        expected = {"reason": reason, "queue": queue, "exchange": "bookings", "routing-key": name}
        self.report.equal(actual, expected, f"{what}: headers")

    # --- names of this run

    def _name(self, label) -> str:
        return f"{self.run_id}.{label}"

    def _fresh(self, body):
        """Replaces valid ids and addresses by names of this run."""
        fresh = dict(body) if isinstance(body, dict) else body
        for field in ("requests", "flights"):
            if isinstance(fresh.get(field), list):
                fresh[field] = [self._fresh(element) for element in fresh[field]]
        for field in ("request_id", "flight_id", "group_id", "hold_id", "replaces"):
            value = fresh.get(field)
            if isinstance(value, str) and re.fullmatch(r"[\w.-]+", value) and not value.startswith(self.run_id):
                fresh[field] = self._name(value)
        if isinstance(fresh.get("request_ids"), list):
            fresh["request_ids"] = [self._fresh({"request_id": one})["request_id"] for one in fresh["request_ids"]]
        email = fresh.get("email")
        if isinstance(email, str) and re.fullmatch(r"\s*[\w.]{1,64}@[\w.]+\s*", email) and self.run_id not in email:
            fresh["email"] = re.sub(r"^\s*", rf"\g<0>{self.run_id}.", email)
        return fresh

    @staticmethod
    def _departure(days) -> str:
        then = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=days)
        return then.strftime("%Y-%m-%dT%H:%M:%SZ")
