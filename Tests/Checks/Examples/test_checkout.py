"""Tests the example checkout under a publisher's login, and kills it at each step."""

import re
from unittest.mock import patch

import pytest

from harness import eventually

from .checkout_stage import ANA, FARE, PET_TAX, TAX, Stage, shop

PRICE = FARE + TAX
HELD, PAID = "after save 1", "after save 2"


@pytest.fixture
def stage(shop_urls):
    with Stage(*shop_urls) as stage:
        yield stage


def test_search_shows_local_time(stage):
    stage.prepare()
    origin = {"destination": stage.order, "base_fare": 1, "tax": 0, "pet_tax": 0, "time_zone": "Asia/Tokyo"}
    assert stage.operator.ask("destination.set", origin)["ok"]
    assert " 2099-03-16T00:00+09:00 " in stage.run_checkout("search", stage.order, "Cali", "2099-03-16", "1")[1]


def test_search_and_buy(stage):
    stage.prepare()
    search = ["search", stage.order, "Cali", "2099-03-15"]
    assert re.search(rf"^{stage.order}-0 2099-03-15T15:\S+ 108000.05 COP 1 free\n$", stage.run_checkout(*search, "1")[1])
    assert stage.run_checkout(*search, "2") == (0, "")
    assert "refused: invalid_request" in stage.run_checkout(*search[:3], "tomorrow", "1")[1]
    status, printed = stage.run_checkout("buy", stage.order)
    assert status == 0, printed
    assert re.search("^booked .*: charged 108000.05 COP, refunded 0.00 COP", printed)
    assert stage.run_checkout("buy", stage.order) == (0, printed)
    stage.cart["passengers"] = [ANA, ANA]
    assert "different cart" in stage.run_checkout("buy", stage.order)[1]
    stage.assert_recovery("booked", payment=(PRICE, 0), taken=1)


@pytest.mark.parametrize("point", [
    "before publish 1", "after publish 1", "before save 1", HELD, "after charge 1", PAID,
    "after publish 2", "before save 3", "after save 3"])
def test_crash_at_each_step_of_a_sale(stage, point):
    stage.prepare([{**ANA, "has_pet": True}, {**ANA, "passenger_name": "Luis", "has_promotion": True}], flights=2)
    stage.crash(point)
    stage.assert_recovery("booked", payment=(2 * (2 * PRICE + PET_TAX - 1000001), 0), taken=4)


@pytest.mark.parametrize("point", [
    "before save 3", "after save 3", "after refund 1", "after save 4", "after publish 3", "before save 5"])
def test_crash_at_each_step_of_a_refund(stage, point):
    stage.prepare([ANA, {**ANA, "passenger_age": 200}])
    stage.crash(point)
    stage.assert_recovery("failed", "invalid_request", payment=(2 * PRICE, 2 * PRICE))


def test_declined_payment_releases_the_seat(stage):
    stage.prepare(token="declined")
    stage.crash("after save 2")
    stage.assert_recovery("failed", "payment_declined")


def test_full_flight_is_not_charged(stage):
    stage.prepare()
    stage.book_competitor()
    assert stage.run_checkout("buy", stage.order)[0] == 1
    stage.assert_recovery("failed", "flight_full", taken=1)


def test_hold_keeps_seat_and_fare(stage):
    stage.prepare()
    stage.crash(HELD)
    stage.schedule(2 * FARE)
    assert stage.book_competitor() == "rejected"
    stage.assert_recovery("booked", payment=(PRICE, 0), taken=1)


def test_refusal_is_refunded(stage):
    stage.prepare()
    stage.crash(PAID)
    stage.operator.ask("booking.request", {**ANA, "destination": "Santa Marta", "request_id": f"{stage.key()}.1"})
    stage.assert_recovery("failed", "request_id_reused", payment=(PRICE, PRICE))


def test_timeout_is_not_refunded(stage):
    stage.prepare()
    stage.crash("before save 3")
    with patch.object(shop.Shop, "ask", side_effect=TimeoutError):
        assert stage.run_checkout("recover")[0] == 2
    stage.wait_for_locks()
    stage.assert_recovery("booked", payment=(PRICE, 0), taken=1)


def test_recovery_skips_a_running_checkout(stage):
    stage.prepare()
    stage.crash(HELD)
    stage.sql("SELECT pg_advisory_lock(hashtextextended(id, 0)) FROM checkouts")
    assert "another process" in stage.run_checkout("recover")[1]
    assert not stage.bank.has_charged(stage.key())


def test_expired_hold_is_not_charged(stage):
    expire(stage, is_paid=False)
    stage.assert_recovery("failed", "hold_expired")


def test_hold_that_is_about_to_expire_is_not_charged(stage):
    stage.prepare()
    stage.crash(HELD)
    stage.sql("""UPDATE checkouts SET sale = sale
        || jsonb_build_object('expires_at', date_trunc('second', now() + interval '5 minutes')) RETURNING id""")
    stage.assert_recovery("failed", "hold_expired")


def test_expired_hold_is_booked_if_paid(stage):
    expire(stage, is_paid=True)
    stage.assert_recovery("booked", payment=(PRICE, 0), taken=1)


def test_expired_hold_is_refunded_if_the_seat_is_sold(stage):
    expire(stage, is_paid=True)
    assert stage.book_competitor() == "confirmed"
    stage.assert_recovery("failed", "flight_full", payment=(PRICE, PRICE), taken=1)


def test_expired_hold_is_refunded_if_the_fare_has_changed(stage):
    expire(stage, is_paid=True)
    stage.schedule(2 * FARE)
    stage.assert_recovery("failed", "price_changed", payment=(PRICE, PRICE))


def expire(stage, is_paid):
    """The shop is down until the hold has expired. The payment may complete in the meantime."""
    stage.prepare()
    stage.crash(HELD, seconds=1)
    if is_paid:
        stage.bank.charge(stage.key(), "accepted", PRICE)
    eventually(lambda: stage.seats("seats_held") == 0)
