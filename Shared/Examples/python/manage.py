#!/usr/bin/env python3
"""The shop's "manage my booking": show a trip, change the date of a leg, or cancel a leg. It can be killed at any point.

    python3 manage.py show NUMBER EMAIL
    python3 manage.py change ORDER NUMBER EMAIL FLIGHT NEW_FLIGHT PAYMENT_TOKEN
    python3 manage.py cancel ORDER NUMBER EMAIL FLIGHT
    python3 manage.py recover

NUMBER and EMAIL belong to any booking of the trip. ORDER is a new id for each change or cancellation.
It needs checkout.py and its files, and has the same environment. docs/integrating/trips.md describes the steps.
Exit status: 0 done, 1 not found or failed, 2 unfinished: run `recover`.
"""

import sys

from checkout import Checkout, messages, settle
from shop import Shop
from workflow import Object, Workflow, departure, money, run

# The passenger, and the options from which the checkout computes the new price.
COPIED = ("passenger_name", "passenger_age", "email", "has_pet", "has_promotion")


def trip(shop: Shop, number: int) -> list[Object]:
    """All bookings of the trip that has this booking number; empty if the shop has no such trip."""
    query: Object = {"booking_number": number}
    bookings: list[Object] = []
    while True:
        page = shop.ask("query.trip", query)
        if page.get("code") in ("not_found", "invalid_request"):
            return []
        if "code" in page:
            raise ConnectionError(f"query.trip: {page['code']}")
        bookings += page["bookings"]
        if "next" not in page:
            return bookings
        query["after"] = page["next"]


def customers_trip(shop: Shop, number: int, email: str) -> list[Object]:
    """Booking numbers are easy to guess, so a wrong address gets the same empty result as an unknown number."""
    bookings = trip(shop, number)
    addresses = [booking["email"].lower() for booking in bookings
                 if booking["booking_number"] == number and "email" in booking]
    return bookings if email.strip().lower() in addresses else []


def find_leg(shop: Shop, sale: Object) -> list[Object]:
    """All confirmed bookings of the trip on one flight, so that a family stays together."""
    return [booking for booking in customers_trip(shop, sale["number"], sale["email"])
            if booking["status"] == "confirmed" and booking.get("flight_id") == sale["flight_id"]]


def show(shop: Shop, number: int, email: str) -> int:
    bookings = customers_trip(shop, number, email)
    for booking in bookings:
        if booking["status"] in ("confirmed", "cancelled") and booking.get("reason") != "exchanged":
            print(booking["booking_number"], booking["status"], booking.get("flight_id", "-"), departure(booking),
                  money(booking["total_price"], booking["currency"]), booking.get("passenger_name", "-"))
    if not bookings:
        print("not_found")
    return 0 if bookings else 1


class DateChange(Checkout):
    """A checkout in which the old seats pay for the new seats. The customer pays or receives the difference."""

    table, prefix = "date_changes", "change."

    def __init__(self) -> None:
        super().__init__()
        self.steps |= {"new": self.plan, "planned": self.hold}

    def new_sale(self, key: str, cart: Object) -> Object:
        return Workflow.new_sale(self, key, cart)

    def plan(self, key: str, sale: Object) -> str:
        leg = find_leg(self.shop, sale)
        sale["reason"] = self.obstacle(leg[0], sale["new_flight_id"]) if leg else "not_found"
        if sale["reason"]:
            return "failed"
        seats = [{**{field: booking[field] for field in COPIED if field in booking},
                  "flight_id": sale["new_flight_id"], "replaces": booking["request_id"]} for booking in leg]
        sale.update(messages(key, seats), credit=sum(booking["total_price"] for booking in leg))
        return "planned"

    def obstacle(self, booking: Object, flight_id: str) -> str:
        """Why the booking can't move to the flight; empty if it can. An exchange alone would accept any route."""
        old, new = (self.shop.ask("query.flight", {"flight_id": name}) for name in (booking["flight_id"], flight_id))
        if "code" in new:
            return "unknown_flight"
        if new["flight_id"] == old["flight_id"]:
            return "same_flight"
        if old["status"] == "departed":
            return "flight_departed"
        return next((f"wrong_{end}" for end in ("destination", "origin") if old.get(end) != new.get(end)), "")

    def book(self, key: str, sale: Object) -> str:
        reply = self.shop.ask("trip.exchange", {"requests": sale["requests"], "wait_for_request": False})
        # Credit only the bookings that this exchange has replaced. Another order may have cancelled or replaced them.
        new_ids = {request["request_id"] for request in sale["requests"]}
        credit = sum(booking["total_price"] for booking in trip(self.shop, sale["number"])
                     if booking.get("replaced_by") in new_ids)
        state = settle(sale, reply, credit)
        if "broken_trips" in reply:
            sale["reason"] = "warning: the flights are out of order"
        return state


class Cancellation(Workflow):
    """Cancels first and refunds afterwards, so that the customer never has both the seat and the money."""

    table, prefix = "cancellations", "cancel."

    def __init__(self) -> None:
        super().__init__()
        self.steps = {"new": self.plan, "planned": self.cancel, "refunding": self.refund}

    def plan(self, key: str, sale: Object) -> str:
        sale["request_ids"] = [booking["request_id"] for booking in find_leg(self.shop, sale)]
        if not sale["request_ids"]:
            sale["reason"] = "not_found"
            return "failed"
        return "planned"

    def cancel(self, key: str, sale: Object) -> str:
        reply = self.shop.ask("trip.cancel", {"request_ids": sale["request_ids"], "wait_for_request": False})
        # Refund what is cancelled now, whatever the reply says. An exchanged booking has paid for the new seat.
        sale["refunds"] = {
            booking["request_id"]: booking["total_price"] for booking in trip(self.shop, sale["number"])
            if booking["request_id"] in sale["request_ids"]
            and booking["status"] == "cancelled" and booking.get("reason") != "exchanged"}
        if len(sale["refunds"]) < len(sale["request_ids"]):
            sale["reason"] = reply.get("code", "exchanged")
        return "refunding" if sale["refunds"] else "failed"

    def refund(self, key: str, sale: Object) -> str:
        # The key is the booking's, not the order's, so two orders that cancel the same booking refund it once.
        for request_id, amount in sale["refunds"].items():
            self.bank.refund(f"booking:{request_id}", amount)
        sale["refund"] = sum(sale["refunds"].values())
        return "cancelled"


def main(arguments: list[str]) -> int:
    match arguments:
        case ["show", number, email] if number.isdecimal():
            return show(Shop(), int(number), email)
        case ["change", order, number, email, flight_id, new_flight_id, token] if number.isdecimal():
            return DateChange().start(order, {"number": int(number), "email": email, "flight_id": flight_id,
                                              "new_flight_id": new_flight_id, "payment_token": token})
        case ["cancel", order, number, email, flight_id] if number.isdecimal():
            return Cancellation().start(order, {"number": int(number), "email": email, "flight_id": flight_id})
        case ["recover"]:
            DateChange().recover()
            return Cancellation().recover()
    print(__doc__, file=sys.stderr)
    return 64


if __name__ == "__main__":
    sys.exit(run(main, sys.argv[1:]))
