#!/usr/bin/env python3
"""The shop's checkout: search, hold the seats, take the payment, and book. It can be killed at any point.

    python3 checkout.py search ORIGIN DESTINATION DATE SEATS
    python3 checkout.py buy ORDER < cart.json
    python3 checkout.py recover

It needs shop.py and bank.py in the same folder. docs/integrating/checkout.md describes the steps and the cart.
Environment: AMQP_URL and SHOP_DATABASE as for shop.py, and HOLD_SECONDS, the duration of the hold (900).
Exit status: 0 done, 1 not booked, 2 unfinished: run `recover`.
"""

import json
import os
import sys
from datetime import datetime, timedelta, timezone
from typing import Any

import psycopg2
from pika.exceptions import AMQPError
from psycopg2.extras import Json

from bank import Bank
from shop import Shop

Object = dict[str, Any]
TABLE = """CREATE TABLE IF NOT EXISTS checkouts (
    id text PRIMARY KEY, cart jsonb NOT NULL, state text NOT NULL DEFAULT 'new', sale jsonb NOT NULL)"""


def search(shop: Shop, origin: str, destination: str, date: str, seats: int) -> int:
    """Prints the flights that are on sale and have enough free seats."""
    query = {"origin": origin, "destination": destination, "from": date, "to": date, "seats": seats}
    while True:
        page = shop.ask("query.flights", query)
        if "code" in page:
            print("refused:", page["code"], page.get("detail"))
            return 1
        for flight in page["flights"]:
            print(flight["flight_id"], flight["departs_at"], pesos(flight["total_price"]), flight["seats_free"], "free")
        if "next" not in page:
            return 0
        query["after"] = page["next"]


def new_sale(key: str, cart: Object) -> Object:
    """Builds the messages once, so that every retry has the same ids and contents."""
    seats = [{**passenger, **flight} for flight in cart["flights"] for passenger in cart["passengers"]]
    flights = [{"flight_id": flight["flight_id"], "seats": len(cart["passengers"])} for flight in cart["flights"]]
    return {
        "hold": {"hold_id": key, "flights": flights, "seconds": int(os.environ.get("HOLD_SECONDS") or 900)},
        "requests": [{**seat, "request_id": f"{key}.{number}", "hold_id": key} for number, seat in enumerate(seats, 1)],
        "payment_token": cart["payment_token"], "charged": 0, "refund": 0, "reason": ""}


def price(request: Object, fare: Object) -> int:
    discount = fare["promotion_discount"] if request.get("has_promotion") else 0
    return int(fare["base_fare"] - discount + fare["tax"] + (fare["pet_tax"] if request.get("has_pet") else 0))


def pesos(amount: int) -> str:
    return f"{amount // 100}.{amount % 100:02} COP"


