"""Tests "manage my booking" under a publisher's login, and kills it at each step."""

import itertools
import re
import signal
from unittest.mock import patch

import pytest

from harness import eventually

from .checkout_stage import ANA, FARE, manage, shop
from .manage_stage import DIFFERENCE, EMAIL, FAMILY, LEG, STEP, TripStage

PLANNED, HELD, PAID = "after save 1", "after save 2", "after save 3"


@pytest.fixture
def stage(shop_urls):
    with TripStage(*shop_urls) as stage:
        yield stage


def test_show(stage):
    stage.buy()
    status, printed = stage.manage("show", stage.number, f" {EMAIL.upper()}")
    assert status == 0, printed
    assert [line.split()[1:3] for line in printed.splitlines()] == [
        ["confirmed", flight] for flight in (stage.out, stage.out, stage.back, stage.back)]
    assert stage.manage(*stage.change())[0] == 0
    assert [line.split()[2] for line in stage.manage("show", stage.number, EMAIL)[1].splitlines()] == [
        stage.back, stage.back, stage.new, stage.new]
    moved = [booking for booking in manage.trip(stage.publisher, int(stage.number)) if "replaces" in booking]
    assert [{field: new[field] for field in old} for old, new in zip(FAMILY, moved)] == FAMILY


def test_a_stranger_sees_and_changes_nothing(stage):
    stage.buy()
    foreign = stage.operator.ask("booking.request", {**ANA, "destination": "Santa Marta", "request_id": stage.order})
    for number, email in [(stage.number, "other@example.com"), (stage.number, ""), ("0", EMAIL),
                          (str(foreign["booking_number"]), EMAIL)]:
        assert stage.manage("show", number, email) == (1, "not_found\n")
    assert stage.manage("change", stage.order, stage.number, "x@example.com", stage.out, stage.new, "accepted")[0] == 1
    assert stage.manage("cancel", stage.order, stage.number, "x@example.com", stage.out)[0] == 1
    stage.assert_settled([("failed", "not_found")] * 2, [stage.out, stage.back])


@pytest.mark.parametrize("effect", ["after publish", "after {payment}", "before save", "after save"])
@pytest.mark.parametrize("command, step, charged, refunded", [
    ("change", STEP, DIFFERENCE, 0), ("change", -STEP, 0, DIFFERENCE), ("cancel", STEP, 0, LEG)], ids=["dearer", "cheaper", "cancel"])
def test_crash_at_each_step(stage, command, step, charged, refunded, effect):
    """Kills the command at each call that has this effect, each time for a new trip."""
    for call in itertools.count(1):
        point = f"{effect.format(payment='charge' if charged else 'refund')} {call}"
        print(point)
        stage.buy(step)
        status, printed = stage.manage(*getattr(stage, command)(), point=point)
        if status != -signal.SIGKILL:
            break
        stage.wait_for_locks()
        state, flights = ("booked", [stage.new, stage.back]) if command == "change" else ("cancelled", [stage.back])
        stage.assert_settled([(state, "")], flights, charged, refunded)
    assert status == 0 and call > 1, printed


@pytest.mark.parametrize("point", [
    "after publish 1", "before save 1", "after save 1", "after refund 1", "after save 2", "before save 3"])
def test_crash_at_each_step_of_a_rejected_exchange(stage, point):
    stage.buy()
    stage.kill(PAID, *stage.change())
    assert stage.operator.ask("flight.cancel", {"flight_id": stage.new})["ok"]
    stage.kill(point, "recover")
    stage.assert_settled([("failed", "flight_cancelled")], [stage.out, stage.back], DIFFERENCE, DIFFERENCE)


def test_same_price_needs_no_payment(stage):
    stage.buy(step=0)
    assert stage.manage(*stage.change(token="declined"))[0] == 0
    stage.assert_settled([("booked", "")], [stage.new, stage.back])


