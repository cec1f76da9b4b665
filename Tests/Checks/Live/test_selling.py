"""The part of the scenario about routes, fares by flight, firm prices and holds."""

from steps import Steps

# The app_id of the check's messages.
PUBLISHER = "contract-check"
ORIGIN = "Quibdó"
FARE, TAX = 20_000_000, 1_000_000


class Selling(Steps):
    """Sells a return trip, and provokes each refusal of a sale."""

    def run(self) -> None:
        self._schedule("outbound")
        self._schedule("return", days=12, origin="Cali", destination="Bogotá")
        self._schedule("closed", sale_ends_at=self._departure(-1))
        self._schedule("elsewhere", origin="Pasto")
        self._schedule("expensive", base_fare=3 * FARE)
        self._searches()
        self._checkout()
        self._rejections()
        self._changes()
        self._refused_holds()
        self._broken_trip()

    def _searches(self) -> None:
        """Each combination of filters is a separate statement, whose plan Tests/Checks/Statements checks."""
        dates = {"from": self._departure(3)[:10], "to": self._departure(7)[:10]}
        for route in ({}, {"origin": ORIGIN}, {"destination": "Cali"}, {"origin": ORIGIN, "destination": "Cali"}):
            for query in ({**route, "seats": 2}, {**route, **dates, "seats": 2}):
                found = [flight["flight_id"] for flight in self._ask("query.flights", query, "a search").get("flights", [])]
                self.report.expect(self._name("outbound") in found and self._name("closed") not in found, f"{query}", found)
        self._invalid("query.flights", {"origin": "", "seats": -1}, "origin", "seats")

    def _checkout(self) -> None:
        hold = self._hold("trip", 2, "outbound", "return")
        held = self._expect(f"seats.hold.{PUBLISHER}", hold, "a hold", ok=True)
        self._schedule("outbound", base_fare=2 * FARE)
        self.report.equal(self._ask("seats.hold", hold, "a duplicate"), held, "a duplicate hold gets the same reply")
        self._expect("seats.hold", {**hold, "seconds": 60}, "other contents", ok=False, code="request_id_reused")
        terms = {"hold_id": "trip", "expected_total": FARE + TAX, "phone": "+57 300 555 0100", "language": "en-US"}
        requests = [self._request("out", "outbound", **terms), self._request("back", "return", destination="Bogotá", **terms)]
        self._ask("booking.group", {"group_id": "trip", "requests": requests}, "a return trip")
        self._expect("query.booking", {"request_id": "out"}, "a held seat", status="confirmed", total_price=FARE + TAX,
                     origin=ORIGIN, phone=terms["phone"], language="en")
        trip = self._ask("query.booking", {"request_id": "out", "with_trip": True}, "a trip").get("trip", [])
        self.report.equal(sorted(member["request_id"] for member in trip), [self._name("back"), self._name("out")], "a trip")
        flight = {"flight_id": "outbound"}
        self._expect("query.flight", flight, "a partly used hold", seats_taken=1, seats_held=1, seats_free=2)
        self._expect(f"seats.release.{PUBLISHER}", {"hold_id": "trip"}, "a release", ok=True)
        self._expect("query.flight", flight, "a released hold", seats_held=0, seats_free=3, total_price=2 * FARE + TAX)
        for key in ("query.passengers", "query.changes"):
            self._expect(key, flight, "a flight with all fields", ok=None)

    def _rejections(self) -> None:
        outdated = self._request("outdated", "outbound", expected_total=FARE + TAX)
        for request, reason, total in ((outdated, "price_changed", 2 * FARE + TAX),
                                       (self._request("late", "closed"), "sale_closed", None)):
            answer = self._expect("booking.request", request, reason, status="rejected", reason=reason, current_total=total)
            if answer:
                self._outcome("booking.rejected", answer, reason)
        group = {"group_id": "outdated", "requests": [self._request("first", "outbound"), {**outdated, "request_id": "second"}]}
        lines = self._ask("booking.group", group, "an outdated price").get("bookings", [])
        self.report.equal([(line.get("reason"), line.get("current_total")) for line in lines],
                          [("group", None), ("price_changed", 2 * FARE + TAX)], "a group with an outdated price")
        self._expect("query.quote", {"destination": "Cali", "flight_id": "closed"}, "a closed sale", reason="sale_closed")

    def _changes(self) -> None:
        booking, key = {"request_id": "out"}, f"booking.change.{PUBLISHER}"
        for flight, code in (("elsewhere", "wrong_origin"), ("closed", "sale_closed"), ("expensive", "price_changed")):
            self._expect(key, {**booking, "flight_id": flight}, code, ok=False, code=code)
        self._expect(key, {**booking, "phone": "+57 300 555 0199", "language": "es"}, "a phone number", ok=True)
        self._expect("query.booking", booking, "a changed booking", phone="+57 300 555 0199", language="es", change=1)
        self._expect("query.history", booking, "a changed booking", ok=None)
        self._expect(f"query.bookings.{PUBLISHER}", {"status": "confirmed"}, "changed bookings", ok=None)

    def _refused_holds(self) -> None:
        for flight, code in (("none", "unknown_flight"), ("closed", "sale_closed"), ("outbound", "flight_full")):
            self._expect("seats.hold", self._hold(code, 4, flight), code, ok=False, code=code)
        self._invalid("seats.hold", self._hold("a b", 51, "outbound"), "hold_id", "flights[0].seats")
        self._invalid("seats.hold", {**self._hold("long", 1, "outbound"), "seconds": 1801}, "seconds")
        self._invalid("seats.release", {}, "hold_id")
        # Five holds of 400 seats reach the default of HOLD_MAX_SEATS.
        key, flights = f"seats.hold.{self.run_id}", [f"large{number}" for number in range(8)]
        for flight in flights:
            self._schedule(flight, days=30, seats=300)
        for number in range(5):
            self._expect(key, self._hold(f"large{number}", 50, *flights), "within the limit", ok=True)
        self._expect(key, self._hold("extra", 1, flights[0]), "above the limit", ok=False, code="too_many_holds")

    def _broken_trip(self) -> None:
        flight = {"flight_id": "outbound"}
        self._expect("flight.cancel", {**flight, "move_to": self._name("elsewhere")}, "another origin", ok=False, code="wrong_origin")
        self._expect("flight.cancel", flight, "half of a trip", ok=True,
                     broken_trips=[{"group_id": self._name("trip"), "flights": [self._name("return")]}])
        self._expect("query.booking", {"request_id": "out"}, "a cancelled flight", status="cancelled", origin=ORIGIN)

    def _schedule(self, flight_id, days=5, **fields) -> None:
        flight = {"flight_id": flight_id, "origin": ORIGIN, "destination": "Cali", "departs_at": self._departure(days),
                  "arrives_at": self._departure(days + 0.05), "seats": 4, "base_fare": FARE, "tax": TAX}
        self._expect("flight.schedule", flight | fields, f"flight {flight_id}", ok=True)

    def _request(self, request_id, flight_id, **fields) -> dict:
        return {**self.booking, "request_id": request_id, "destination": "Cali", "flight_id": flight_id, **fields}

    @staticmethod
    def _hold(hold_id, seats, *flights) -> dict:
        return {"hold_id": hold_id, "flights": [{"flight_id": flight, "seats": seats} for flight in flights]}