class Checkout:
    """Each step is idempotent and returns the next state. After a crash, the step of the stored state runs again."""

    def __init__(self) -> None:
        self.shop, self.bank = Shop(), Bank()
        database = psycopg2.connect(os.environ["SHOP_DATABASE"])
        database.autocommit = True
        self.rows = database.cursor()
        self.rows.execute(TABLE)
        self.steps = {"new": self.hold, "held": self.pay, "paid": self.book,
                      "refunding": self.refund, "releasing": self.release}

    def hold(self, key: str, sale: Object) -> str:
        reply = self.shop.ask(f"seats.hold.{self.shop.name}", sale["hold"])
        if not reply["ok"]:
            sale["reason"] = reply["code"]
            return "failed"
        fares = {fare["flight_id"]: fare for fare in reply["flights"]}
        for request in sale["requests"]:
            request["expected_total"] = price(request, fares[request["flight_id"]])
        sale["expires_at"] = reply["expires_at"]
        return "held"

    def pay(self, key: str, sale: Object) -> str:
        total = sum(request["expected_total"] for request in sale["requests"])
        # Ask the bank first: the customer may have paid before a crash, even if the hold has expired since.
        if not self.bank.has_charged(key):
            # Keep the last fifth of the hold in reserve, because a hold can expire while its requests are queued.
            margin = timedelta(seconds=sale["hold"]["seconds"] / 5)
            deadline = datetime.fromisoformat(sale["expires_at"].replace("Z", "+00:00")) - margin
            is_expired = deadline <= datetime.now(timezone.utc)
            if is_expired or not self.bank.charge(key, sale["payment_token"], total):
                sale["reason"] = "hold_expired" if is_expired else "payment_declined"
                return "releasing"
        sale["charged"] = total
        return "paid"

    def book(self, key: str, sale: Object) -> str:
        """Also runs after the hold has expired: the seats may still be free, and expected_total protects the price."""
        requests = sale["requests"]
        if len(requests) == 1:
            reply = self.shop.ask("booking.request", requests[0])
        else:
            reply = self.shop.ask("booking.group", {"group_id": key, "requests": requests})
        if "code" in reply:
            sale["reason"], sale["refund"] = reply["code"], sale["charged"]
            return "refunding"
        rejected = {booking["request_id"]: booking["reason"]
                    for booking in reply.get("bookings", [reply]) if booking["status"] == "rejected"}
        sale["reason"] = " ".join(sorted(set(rejected.values()) - {"group"}))
        sale["refund"] = sum(request["expected_total"] for request in requests if request["request_id"] in rejected)
        return "refunding" if rejected else "booked"

    def refund(self, key: str, sale: Object) -> str:
        self.bank.refund(key, sale["refund"])
        # If one flight is cancelled while the group is pending, the other flights stay booked.
        return "booked" if sale["refund"] < sale["charged"] else "releasing"

    def release(self, key: str, sale: Object) -> str:
        self.shop.ask(f"seats.release.{self.shop.name}", {"hold_id": key})
        return "failed"

    def save(self, key: str, state: str, sale: Object) -> None:
        self.rows.execute("UPDATE checkouts SET state = %s, sale = %s WHERE id = %s", (state, Json(sale), key))

    def finish(self, key: str) -> int:
        """Runs the remaining steps, under a lock that PostgreSQL releases if this process dies."""
        self.rows.execute("SELECT pg_try_advisory_lock(hashtextextended(%s, 0))", (key,))
        if not self.rows.fetchone()[0]:
            print(f"unfinished {key}: another process is working on this checkout")
            return 2
        self.rows.execute("SELECT state, sale FROM checkouts WHERE id = %s", (key,))
        state, sale = self.rows.fetchone()
        while state in self.steps:
            state = self.steps[state](key, sale)
            self.save(key, state, sale)
        self.rows.execute("SELECT pg_advisory_unlock_all()")
        reason = f" ({sale['reason']})" if sale["reason"] else ""
        print(f"{state} {key}{reason}: charged {pesos(sale['charged'])}, refunded {pesos(sale['refund'])}")
        return 0 if state == "booked" else 1

    def buy(self, order: str, cart: Object) -> int:
        key = f"{self.shop.name}.{order}"  # request ids must be unique across all publishers
        self.rows.execute("INSERT INTO checkouts (id, cart, sale) VALUES (%s, %s, %s) ON CONFLICT DO NOTHING",
                          (key, Json(cart), Json(new_sale(key, cart))))
        self.rows.execute("SELECT cart FROM checkouts WHERE id = %s", (key,))
        if self.rows.fetchone()[0] != cart:
            print(f"refused {key}: this order already has a different cart")
            return 1
        return self.finish(key)

    def recover(self) -> int:
        self.rows.execute("SELECT id FROM checkouts WHERE state = ANY(%s)", (list(self.steps),))
        for (key,) in self.rows.fetchall():
            self.finish(key)
        return 0


def main(arguments: list[str]) -> int:
    try:
        match arguments:
            case ["search", origin, destination, date, seats] if seats.isdecimal():
                return search(Shop(), origin, destination, date, int(seats))
            case ["buy", order]:
                return Checkout().buy(order, json.load(sys.stdin))
            case ["recover"]:
                return Checkout().recover()
    except (AMQPError, OSError, psycopg2.OperationalError) as error:
        # Never refund after a timeout or a lost connection: the booking can still be confirmed.
        print(f"unfinished: {error!r}", file=sys.stderr)
        return 2
    print(__doc__, file=sys.stderr)
    return 64


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