def test_repeated_order_has_no_further_effect(stage):
    stage.buy()
    for command in [stage.change(), stage.cancel(flight=stage.back)]:
        assert stage.manage(*command) == stage.manage(*command)
    assert "different cart" in stage.manage(*stage.cancel(flight=stage.new))[1]
    stage.assert_settled([("booked", ""), ("cancelled", "")], [stage.new], DIFFERENCE, LEG)


def test_declined_payment_keeps_the_old_seats(stage):
    stage.buy()
    assert stage.manage(*stage.change(token="declined"))[0] == 1
    stage.assert_settled([("failed", "payment_declined")], [stage.out, stage.back])


@pytest.mark.parametrize("reason, fields", [
    ("flight_full", {"seats": 1}), ("wrong_origin", {"origin": "Elsewhere"}),
    ("wrong_destination", {"destination": "Leticia"})])
def test_unsuitable_flight_is_not_charged(stage, reason, fields):
    stage.buy(**fields)
    assert stage.manage(*stage.change())[0] == 1
    stage.assert_settled([("failed", reason)], [stage.out, stage.back])


def test_unknown_or_same_flight_is_refused(stage):
    stage.buy()
    assert "(unknown_flight)" in stage.manage(*stage.change("b", to="nowhere"))[1]
    assert "(same_flight)" in stage.manage(*stage.change("c", to=stage.out))[1]


def test_flights_out_of_order_get_a_warning(stage):
    stage.buy(departs_at="2099-04-01T15:00:00Z")
    assert re.search("^booked .*out of order", stage.manage(*stage.change())[1])


def test_flown_leg_is_neither_changed_nor_refunded(stage):
    stage.buy()
    stage.reschedule(stage.out, departs_at="2020-01-01T00:00:00Z", force=True)
    assert [stage.manage(*command)[0] for command in (stage.change(), stage.cancel())] == [1, 1]
    stage.assert_settled([("failed", "flight_departed")] * 2, [stage.out, stage.back])


def test_expired_hold_is_refunded_if_the_fare_has_changed(stage):
    stage.buy()
    stage.kill(HELD, *stage.change(), seconds=1)
    stage.bank.charge(stage.sql("SELECT id FROM date_changes")[0][0], "accepted", DIFFERENCE)
    eventually(lambda: stage.flight(stage.new)["seats_held"] == 0)
    stage.reschedule(stage.new, base_fare=2 * FARE)
    stage.assert_settled([("failed", "price_changed")], [stage.out, stage.back], DIFFERENCE, DIFFERENCE)


def test_timeout_is_not_refunded(stage):
    stage.buy()
    stage.kill("before save 4", *stage.change())
    with patch.object(shop.Shop, "ask", side_effect=TimeoutError):
        assert stage.manage("recover")[0] == 2
    stage.wait_for_locks()
    stage.assert_settled([("booked", "")], [stage.new, stage.back], charged=DIFFERENCE)


def test_two_cancellations_refund_once(stage):
    stage.buy()
    stage.kill(PLANNED, *stage.cancel("a"))
    assert stage.manage(*stage.cancel("b"))[0] == 0
    stage.assert_settled([("cancelled", "")] * 2, [stage.back], refunded=LEG)


def test_two_changes_are_credited_once(stage):
    stage.buy(step=-STEP, seats=4)
    stage.kill(PAID, *stage.change("a"))
    assert stage.manage(*stage.change("b"))[0] == 0
    stage.assert_settled([("failed", "not_confirmed"), ("booked", "")], [stage.new, stage.back], refunded=DIFFERENCE)


def test_cancellation_of_an_exchanged_leg_is_not_refunded(stage):
    stage.buy()
    stage.kill(PLANNED, *stage.cancel())
    assert stage.manage(*stage.change())[0] == 0
    stage.assert_settled([("booked", ""), ("failed", "not_confirmed")], [stage.new, stage.back], charged=DIFFERENCE)


def test_change_of_a_cancelled_leg_is_refunded(stage):
    stage.buy()
    stage.kill(PAID, *stage.change())
    assert stage.manage(*stage.cancel())[0] == 0
    stage.assert_settled([("failed", "not_confirmed"), ("cancelled", "")], [stage.back], DIFFERENCE, DIFFERENCE + LEG)
