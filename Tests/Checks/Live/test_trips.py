"""The part of the scenario about trips after their sale, and the ledger."""

from selling import PUBLISHER
from steps import Steps


class Trips(Steps):
    """Books the trip of the examples, and sends the examples of the trip commands."""

    def run(self) -> None:
        for day in ("01", "02", "07"):
            flight = {"flight_id": f"AV9301-2040-12-{day}", "destination": "San Andrés", "seats": 180, "base_fare": 32_000_000,
                      "tax": 2_560_000, "departs_at": f"2040-12-{day}T14:30:00Z", "sale_ends_at": None}
            self._expect("flight.schedule", flight, "a flight", ok=True)
        ids = [f"order-4713-{number}" for number in (1, 2, 3)]
        requests = [{**self.booking, "request_id": one, "destination": "San Andrés"} for one in ids]
        self._ask("booking.group", {"group_id": "order-4713", "requests": requests}, "a trip")
        for path, body in self.contract.examples("trip.change").items():
            self._expect(f"trip.change.{PUBLISHER}", body, path, ok=True)
        for path, body in self.contract.examples("trip.exchange").items():
            answer = self._ask("trip.exchange", body, path)
            self.report.equal([line["status"] for line in answer.get("bookings", [])], ["confirmed"], f"{path} is booked")
            self.report.equal(self._ask("trip.exchange", body, f"{path}, again"), answer, f"{path}, again")
            old = self._expect("query.booking", {"request_id": body["requests"][0]["replaces"]}, path, reason="exchanged")
            if old:
                self._outcome("booking.cancelled", old, path)
        for path, body in self.contract.examples("trip.cancel").items():
            self._expect("trip.cancel", body, path, ok=True)
        trip = self._ask(f"query.trip.{PUBLISHER}", {"group_id": "order-4713"}, "a trip").get("bookings", [])
        self.report.equal([booking["status"] for booking in trip], ["cancelled"] * 3 + ["confirmed"] * 2, "a trip")
        self._ledger()
        self._invalid("trip.change", {"request_ids": [], "email": "@"}, "request_ids", "email")
        self._invalid("trip.cancel", {"request_ids": [ids[0], ids[0]]}, "request_ids")
        self._invalid("trip.exchange", {"requests": requests[:1]}, "requests[0].replaces")
        self._invalid("query.trip", {"group_id": "a", "booking_number": 1}, "booking_number")
        self._invalid("query.sales", {"from": "2026-11-01", "after": "x"}, "to", "after")

    def _ledger(self) -> None:
        days = {"from": self._departure(-1)[:10], "to": self._departure(1)[:10]}
        rows, page = [], {"next": ""}
        while "next" in page:
            page = self._ask(f"query.sales.{PUBLISHER}", {**days, "after": page["next"]}, "the ledger")
            rows += page.get("sales", [])
        kinds = [row["kind"] for row in rows if row.get("group_id") == self._name("order-4713")]
        self.report.equal((kinds.count("sale"), kinds.count("refund")), (5, 3), "the trip in the ledger")
