#!/usr/bin/env python3
"""The shop's checkout: search, hold the seats, take the payment, and book. It can be killed at any point.

    python3 checkout.py search ORIGIN DESTINATION DATE SEATS
    python3 checkout.py buy ORDER < cart.json
    python3 checkout.py recover
    python3 checkout.py listen

It imports the other files of this folder. docs/integrating/checkout.md describes the steps and the cart.
Environment: AMQP_URL with the login of a publisher, SHOP_DATABASE (a PostgreSQL URL), and HOLD_SECONDS (900).
Exit status: 0 done, 1 not booked, 2 unfinished: run `recover`.
"""

import json
import os
import sys
from collections import Counter
from datetime import datetime, timedelta, timezone

from listener import listen, open_orders
from shop import Shop
from workflow import Object, Workflow, departure, installation_currency, money, run


def search(shop: Shop, origin: str, destination: str, date: str, seats: int) -> int:
    """Prints the flights that are on sale and have enough free seats."""
    query = {"origin": origin, "destination": destination, "from": date, "to": date, "seats": seats}
    currency = installation_currency(shop)
    while True:
        page = shop.ask("query.flights", query)
        if "code" in page:
            print("refused:", page["code"], page.get("detail"))
            return 1
        for flight in page["flights"]:
            total = money(flight["total_price"], currency)
            print(flight["flight_id"], departure(flight), total, flight["seats_free"], "free")
        if "next" not in page:
            return 0
        query["after"] = page["next"]


def messages(key: str, seats: list[Object]) -> Object:
    """Builds the hold and the requests. They are stored, so that every retry has the same ids and contents."""
    counts = Counter(seat["flight_id"] for seat in seats)
    flights = [{"flight_id": flight_id, "seats": count} for flight_id, count in counts.items()]
    return {
        "hold": {"hold_id": key, "flights": flights, "seconds": int(os.environ.get("HOLD_SECONDS") or 900)},
        "requests": [{**seat, "request_id": f"{key}.{number}", "hold_id": key} for number, seat in enumerate(seats, 1)]}


def price(request: Object, fare: Object) -> int:
    """Adds up the amounts of the hold's reply."""
    discount = fare["promotion_discount"] if request.get("has_promotion") else 0
    return int(fare["base_fare"] - discount + fare["tax"] + (fare["pet_tax"] if request.get("has_pet") else 0))


def settle(sale: Object, reply: Object, credit: int = 0) -> str:
    """Computes the refund from the reply to a group or an exchange. `credit` is the price of the replaced bookings."""
    bookings = reply.get("bookings", [])
    # If one flight is cancelled while the bookings are pending, the other flights stay booked.
    sold = {booking["request_id"] for booking in bookings if booking["status"] != "rejected"}
    reasons = {booking["reason"] for booking in bookings if booking["status"] == "rejected"} - {"group"}
    total = sum(request["expected_total"] for request in sale["requests"] if request["request_id"] in sold)
    sale["reason"] = reply.get("code") or " ".join(sorted(reasons))
    sale["refund"], sale["is_sold"] = sale["charged"] + credit - total, bool(sold)
    return "refunding" if sale["refund"] or not sold else "booked"


class Checkout(Workflow):
    table = "checkouts"

    def __init__(self) -> None:
        super().__init__()
        self.steps = {"new": self.hold, "held": self.pay, "paid": self.book,
                      "refunding": self.refund, "releasing": self.release}

    def new_sale(self, key: str, cart: Object) -> Object:
        seats = [{**passenger, **flight} for flight in cart["flights"] for passenger in cart["passengers"]]
        return super().new_sale(key, {"payment_token": cart["payment_token"], **messages(key, seats)})

    def hold(self, key: str, sale: Object) -> str:
        reply = self.shop.ask("seats.hold", sale["hold"])
        if not reply["ok"]:
            sale["reason"] = reply["code"]
            return "failed"
        fares = {fare["flight_id"]: fare for fare in reply["flights"]}
        for request in sale["requests"]:
            fare = fares[request["flight_id"]]
            request.update(destination=fare["destination"], expected_total=price(request, fare))
        sale["expires_at"] = reply["expires_at"]
        return "held"

    def pay(self, key: str, sale: Object) -> str:
        # In a change of date, `credit` is what the customer has paid for the old seats.
        due = max(0, sum(request["expected_total"] for request in sale["requests"]) - sale.get("credit", 0))
        # Ask the bank first: the customer may have paid before a crash, even if the hold has expired since.
        if due and not self.bank.has_charged(key):
            # Keep the last fifth of the hold in reserve, because a hold can expire while its requests are queued.
            margin = timedelta(seconds=sale["hold"]["seconds"] / 5)
            deadline = datetime.fromisoformat(sale["expires_at"].replace("Z", "+00:00")) - margin
            is_expired = deadline <= datetime.now(timezone.utc)
            if is_expired or not self.bank.charge(key, sale["payment_token"], due):
                sale["reason"] = "hold_expired" if is_expired else "payment_declined"
                return "releasing"
        sale["charged"] = due
        return "paid"

    def book(self, key: str, sale: Object) -> str:
        """Also runs after the hold has expired: the seats may still be free, and expected_total protects the price."""
        return settle(sale, self.shop.ask("booking.group", {"group_id": key, "requests": sale["requests"]}))

    def refund(self, key: str, sale: Object) -> str:
        if sale["refund"]:
            self.bank.refund(key, sale["refund"])
        return "booked" if sale["is_sold"] else "releasing"

    def release(self, key: str, sale: Object) -> str:
        self.shop.ask("seats.release", {"hold_id": key})
        return "failed"


def main(arguments: list[str]) -> int:
    match arguments:
        case ["search", origin, destination, date, seats] if seats.isdecimal():
            return search(Shop(), origin, destination, date, int(seats))
        case ["buy", order]:
            return Checkout().start(order, json.load(sys.stdin))
        case ["recover"]:
            return Checkout().recover()
        case ["listen"]:
            return listen(Shop(), open_orders())
    print(__doc__, file=sys.stderr)
    return 64


if __name__ == "__main__":
    sys.exit(run(main, sys.argv[1:]))
