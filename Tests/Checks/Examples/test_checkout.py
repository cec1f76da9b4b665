"""Tests the example checkout under a publisher's login, and kills it at each step. `shops checkout` runs this file."""

import unittest
from unittest.mock import patch

from checkout_stage import ANA, FARE, PET_TAX, TAX, Stage, shop, wait_until

PRICE = FARE + TAX
HELD, PAID = "after save 1", "after save 2"


class CheckoutTests(Stage):
    def test_search_shows_local_time(self):
        self.prepare()
        origin = {"destination": self.order, "base_fare": 1, "tax": 0, "pet_tax": 0, "time_zone": "Asia/Tokyo"}
        self.assertTrue(self.operator.ask("destination.set", origin)["ok"])
        self.assertIn(" 2099-03-16T00:00+09:00 ", self.run_checkout("search", self.order, "Cali", "2099-03-16", "1")[1])

    def test_search_and_buy(self):
        self.prepare()
        search = ["search", self.order, "Cali", "2099-03-15"]
        self.assertRegex(self.run_checkout(*search, "1")[1], rf"^{self.order}-0 2099-03-15T15:\S+ 108000.05 COP 1 free\n$")
        self.assertEqual(self.run_checkout(*search, "2"), (0, ""))
        self.assertIn("refused: invalid_request", self.run_checkout(*search[:3], "tomorrow", "1")[1])
        status, printed = self.run_checkout("buy", self.order)
        self.assertEqual(status, 0, printed)
        self.assertRegex(printed, "^booked .*: charged 108000.05 COP, refunded 0.00 COP")
        self.assertEqual(self.run_checkout("buy", self.order), (0, printed))
        self.cart["passengers"] = [ANA, ANA]
        self.assertIn("different cart", self.run_checkout("buy", self.order)[1])
        self.expect_recovery("booked", payment=(PRICE, 0), taken=1)

    def test_crash_at_each_step_of_a_sale(self):
        total = 2 * (2 * PRICE + PET_TAX - 1000001)
        for point in ["before publish 1", "after publish 1", "before save 1", HELD, "after charge 1", PAID,
                      "after publish 2", "before save 3", "after save 3"]:
            with self.subTest(point):
                self.prepare([{**ANA, "has_pet": True}, {**ANA, "has_promotion": True}], flights=2)
                self.crash(point)
                self.expect_recovery("booked", payment=(total, 0), taken=4)

    def test_crash_at_each_step_of_a_refund(self):
        for point in ["before save 3", "after save 3", "after refund 1", "after save 4", "after publish 3", "before save 5"]:
            with self.subTest(point):
                self.prepare([ANA, {**ANA, "passenger_age": 200}])
                self.crash(point)
                self.expect_recovery("failed", "invalid_request", payment=(2 * PRICE, 2 * PRICE))

    def test_declined_payment_releases_the_seat(self):
        self.prepare(token="declined")
        self.crash("after save 2")
        self.expect_recovery("failed", "payment_declined")

    def test_full_flight_is_not_charged(self):
        self.prepare()
        self.book_competitor()
        self.assertEqual(self.run_checkout("buy", self.order)[0], 1)
        self.expect_recovery("failed", "flight_full", taken=1)

    def test_hold_keeps_seat_and_fare(self):
        self.prepare()
        self.crash(HELD)
        self.schedule(2 * FARE)
        self.assertEqual(self.book_competitor(), "rejected")
        self.expect_recovery("booked", payment=(PRICE, 0), taken=1)

    def test_refusal_is_refunded(self):
        self.prepare()
        self.crash(PAID)
        self.operator.ask("booking.request", {**ANA, "destination": "Cali", "request_id": f"{self.key()}.1"})
        self.expect_recovery("failed", "request_id_reused", payment=(PRICE, PRICE))

    def test_timeout_is_not_refunded(self):
        self.prepare()
        self.crash("before save 3")
        with patch.object(shop.Shop, "ask", side_effect=TimeoutError):
            self.assertEqual(self.run_checkout("recover")[0], 2)
        self.wait_for_locks()
        self.expect_recovery("booked", payment=(PRICE, 0), taken=1)

    def test_recovery_skips_a_running_checkout(self):
        self.prepare()
        self.crash(HELD)
        self.sql("SELECT pg_advisory_lock(hashtextextended(id, 0)) FROM checkouts")
        self.addCleanup(self.sql, "SELECT pg_advisory_unlock_all()")
        self.assertIn("another process", self.run_checkout("recover")[1])
        self.assertFalse(self.bank.has_charged(self.key()))

    def test_expired_hold_is_not_charged(self):
        self.expire(is_paid=False)
        self.expect_recovery("failed", "hold_expired")

    def test_hold_that_is_about_to_expire_is_not_charged(self):
        self.prepare()
        self.crash(HELD)
        self.sql("""UPDATE checkouts SET sale = sale
            || jsonb_build_object('expires_at', date_trunc('second', now() + interval '5 minutes')) RETURNING id""")
        self.expect_recovery("failed", "hold_expired")

    def test_expired_hold_is_booked_if_paid(self):
        self.expire(is_paid=True)
        self.expect_recovery("booked", payment=(PRICE, 0), taken=1)

    def test_expired_hold_is_refunded_if_the_seat_is_sold(self):
        self.expire(is_paid=True)
        self.assertEqual(self.book_competitor(), "confirmed")
        self.expect_recovery("failed", "flight_full", payment=(PRICE, PRICE), taken=1)

    def test_expired_hold_is_refunded_if_the_fare_has_changed(self):
        self.expire(is_paid=True)
        self.schedule(2 * FARE)
        self.expect_recovery("failed", "price_changed", payment=(PRICE, PRICE))

    def key(self):
        return self.sql("SELECT id FROM checkouts")[0][0]

    def expire(self, is_paid):
        """The shop is down until the hold has expired. The payment may complete in the meantime."""
        self.prepare()
        self.crash(HELD, seconds=1)
        if is_paid:
            self.bank.charge(self.key(), "accepted", PRICE)
        wait_until(lambda: self.seats("seats_held") == 0)


if __name__ == "__main__":
    unittest.main()
