"""A family's return trip, for the tests of the example manage.py."""

import signal

from .checkout_stage import ANA, FARE, PET_TAX, TAX, Stage

EMAIL = ANA["email"]
FAMILY = [{**ANA, "has_pet": True, "phone": "+57 300 1234567"}, {**ANA, "passenger_name": "Luis", "has_promotion": True}]
# The price of the family's seats on one flight, and what a fare of FARE ± STEP adds or deducts.
LEG = 2 * (FARE + TAX) + PET_TAX - 1000001
STEP, DIFFERENCE = 1000000, 1900000


class TripStage(Stage):
    # For each publisher, the query for the last page of its ledger that has been read. Later trips begin there.
    last_pages = {}

    def buy(self, step=STEP, **fields):
        """Sells a return trip, and schedules a third flight whose fare differs by `step`."""
        self.first_page = self.last_pages.get(self.publisher.name, {})
        self.prepare(FAMILY, flights=2)
        self.out, self.back, self.new = (f"{self.order}-{number}" for number in range(3))
        self.reschedule(self.back, departs_at="2099-03-22T15:00:00Z")
        self.reschedule(self.new, **{"base_fare": FARE + step, "tax": TAX, **fields})
        assert self.run_checkout("buy", self.order)[0] == 0
        self.group = self.sql("SELECT id FROM checkouts")[0][0]
        self.number = str(self.operator.ask("query.booking", {"request_id": f"{self.group}.2"})["booking_number"])

    def reschedule(self, flight_id, **fields):
        reply = self.operator.ask("flight.schedule", {
            "flight_id": flight_id, "origin": self.order, "destination": "Cali", "seats": 2,
            "departs_at": "2099-03-16T15:00:00Z", **fields})
        assert reply["ok"], reply

    def flight(self, flight_id):
        return self.operator.ask("query.flight", {"flight_id": flight_id})

    def change(self, suffix="", to=None, token="accepted"):
        return ["change", self.order + suffix, self.number, EMAIL, self.out, to or self.new, token]

    def cancel(self, suffix="", flight=None):
        return ["cancel", self.order + suffix, self.number, EMAIL, flight or self.out]

    def kill(self, point, *arguments, **options):
        assert self.manage(*arguments, point=point, **options) == (-signal.SIGKILL, "")
        self.wait_for_locks()

    def ledger(self):
        """The sum of the trip's rows in the publisher's ledger."""
        query, total = self.first_page, 0
        while True:
            page = self.publisher.ask("query.sales", query)
            total += sum(row["total_price"] for row in page["sales"] if row.get("group_id") == self.group)
            if "next" not in page:
                self.last_pages[self.publisher.name] = query
                return total
            query = {"after": page["next"]}

    def assert_settled(self, orders, flights, charged=0, refunded=0):
        """Runs `recover`, and checks the orders, the family's flights, and the payments since the sale."""
        status, printed = self.manage("recover")
        assert status == 0, printed
        assert self.sql("""SELECT state, sale ->> 'reason'
            FROM (TABLE date_changes UNION ALL TABLE cancellations) orders ORDER BY id LIKE '%.cancel.%', id""") == orders
        for flight_id in (self.out, self.back, self.new):
            flight = self.flight(flight_id)
            assert (flight["seats_taken"], flight["seats_held"]) == (2 * (flight_id in flights), 0), flight_id
        assert self.sql("SELECT sum(charged), sum(refunded) FROM payments") == [(2 * LEG + charged, refunded)]
        assert self.ledger() == 2 * LEG + charged - refunded
