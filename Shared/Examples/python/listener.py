"""A durable listener: keeps the current state of each of the publisher's bookings in the table `orders`."""

import json
import os
from typing import Any

import psycopg2

from shop import Shop

# `request` is used only by bulk.py. `booking` is the refusal or the latest event, and `change` is that event's number.
TABLE = """CREATE TABLE IF NOT EXISTS orders (request_id text PRIMARY KEY, request text NOT NULL,
    state text NOT NULL DEFAULT 'new', total_price bigint, booking text, change bigint NOT NULL DEFAULT 0)"""
# Events come in any order. A cancellation is final; otherwise the highest `change` is the latest.
STORE = """INSERT INTO orders (request_id, request, state, total_price, booking, change)
    VALUES (%(id)s, '', %(status)s, %(price)s, %(body)s, %(change)s)
    ON CONFLICT (request_id) DO UPDATE
    SET state = %(status)s, total_price = %(price)s, booking = %(body)s, change = %(change)s
    WHERE orders.state <> 'cancelled' AND (%(status)s = 'cancelled' OR orders.change <= %(change)s)"""
REFUSE = "UPDATE orders SET state = 'refused', booking = %s WHERE request_id = %s AND state IN ('new', 'sent')"
# The events that this program knows, each with its status.
EVENTS = [("booking.confirmed", "confirmed"), ("booking.changed", "confirmed"), ("booking.rejected", "rejected"),
          ("booking.cancelled", "cancelled")]


def open_orders() -> Any:
    database = psycopg2.connect(os.environ["SHOP_DATABASE"])
    with database, database.cursor() as rows:
        rows.execute(TABLE)
    return database


def store(body: bytes, correlation_id: str, database: Any) -> str:
    """Stores an event or a refusal, and returns a log line. Other messages are skipped, so the listener continues."""
    try:
        text = body.decode()
        event = json.loads(text)
        if event.get("ok") is False:
            with database, database.cursor() as rows:
                rows.execute(REFUSE, (text, correlation_id))
            return f"refused {correlation_id} {event.get('code')}"
        is_known = (event["event"], event["status"]) in EVENTS
        values = {"id": str(event["request_id"]), "status": event["status"], "body": text,
                  "price": int(event.get("total_price", 0)) or None, "change": int(event.get("change", 0))}
    except (ValueError, KeyError, TypeError, AttributeError):
        is_known = False
    if not is_known:
        return "skipped an unknown message"
    with database, database.cursor() as rows:
        rows.execute(STORE, values)
    return f"{event['event'].split('.')[1]} {values['id']} {event.get('reason', '')}"


def listen(shop: Shop, database: Any) -> int:
    """Stores each event before acknowledging it, so a crash loses nothing. Storing a duplicate has no effect."""
    shop.channel.basic_qos(prefetch_count=100)
    for method, properties, body in shop.channel.consume(shop.outcomes):
        line = store(body, properties.correlation_id or "", database)
        shop.channel.basic_ack(method.delivery_tag)
        print(line, flush=True)
    raise ConnectionError("the broker has cancelled the consumer")
