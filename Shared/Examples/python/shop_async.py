#!/usr/bin/env python3
"""The outbox and the listener of shop.py with aio-pika, for programs that use asyncio.

    apt-get install python3-aio-pika python3-psycopg2        # or: pip install aio-pika psycopg2
    python3 shop_async.py publish | listen

The environment is that of shop.py.
"""

import asyncio
import json
import os
import sys
from typing import Any

import aio_pika
import psycopg2
from yarl import URL as Address

URL = os.environ.get("AMQP_URL") or "amqp://guest:guest@127.0.0.1:5672/"
# `booking` is the refusal or the latest event, which has the whole booking; `change` is that event's number.
COLUMNS = """ALTER TABLE orders ADD COLUMN IF NOT EXISTS booking text,
    ADD COLUMN IF NOT EXISTS change bigint NOT NULL DEFAULT 0"""
# Events come in any order. A cancellation is final; otherwise the highest `change` is the latest.
# A booking that another program has made with this login gets a new row.
STORE = """INSERT INTO orders (request_id, request, state, total_price, booking, change)
    VALUES (%(id)s, '', %(status)s, %(price)s, %(body)s, %(change)s)
    ON CONFLICT (request_id) DO UPDATE
    SET state = %(status)s, total_price = %(price)s, booking = %(body)s, change = %(change)s
    WHERE orders.state <> 'cancelled' AND (%(status)s = 'cancelled' OR orders.change <= %(change)s)"""
REFUSE = "UPDATE orders SET state = 'refused', booking = %s WHERE request_id = %s AND state IN ('new', 'sent')"
# The events that this program knows, each with its status.
EVENTS = [("booking.confirmed", "confirmed"), ("booking.changed", "confirmed"), ("booking.rejected", "rejected"),
          ("booking.cancelled", "cancelled")]


async def publish(connection: Any, name: str, database: Any) -> None:
    """Publishes the new orders."""
    # Without on_return_raises a message that no queue takes would count as published.
    channel = await connection.channel(publisher_confirms=True, on_return_raises=True)
    exchange = await channel.get_exchange("bookings", ensure=False)
    with database, database.cursor() as rows:
        rows.execute("SELECT request_id, request FROM orders WHERE state = 'new' FOR UPDATE SKIP LOCKED")
        orders = rows.fetchall()
        # All at once: each waits for its own confirm.
        # A refusal is only a reply, not an event, so replies go to the durable queue that `listen` reads.
        await asyncio.gather(*[
            exchange.publish(
                aio_pika.Message(
                    request.encode(), content_type="application/json", delivery_mode=aio_pika.DeliveryMode.PERSISTENT,
                    message_id=request_id, correlation_id=request_id, reply_to=f"{name}.outcomes", user_id=name),
                "booking.request", mandatory=True)
            for request_id, request in orders])
        rows.executemany(
            "UPDATE orders SET state = 'sent' WHERE request_id = %s AND state = 'new'", [order[:1] for order in orders])
    print(f"published: {len(orders)}")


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


async def listen(connection: Any, name: str, database: Any) -> None:
    """Stores each outcome before it acknowledges it."""
    with database, database.cursor() as rows:
        rows.execute(COLUMNS)
    channel = await connection.channel()
    await channel.set_qos(prefetch_count=100)
    queue = await channel.get_queue(f"{name}.outcomes", ensure=False)
    idle = float(os.environ["IDLE"]) if os.environ.get("IDLE") else None
    try:
        async with queue.iterator(timeout=idle) as messages:
            async for message in messages:
                async with message.process(requeue=True):  # acknowledges at the end, and gives back after an error
                    line = store(message.body, message.correlation_id or "", database)
                print(line, flush=True)
    except asyncio.TimeoutError:
        return


async def main() -> int:
    commands = {"publish": publish, "listen": listen}
    if len(sys.argv) != 2 or sys.argv[1] not in commands:
        print(__doc__, file=sys.stderr)
        return 64
    connection = await aio_pika.connect(URL)
    async with connection:
        await commands[sys.argv[1]](connection, Address(URL).user or "guest", psycopg2.connect(os.environ["SHOP_DATABASE"]))
    return 0


if __name__ == "__main__":
    sys.exit(asyncio.run(main()))
