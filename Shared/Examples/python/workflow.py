"""Runs the steps of an order so that the program can be killed at any point. Used by checkout.py and manage.py."""

import os
import sys
from datetime import datetime
from typing import Any, Callable
from zoneinfo import ZoneInfo

import psycopg2
from pika.exceptions import AMQPError
from psycopg2.extras import Json

from bank import Bank
from shop import Shop

Object = dict[str, Any]
Step = Callable[[str, Object], str]
TABLE = """CREATE TABLE IF NOT EXISTS {} (
    id text PRIMARY KEY, cart jsonb NOT NULL, state text NOT NULL DEFAULT 'new', sale jsonb NOT NULL)"""


def installation_currency(shop: Shop) -> str:
    """Flights and holds don't name their currency."""
    reply = shop.ask("query.destinations", {"after": ""})
    if "code" in reply:
        raise ConnectionError(f"query.destinations: {reply['code']}")
    return str(reply["currency"])


def money(amount: int, currency: str) -> str:
    return f"{amount // 100}.{amount % 100:02} {currency}"


def departure(flight: Object) -> str:
    """The departure of a flight or a booking in the origin's local time, or in UTC if the origin has no time zone."""
    if "origin_time_zone" not in flight:
        return str(flight.get("departs_at", "-"))
    time = datetime.fromisoformat(flight["departs_at"].replace("Z", "+00:00"))
    return time.astimezone(ZoneInfo(flight["origin_time_zone"])).isoformat(timespec="minutes")


class Workflow:
    """Each step is idempotent and returns the next state. After a crash, the step of the stored state runs again.

    An order's `cart` is what the customer has asked for, and its `sale` is what the steps have stored so far.
    """

    table: str
    steps: dict[str, Step]
    prefix = ""  # keeps the ids of different kinds of orders apart

    def __init__(self) -> None:
        self.shop, self.bank = Shop(), Bank()
        database = psycopg2.connect(os.environ["SHOP_DATABASE"])
        database.autocommit = True
        self.rows = database.cursor()
        self.rows.execute(TABLE.format(self.table))

    def new_sale(self, key: str, cart: Object) -> Object:
        return {**cart, "charged": 0, "refund": 0, "reason": ""}

    def start(self, order: str, cart: Object) -> int:
        """Stores and runs a new order, or continues the order with this id."""
        key = f"{self.shop.name}.{self.prefix}{order}"  # request ids must be unique across all publishers
        self.rows.execute(f"INSERT INTO {self.table} (id, cart, sale) VALUES (%s, %s, %s) ON CONFLICT DO NOTHING",
                          (key, Json(cart), Json(self.new_sale(key, cart))))
        self.rows.execute(f"SELECT cart FROM {self.table} WHERE id = %s", (key,))
        if self.rows.fetchone()[0] != cart:
            print(f"refused {key}: this order already has a different cart")
            return 1
        return self.finish(key)

    def recover(self) -> int:
        self.rows.execute(f"SELECT id FROM {self.table} WHERE state = ANY(%s)", (list(self.steps),))
        for (key,) in self.rows.fetchall():
            self.finish(key)
        return 0

    def finish(self, key: str) -> int:
        """Runs the remaining steps, under a lock that PostgreSQL releases if this process dies."""
        self.rows.execute("SELECT pg_try_advisory_lock(hashtextextended(%s, 0))", (key,))
        if not self.rows.fetchone()[0]:
            print(f"unfinished {key}: another process is working on this order")
            return 2
        self.rows.execute(f"SELECT state, sale FROM {self.table} WHERE id = %s", (key,))
        state, sale = self.rows.fetchone()
        while state in self.steps:
            state = self.steps[state](key, sale)
            self.save(key, state, sale)
        self.rows.execute("SELECT pg_advisory_unlock_all()")
        reason = f" ({sale['reason']})" if sale["reason"] else ""
        currency = installation_currency(self.shop)
        charged, refunded = money(sale["charged"], currency), money(sale["refund"], currency)
        print(f"{state} {key}{reason}: charged {charged}, refunded {refunded}")
        return 1 if state == "failed" else 0

    def save(self, key: str, state: str, sale: Object) -> None:
        self.rows.execute(f"UPDATE {self.table} SET state = %s, sale = %s WHERE id = %s", (state, Json(sale), key))


def run(command: Callable[[list[str]], int], arguments: list[str]) -> int:
    """Returns the command's exit status, or 2 if a server is unavailable."""
    try:
        return command(arguments)
    except (AMQPError, OSError, psycopg2.OperationalError) as error:
        # Never refund after a timeout or a lost connection: the message can still take effect.
        print(f"unfinished: {error!r}", file=sys.stderr)
        return 2
