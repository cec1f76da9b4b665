"""Sends messages to running services, and checks the results."""

import json
import re

from selling import Selling
from steps import Steps
from trips import Trips


class Scenario(Steps):
    """Sends every example, and provokes every answer, event and dead letter of the document."""

    def run(self) -> None:
        self._examples()
        self._invalid_examples()
        self._records()
        self._groups()
        self._rejections()
        self._twins()
        self._refusals()
        self._after_the_sale()
        self._clerks()
        Selling(self.contract, self.report, self.listener).run()
        Trips(self.contract, self.report, self.listener).run()
        self._dead_letters()
        self._rebuild()
        self._dead_letter_operations()
        self.listener.settle(1)
        self._everything_was_seen()

    # --- the parts

    def _examples(self) -> None:
        """Sends the examples of commands and queries in an order in which all succeed."""
        for name in ("destination.set", "flight.schedule", "seats.hold"):
            for path, body in self.contract.examples(name).items():
                self._expect(name, body, path, ok=True)
        for path, body in self.contract.examples("booking.request").items():
            answer = self._expect("booking.request", body, path, status="confirmed")
            if answer:
                self._outcome("booking.confirmed", answer, path)
        for path, body in self.contract.examples("seats.release").items():
            self._expect("seats.release", body, path, ok=True)
        queries = [name for name in self.contract.schema_names if re.fullmatch(r"query\.(\w+|health\.[\w-]+)", name)]
        for name in queries:
            for path, body in self.contract.examples(name).items():
                answer = self._ask(name, body, path)
                self.report.expect(answer and "ok" not in answer, f"{path} is answered", answer)
        for path, body in self.contract.examples("booking.cancel").items():
            self._expect("booking.cancel", body, path, ok=True)
            answer = self._expect("query.booking", body, path, status="cancelled")
            if answer:
                self._outcome("booking.cancelled", answer, path)
            self._expect("booking.cancel", body, f"{path}, again", ok=True)

    def _records(self) -> None:
        """Brings in bookings of another system, and cancels one."""
        for path, body in self.contract.examples("booking.record").items():
            self._expect("booking.record", body, path, ok=True)
            self._expect("booking.record", body, f"{path}, again", ok=True)
            self._expect("query.booking", {"request_id": body["request_id"]}, path, status="confirmed", loyalty_points=0)
            self._expect("booking.record", {**body, "tax": 1}, "another record", ok=False, code="request_id_reused")
            self._expect("booking.cancel", {"request_id": body["request_id"]}, path, ok=True)
            self._invalid("booking.record", {**body, "confirmed_at": self._departure(1), "discount": body["base_fare"] + 1},
                          "confirmed_at", "discount")

    def _groups(self) -> None:
        """Books groups, cancels them, and provokes a refusal of each kind."""
        for path, body in self.contract.examples("booking.group").items():
            answer = self._ask("booking.group", body, path)
            statuses = [booking["status"] for booking in answer.get("bookings", [])]
            self.report.equal(statuses, ["confirmed"] * len(body["requests"]), f"{path} is booked")
            self.report.equal(self._ask("booking.group", body, f"{path}, again"), answer, f"{path}, again")
        for path, body in self.contract.examples("booking.group_cancel").items():
            self._expect("booking.group_cancel", body, path, ok=True)
        members = [{**self.booking, "request_id": self._name(f"member{number}")} for number in (1, 2)]
        group = {"group_id": self._name("half"), "requests": [members[0], {**members[1], "destination": "Macondo"}]}
        answer = self._ask("booking.group", group, "a group that can't be booked")
        reasons = [booking.get("reason") for booking in answer.get("bookings", [])]
        self.report.equal(reasons, ["group", "unknown_destination"], "reasons of a group")
        self._expect("booking.group_cancel", {"group_id": group["group_id"]}, "a rejected group", ok=False, code="not_confirmed")
        self._expect("booking.group_cancel", {"group_id": self._name("nobody")}, "no group", ok=False, code="not_found")
        self._expect("booking.group", {**group, "group_id": self._name("known")}, "a known request", ok=False,
                     code="request_id_reused")
        self._invalid("booking.group", {"group_id": "a b", "requests": []}, "group_id", "requests")
        self._invalid("booking.group_cancel", {}, "group_id")
        for key in ("query.bookings", "query.report"):
            self.report.expect("ok" not in self._ask(f"{key}.{self.run_id}", {}, "a publisher"), f"{key}.{self.run_id}")
        self._invalid("query.bookings", {"publisher": "a.b", "from": "2026-11-01", "status": "new"}, "publisher", "to", "status")
        self._invalid("query.flights", {"destination": 7, "after": 7}, "destination", "after")
        self._invalid("query.destinations", {"after": 7}, "after")

    def _invalid_examples(self) -> None:
        for path, entry in self.contract.invalid_examples().items():
            body = entry["body"]
            if "dead_letter" in entry:
                self._dead_letter("booking.request", body, path, entry["dead_letter"], "booking-intake.requests")
                continue
            answer = self._expect(
                "booking.request", {**body, "request_id": self._name(path.rsplit("/", 1)[1])}, path, status="rejected",
                reason="invalid_request")
            if answer:
                fields = [problem["field"] for problem in answer.get("problems", [])]
                self.report.equal(fields, entry["problems"], f"{path}: problems")
                self.report.expect(not set(fields) & set(answer), f"{path}: invalid fields are left out", answer)
                self._outcome("booking.rejected", answer, path)

    def _rejections(self) -> None:
        flights = {"full": self._departure(1), "departed": self._departure(-1)}
        for label, departs_at in flights.items():
            self._expect("flight.schedule", {"flight_id": self._name(label), "destination": "Cali",
                                             "departs_at": departs_at, "seats": 0}, f"flight {label}", ok=True)
        past = self._departure(-1)
        for reason, change in {
            "expired": {"expires_at": past},
            "unknown_destination": {"destination": "Macondo"},
            "unknown_flight": {"flight_id": self._name("none")},
            "wrong_destination": {"flight_id": self._name("full")},
            "flight_departed": {"destination": "Cali", "flight_id": self._name("departed")},
            "flight_full": {"destination": "Cali", "flight_id": self._name("full")},
        }.items():
            request = {**self.booking, **change, "request_id": self._name(reason)}
            answer = self._expect("booking.request", request, reason, status="rejected", reason=reason)
            if answer:
                self._outcome("booking.rejected", answer, reason)

    def _twins(self) -> None:
        request = {**self.booking, "request_id": self._name("twin"), "email": f"{self.run_id}.twin@example.com"}
        first = self._expect("booking.request", request, "twin", status="confirmed")
        self.report.equal(self._ask("booking.request", request, "twin"), first, "a twin is answered with the booking")
        self._expect("booking.request", {**request, "has_pet": True}, "a twin with other contents", ok=False,
                     code="request_id_reused")
        self._dead_letter("booking.request", self._fresh({**request, "has_pet": True}), "the same without reply_to",
                          "request_id_reused", "booking-intake.requests")

    def _refusals(self) -> None:
        flight = {"flight_id": self._name("refused"), "destination": "Cali", "departs_at": self._departure(1),
                  "seats": 1, "revision": 5}
        self._expect("flight.schedule", flight, "a flight", ok=True)
        self._expect("flight.schedule", flight, "the same revision", ok=True, superseded=True)
        passenger = {**self.booking, "request_id": self._name("seated"), "destination": "Cali",
                     "flight_id": flight["flight_id"]}
        self._expect("booking.request", passenger, "a seat", status="confirmed")
        self._expect("query.flight", {"flight_id": flight["flight_id"]}, "a seat", seats=1, seats_taken=1)
        self._expect("flight.schedule", {**flight, "seats": 0, "revision": 6}, "fewer seats", ok=False,
                     code="seats_below_taken")
        self._expect("flight.schedule", {**flight, "destination": "Macondo", "revision": 6}, "nowhere", ok=False,
                     code="unknown_destination")
        self._expect("flight.schedule", {**flight, "destination": "Leticia", "revision": 6}, "elsewhere", ok=False,
                     code="seats_taken")
        self._invalid("flight.schedule", {**flight, "flight_id": None, "seats": "1"}, "flight_id", "seats")
        fare = {"destination": self._name("Nuquí"), "base_fare": 1, "tax": 2, "pet_tax": 3, "revision": 2}
        self._expect("destination.set", fare, "a destination", ok=True)
        self._expect("destination.set", {**fare, "revision": 1}, "an older revision", ok=True, superseded=True)
        self._invalid("destination.set", {"destination": "", "base_fare": -1, "tax": 1.5, "revision": True},
                      "destination", "base_fare", "tax", "pet_tax", "revision")
        self._expect("booking.cancel", {"request_id": self._name("expired")}, "a rejected booking", ok=False,
                     code="not_confirmed")
        self._expect("booking.cancel", {"request_id": self._name("nobody")}, "no booking", ok=False, code="not_found")
        for query, body in {"booking": {"request_id": self._name("nobody")}, "destination": {"destination": "Macondo"},
                            "flight": {"flight_id": self._name("none")},
                            "customer": {"email": f"{self.run_id}@example.com"}}.items():
            self._expect(f"query.{query}", body, "nothing", ok=False, code="not_found")
        self._expect("query.quote", {"destination": "Macondo"}, "nowhere", ok=False, code="unknown_destination")
        for destination, label, reason in (("Cali", "refused", "flight_full"), ("Leticia", "refused", "wrong_destination"),
                                           ("Cali", "departed", "flight_departed"), ("Cali", "none", "unknown_flight")):
            question = {"destination": destination, "flight_id": self._name(label)}
            self._expect("query.quote", question, reason, **question, reason=reason)
        self._invalid("booking.request", {**self.booking, "request_id": "a b"}, "request_id")
        self._invalid("booking.cancel", {"request_id": "a b"}, "request_id")
        self._invalid("query.booking", {"request_id": "a b"}, "request_id")
        self._invalid("query.destination", {}, "destination")
        self._invalid("query.flight", {"flight_id": 7}, "flight_id")
        self._invalid("query.customer", {"email": "@"}, "email")
        self._invalid("query.quote", {"has_pet": "no"}, "destination", "has_pet")
        self._invalid("query.report", {"from": "2026-11-31"}, "from")
        self._invalid("query.report", {"from": "2026-11-01"}, "to")
        self._invalid("query.report", {"from": "2026-01-01", "to": "2026-12-31", "by": "day"}, "by")
        self._invalid("query.forecast", {"days": 61, "after": "x"}, "days", "after")
        self._invalid("query.advice", {"after": 1}, "after")
        self._invalid("query.ask", {"question": "", "language": "fr", "before": [7]}, "question", "language", "before")
        self._expect("query.ask", {"question": "Write a poem"}, "a poem", ok=False, code="not_understood")
        self._expect("query.ask", {"question": "¿Cuánto cuesta ir a Leticia?"}, "a price", language="es", by="rules")

    def _after_the_sale(self) -> None:
        """Changes a booking, keeps a comment, ends its flight, and forgets its passenger."""
        for label in ("ending", "other"):
            self._expect("flight.schedule", {"flight_id": self._name(label), "destination": "Cali",
                                             "departs_at": self._departure(9), "seats": 1}, f"flight {label}", ok=True)
        booking = {"request_id": self._name("moved")}
        self._expect("booking.request", {**self.booking, **booking, "destination": "Cali", "flight_id": self._name("ending"),
                                         "email": f"{self.run_id}.moved@example.com"}, "a passenger", status="confirmed")
        self._expect("booking.change", {**booking, "passenger_name": "Ana Ruiz"}, "another name", ok=True)
        self._expect("booking.change", {**booking, "passengerName": "Ana Ruiz Paz", "destination": "Cali", "seat": "9A"},
                     "another spelling and an unknown field", ok=True, ignored=["seat"])
        self._expect("booking.change", {**booking, "flight_id": self._name("none")}, "no flight", ok=False,
                     code="unknown_flight")
        self._expect("booking.comment", {**booking, "text": "Muy puntuales.", "rating": 5}, "a comment", ok=True)
        end = {"flight_id": self._name("ending"), "move_to": self._name("other")}
        self._expect("flight.cancel", end, "the end of a flight", ok=True)
        self._expect("query.booking", booking, "a moved passenger", status="confirmed", flight_id=self._name("other"))
        self._expect("booking.change", {**booking, "flight_id": self._name("ending")}, "a cancelled flight", ok=False,
                     code="flight_cancelled")
        late = {**self.booking, "request_id": self._name("late"), "destination": "Cali", "flight_id": self._name("ending")}
        self._expect("query.quote", late, "a cancelled flight", reason="flight_cancelled")
        self._expect("booking.request", late, "a cancelled flight", status="rejected", reason="flight_cancelled")
        person, upcoming = {"email": f"{self.run_id}.moved@example.com"}, [booking["request_id"]]
        self._expect("customer.forget", {**person, "preview": True}, "a preview", ok=True, bookings=1, upcoming=upcoming)
        self._expect("customer.forget", person, "a passenger", ok=True, bookings=1, upcoming=upcoming)
        self._expect("booking.resend", booking, "an erased booking", ok=False, code="erased")
        steps = [step["step"] for step in self._ask("query.history", booking, "a history").get("steps", [])]
        self.report.expect({"changed", "erased"} <= set(steps), "the history has the changes and the erasure", steps)
        self._expect("booking.change", {**booking, "passenger_name": "Ana Paz"}, "an erased booking", ok=False, code="erased")
        self._expect("query.flight", {"flight_id": self._name("ending")}, "a cancelled flight", status="cancelled")
        departed = {"flight_id": self._name("departed"), "dry_run": True}
        self._expect("flight.cancel", departed, "a flight that has left", ok=False, code="flight_departed")
        self._expect("flight.cancel", {**departed, "force": True, "why": "fog"}, "by force", ok=True, ignored=["why"])
        self._invalid("booking.change", booking, "passenger_name")
        self._invalid("booking.comment", {**booking, "text": "", "rating": 6}, "text", "rating")

    def _clerks(self) -> None:
        """Finds a booking, mails it again, and reads its history."""
        booking, nobody = {"request_id": self._name("found")}, {"request_id": self._name("nobody")}
        flight = {"flight_id": self._name("clerks"), "departs_at": "2040-12-01T14:30:00.000Z"}
        self._expect("flight.schedule", {**flight, "destination": "Cali", "seats": 1}, "a flight", ok=True)
        request = {**self.booking, **booking, "destination": "Cali", "flight_id": flight["flight_id"]}
        confirmed = self._expect("booking.request", request, "a seat", status="confirmed", **flight)
        self._expect("query.find", {"text": booking["request_id"]}, "a booking", bookings=[confirmed])
        self._expect("booking.resend", booking, "a mail", ok=True)
        self.listener.wait(lambda: self.listener.between.get("mail.requested"), "a mail.requested")
        self._expect("booking.resend", nobody, "no booking", ok=False, code="not_found")
        self._expect("query.history", nobody, "no booking", ok=False, code="not_found")
        self._expect(f"query.history.{self.run_id}", booking, "another publisher's", ok=False, code="not_found")
        own = self._ask("query.history.contract-check", booking, "its own history")
        self.report.equal([step["step"] for step in own.get("steps", [])][:2], ["requested", "confirmed"], "its own history")
        self._invalid("booking.resend", {}, "request_id")
        self._invalid("query.find", {"text": "", "after": "x"}, "text", "after")
        self._invalid("query.history", {"request_id": "a b"}, "request_id")

    def _dead_letters(self) -> None:
        requests, changes = "booking-intake.requests", "booking-intake.changes"
        usable = json.dumps({**self.booking, "request_id": self._name("large"), "padding": "x" * 65536}).encode()
        self._dead_letter("booking.request", usable, "more than 64 KiB", "too_large", requests)
        self._dead_letter("booking.request", b'{"request_id":"\xff"}', "no UTF-8", "not_utf8", requests)
        self._dead_letter("booking.request", [], "no object", "not_json_object", requests)
        self._dead_letter("booking.cancel", {}, "no request_id", "no_request_id", requests)
        self._dead_letter("destination.set", {"destination": "Cali"}, "no reply_to", "invalid_request", changes)
        self._dead_letter("flight.schedule", {}, "no reply_to", "invalid_request", changes)

    def _rebuild(self) -> None:
        """Provokes the messages between the services for a rebuild of figures. It asks for a generation that doesn't exist."""
        for name, asked in (("figures.settled", None), ("figures.checkpoint", None), ("booking.replayed", True),
                            ("candy.replayed", None)):
            if asked:
                self.listener.publish("figures.replay", {"generation": 1, "first": 0, "last": 0})
            self.listener.wait(lambda name=name: self.listener.between.get(name), f"a {name}")

    def _dead_letter_operations(self) -> None:
        """Tries every operation on dead letters, and every error."""
        operator = {"by": "contract-check"}
        chosen = {"contains": self._name("large"), "queue": "booking-intake.requests"}
        page = self.listener.wait(lambda: self._page(chosen), "the dead letters")
        letter = {"id": page["letters"][0]["id"]}
        for name in ("list", "summary", "export"):
            for path, body in self.contract.examples(f"dead-letter.{name}").items():
                answer = self._ask(f"dead-letter.{name}", body, path)
                self.report.expect(answer and "ok" not in answer, f"{path} is answered", answer)
        self._expect("dead-letter.show", letter, "a letter", problems=[
            {"field": "body", "problem": page["letters"][0]["detail"], "code": "too_long"}])
        self._expect("dead-letter.show", {"id": "0" * 16}, "no letter", ok=False, code="not_found")
        self._invalid("dead-letter.show", {}, "id")
        self._expect("dead-letter.edit", {**letter, **operator, "body": "{}", "anyway": True}, "an edit", ok=True)
        self._expect("dead-letter.undo", {**letter, **operator}, "an edit", ok=True, letters=1)
        self._expect("dead-letter.undo", {**letter, **operator}, "nothing", ok=False, code="wrong_state")
        self._invalid("dead-letter.edit", {**letter, **operator, "body": "{}"}, "request_id")
        ids = {"ids": [letter["id"]]}
        self._expect("dead-letter.replay", {**ids, "dry_run": True}, "a dry run", letters=1)
        replay = self._expect("dead-letter.replay", {**ids, **operator}, "a replay", letters=1)
        self._invalid("dead-letter.replay", ids, "by")
        self._invalid("dead-letter.replay", operator, "body")
        if replay:
            named = {"replay": replay["replay"]}
            stopped = self.listener.wait(
                lambda: next((known for known in self._ask("dead-letter.replays", named, "a replay")["replays"]
                              if known["state"] == "stopped"), None), "the replay is stopped")
            self.report.equal(stopped["failed"], 1, "the letter failed again")
            self._expect("dead-letter.pause", {**named, **operator}, "a replay", state="stopped")
            self._expect("dead-letter.resume", {**named, **operator}, "a replay", state="finished")
            self._expect("dead-letter.resume", {**named, **operator}, "a finished one", ok=False, code="wrong_state")
        self._expect("dead-letter.pause", {"replay": "none", **operator}, "no replay", ok=False, code="not_found")
        done = self._expect("dead-letter.discard", {**ids, **operator, "why": "a check"}, "a discard", letters=1)
        if done:
            self._expect("dead-letter.undo", {"action": done["action"], **operator}, "a discard", letters=1)
        self._invalid("dead-letter.discard", {**ids, **operator}, "why")

    def _page(self, chosen):
        """The selected dead letters; None if there are none yet."""
        answer = self._ask("dead-letter.list", chosen, "the letters")
        return answer if answer.get("letters") else None

    def _everything_was_seen(self) -> None:
        """Checks that the services have sent every message, reason and code of the document."""
        seen = self.listener.seen
        for message in self.contract.messages().values():
            name = message["name"]
            if name.endswith(".answer") or self.contract.is_event(name):
                self.report.expect(name in seen, f"a {name} was seen")
        reasons = self.contract.files["schemas/booking.rejected.json"]["properties"]["reason"]["enum"]
        self.report.equal(set(reasons) - seen.get("booking.rejected", set()), set(), "reasons that were not seen")
        # Services that are neither overloaded nor away have no reason for `unavailable`.
        codes = set(self.contract.files["schemas/common.json"]["$defs"]["code"]["enum"]) - {"unavailable"}
        self.report.equal(codes - set().union(*seen.values()), set(), "codes that were not seen")
