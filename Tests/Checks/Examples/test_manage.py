"""Tests "manage my booking" under a publisher's login, and kills it at each step. `shops checkout` runs this file."""

import itertools
import signal
import unittest
from unittest.mock import patch

import manage
from checkout_stage import ANA, FARE, PET_TAX, TAX, Stage, shop, wait_until

EMAIL = ANA["email"]
FAMILY = [{**ANA, "has_pet": True, "phone": "+57 300 1234567"}, {**ANA, "passenger_name": "Luis", "has_promotion": True}]
# The price of the family's seats on one flight, and what a fare of FARE ± STEP adds or deducts.
LEG = 2 * (FARE + TAX) + PET_TAX - 1000001
STEP, DIFFERENCE = 1000000, 1900000
PLANNED, HELD, PAID = "after save 1", "after save 2", "after save 3"


class ManageTests(Stage):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        with patch.object(shop, "URL", shop.URL + "?heartbeat=0"):
            cls.publisher = shop.Shop()
        cls.addClassCleanup(cls.publisher.connection.close)

    def test_show(self):
        self.buy()
        status, printed = self.manage("show", self.number, f" {EMAIL.upper()}")
        self.assertEqual(status, 0, printed)
        self.assertEqual([line.split()[1:3] for line in printed.splitlines()],
                         [["confirmed", flight] for flight in (self.out, self.out, self.back, self.back)])
        self.assertEqual(self.manage(*self.change())[0], 0)
        self.assertEqual([line.split()[2] for line in self.manage("show", self.number, EMAIL)[1].splitlines()],
                         [self.back, self.back, self.new, self.new])
        moved = [booking for booking in manage.trip(self.publisher, int(self.number)) if "replaces" in booking]
        self.assertEqual([{field: new[field] for field in old} for old, new in zip(FAMILY, moved)], FAMILY)

    def test_a_stranger_sees_and_changes_nothing(self):
        self.buy()
        foreign = self.operator.ask("booking.request", {**ANA, "destination": "Cali", "request_id": self.order})
        for number, email in [(self.number, "other@example.com"), (self.number, ""), ("0", EMAIL),
                              (str(foreign["booking_number"]), EMAIL)]:
            self.assertEqual(self.manage("show", number, email), (1, "not_found\n"))
        self.assertEqual(self.manage("change", self.order, self.number, "x@example.com", self.out, self.new, "accepted")[0], 1)
        self.assertEqual(self.manage("cancel", self.order, self.number, "x@example.com", self.out)[0], 1)
        self.expect([("failed", "not_found")] * 2, [self.out, self.back])

    def test_crash_at_each_step_of_a_dearer_date(self):
        self.crash_at_each_step(self.change, STEP, "charge",
                                lambda: self.expect([("booked", "")], [self.new, self.back], charged=DIFFERENCE))

    def test_crash_at_each_step_of_a_cheaper_date(self):
        self.crash_at_each_step(self.change, -STEP, "refund",
                                lambda: self.expect([("booked", "")], [self.new, self.back], refunded=DIFFERENCE))

    def test_crash_at_each_step_of_a_cancellation(self):
        self.crash_at_each_step(self.cancel, STEP, "refund",
                                lambda: self.expect([("cancelled", "")], [self.back], refunded=LEG))

    def test_crash_at_each_step_of_a_rejected_exchange(self):
        for point in ["after publish 1", "before save 1", "after save 1", "after refund 1", "after save 2", "before save 3"]:
            with self.subTest(point):
                self.buy()
                self.kill(PAID, *self.change())
                self.assertTrue(self.operator.ask("flight.cancel", {"flight_id": self.new})["ok"])
                self.kill(point, "recover")
                self.expect([("failed", "flight_cancelled")], [self.out, self.back], DIFFERENCE, DIFFERENCE)

    def test_same_price_needs_no_payment(self):
        self.buy(step=0)
        self.assertEqual(self.manage(*self.change(token="declined"))[0], 0)
        self.expect([("booked", "")], [self.new, self.back])

    def test_repeated_order_has_no_further_effect(self):
        self.buy()
        for command in [self.change(), self.cancel(flight=self.back)]:
            self.assertEqual(self.manage(*command), self.manage(*command))
        self.assertIn("different cart", self.manage(*self.cancel(flight=self.new))[1])
        self.expect([("booked", ""), ("cancelled", "")], [self.new], DIFFERENCE, LEG)

    def test_declined_payment_keeps_the_old_seats(self):
        self.buy()
        self.assertEqual(self.manage(*self.change(token="declined"))[0], 1)
        self.expect([("failed", "payment_declined")], [self.out, self.back])

    def test_unsuitable_flight_is_not_charged(self):
        for reason, fields in [("flight_full", {"seats": 1}), ("wrong_origin", {"origin": "Elsewhere"}),
                               ("wrong_destination", {"destination": "Leticia"})]:
            with self.subTest(reason):
                self.buy(**fields)
                self.assertEqual(self.manage(*self.change())[0], 1)
                self.expect([("failed", reason)], [self.out, self.back])
        self.assertIn("(unknown_flight)", self.manage(*self.change("b", to="nowhere"))[1])
        self.assertIn("(same_flight)", self.manage(*self.change("c", to=self.out))[1])

    def test_flights_out_of_order_get_a_warning(self):
        self.buy(departs_at="2099-04-01T15:00:00Z")
        self.assertRegex(self.manage(*self.change())[1], "^booked .*out of order")

    def test_flown_leg_is_neither_changed_nor_refunded(self):
        self.buy()
        self.reschedule(self.out, departs_at="2020-01-01T00:00:00Z", force=True)
        self.assertEqual([self.manage(*command)[0] for command in (self.change(), self.cancel())], [1, 1])
        self.expect([("failed", "flight_departed")] * 2, [self.out, self.back])

    def test_expired_hold_is_refunded_if_the_fare_has_changed(self):
        self.buy()
        self.kill(HELD, *self.change(), seconds=1)
        self.bank.charge(self.sql("SELECT id FROM date_changes")[0][0], "accepted", DIFFERENCE)
        wait_until(lambda: self.flight(self.new)["seats_held"] == 0)
        self.reschedule(self.new, base_fare=2 * FARE)
        self.expect([("failed", "price_changed")], [self.out, self.back], DIFFERENCE, DIFFERENCE)

    def test_timeout_is_not_refunded(self):
        self.buy()
        self.kill("before save 4", *self.change())
        with patch.object(shop.Shop, "ask", side_effect=TimeoutError):
            self.assertEqual(self.manage("recover")[0], 2)
        self.wait_for_locks()
        self.expect([("booked", "")], [self.new, self.back], charged=DIFFERENCE)

    def test_two_cancellations_refund_once(self):
        self.buy()
        self.kill(PLANNED, *self.cancel("a"))
        self.assertEqual(self.manage(*self.cancel("b"))[0], 0)
        self.expect([("cancelled", "")] * 2, [self.back], refunded=LEG)

    def test_two_changes_are_credited_once(self):
        self.buy(step=-STEP, seats=4)
        self.kill(PAID, *self.change("a"))
        self.assertEqual(self.manage(*self.change("b"))[0], 0)
        self.expect([("failed", "not_confirmed"), ("booked", "")], [self.new, self.back], refunded=DIFFERENCE)

    def test_cancellation_of_an_exchanged_leg_is_not_refunded(self):
        self.buy()
        self.kill(PLANNED, *self.cancel())
        self.assertEqual(self.manage(*self.change())[0], 0)
        self.expect([("booked", ""), ("failed", "exchanged")], [self.new, self.back], charged=DIFFERENCE)

    def test_change_of_a_cancelled_leg_is_refunded(self):
        self.buy()
        self.kill(PAID, *self.change())
        self.assertEqual(self.manage(*self.cancel())[0], 0)
        self.expect([("failed", "not_confirmed"), ("cancelled", "")], [self.back], DIFFERENCE, DIFFERENCE + LEG)

    def buy(self, step=STEP, **fields):
        """Sells a return trip, and schedules a third flight whose fare differs by `step`."""
        self.prepare(FAMILY, flights=2)
        self.out, self.back, self.new = (f"{self.order}-{number}" for number in range(3))
        self.reschedule(self.back, departs_at="2099-03-22T15:00:00Z")
        self.reschedule(self.new, **{"base_fare": FARE + step, "tax": TAX, **fields})
        self.assertEqual(self.run_checkout("buy", self.order)[0], 0)
        self.group = self.sql("SELECT id FROM checkouts")[0][0]
        self.number = str(self.operator.ask("query.booking", {"request_id": f"{self.group}.2"})["booking_number"])

    def reschedule(self, flight_id, **fields):
        reply = self.operator.ask("flight.schedule", {
            "flight_id": flight_id, "origin": self.order, "destination": "Cali", "seats": 2,
            "departs_at": "2099-03-16T15:00:00Z", **fields})
        self.assertTrue(reply["ok"], reply)

    def flight(self, flight_id):
        return self.operator.ask("query.flight", {"flight_id": flight_id})

    def change(self, suffix="", to=None, token="accepted"):
        return ["change", self.order + suffix, self.number, EMAIL, self.out, to or self.new, token]

    def cancel(self, suffix="", flight=None):
        return ["cancel", self.order + suffix, self.number, EMAIL, flight or self.out]

    def manage(self, *arguments, **options):
        return self.run_example(manage, *arguments, **options)

    def kill(self, point, *arguments, **options):
        self.assertEqual(self.manage(*arguments, point=point, **options), (-signal.SIGKILL, ""))
        self.wait_for_locks()

    def crash_at_each_step(self, command, step, payment, check):
        """Kills the command, each time for a new trip, after each of its messages and payments and around each save."""
        for effect in ["after publish", f"after {payment}", "before save", "after save"]:
            for call in itertools.count(1):
                self.buy(step)
                status, printed = self.manage(*command(), point=f"{effect} {call}")
                if status != -signal.SIGKILL:
                    self.assertEqual((status, call > 1), (0, True), printed)
                    break
                self.wait_for_locks()
                with self.subTest(f"{effect} {call}"):
                    check()

    def ledger(self):
        """The sum of the trip's rows in the publisher's ledger."""
        query, total = {}, 0
        while True:
            page = self.publisher.ask(f"query.sales.{self.publisher.name}", query)
            total += sum(row["total_price"] for row in page["sales"] if row.get("group_id") == self.group)
            if "next" not in page:
                return total
            query["after"] = page["next"]

    def expect(self, orders, flights, charged=0, refunded=0):
        """Runs `recover`, and checks the orders, the family's flights, and the payments since the sale."""
        status, printed = self.manage("recover")
        self.assertEqual(status, 0, printed)
        self.assertEqual(self.sql("""SELECT state, sale ->> 'reason'
            FROM (TABLE date_changes UNION ALL TABLE cancellations) orders ORDER BY id LIKE '%.cancel.%', id"""), orders)
        for flight_id in (self.out, self.back, self.new):
            flight = self.flight(flight_id)
            self.assertEqual((flight["seats_taken"], flight["seats_held"]), (2 * (flight_id in flights), 0), flight_id)
        self.assertEqual(self.sql("SELECT sum(charged), sum(refunded) FROM payments"), [(2 * LEG + charged, refunded)])
        self.assertEqual(self.ledger(), 2 * LEG + charged - refunded)


if __name__ == "__main__":
    unittest.main()
