#!/usr/bin/env python3
"""What a shop needs: orders from an outbox table, a listener that misses nothing, a family, and the nightly check.

    apt-get install python3-pika python3-psycopg2        # or: pip install 'pika<2' psycopg2
    python3 shop.py publish | listen | family | check

checkout.py adds the sale itself: search, hold, payment and booking. manage.py adds "manage my booking".

Environment: AMQP_URL with the login of a publisher's user (helm/publishers makes it), SHOP_DATABASE with the PostgreSQL URL of
your own orders, and IDLE, after how many seconds without an outcome `listen` ends (never).
Exit status: 0 done, 1 rejected, or the check has found a difference.
"""

import json
import os
import sys
import uuid
from typing import Any, Iterator

import pika
import psycopg2

URL = os.environ.get("AMQP_URL") or "amqp://guest:guest@127.0.0.1:5672/"
TABLE = """CREATE TABLE IF NOT EXISTS orders (request_id text PRIMARY KEY, request text NOT NULL,
    state text NOT NULL DEFAULT 'new', total_price bigint)"""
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


class Shop:
    """A connection to the broker. The broker checks `user_id`, which names the publisher of a request."""

    def __init__(self) -> None:
        parameters = pika.URLParameters(URL)
        self.name: str = parameters.credentials.username
        self.connection = pika.BlockingConnection(parameters)
        self.channel = self.connection.channel()
        self.channel.confirm_delivery()  # from now on basic_publish raises on a nack, and on a return
        self.replies: str = self.channel.queue_declare("", exclusive=True).method.queue
        self.outcomes = f"{self.name}.outcomes"

    def publish(self, key: str, body: str, identity: str, reply_to: str) -> None:
        """Returns when the broker has the message."""
        properties = pika.BasicProperties(
            content_type="application/json", delivery_mode=2, message_id=identity, correlation_id=identity,
            reply_to=reply_to, user_id=self.name)
        self.channel.basic_publish("bookings", key, body.encode(), properties, mandatory=True)

    def ask(self, key: str, body: dict[str, Any]) -> dict[str, Any]:
        """Returns the answer. The question is sent again while none comes, which is harmless: answers are best effort."""
        identity = str(uuid.uuid4())
        for _ in range(10):
            self.publish(key, json.dumps(body), identity, self.replies)
            for _, properties, answer in self.channel.consume(self.replies, auto_ack=True, inactivity_timeout=5):
                if answer is None:
                    break
                found = json.loads(answer)
                is_pending = key in ("booking.request", "booking.group", f"trip.exchange.{self.name}") and any(
                    booking.get("status") == "pending" for booking in found.get("bookings", [found]))
                if properties.correlation_id == identity and not is_pending:
                    return dict(found)
        raise TimeoutError(f"no answer to {key}")


def publish(shop: Shop, database: Any) -> int:
    """Publishes the new orders. If it ends in between, the next run publishes some again, and they are booked once."""
    count = 0
    while True:
        with database, database.cursor() as rows:
            rows.execute("SELECT request_id, request FROM orders WHERE state = 'new' LIMIT 100 FOR UPDATE SKIP LOCKED")
            orders = rows.fetchall()
            for request_id, request in orders:
                # A refusal is only a reply, not an event, so replies go to the durable queue that `listen` reads.
                shop.publish("booking.request", request, request_id, shop.outcomes)
                rows.execute("UPDATE orders SET state = 'sent' WHERE request_id = %s AND state = 'new'", (request_id,))
        count += len(orders)
        if not orders:
            print(f"published: {count}")
            return 0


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
    """Stores each outcome before it acknowledges it. One that comes twice changes nothing the second time."""
    idle = float(os.environ["IDLE"]) if os.environ.get("IDLE") else None
    shop.channel.basic_qos(prefetch_count=100)
    for method, properties, body in shop.channel.consume(shop.outcomes, inactivity_timeout=idle):
        if body is None:
            return 0
        line = store(body, properties.correlation_id or "", database)
        shop.channel.basic_ack(method.delivery_tag)
        print(line, flush=True)
    return 0


def family(shop: Shop, _: Any) -> int:
    """Books three together, or none."""
    group = os.environ.get("GROUP_ID") or str(uuid.uuid4())
    passengers = [("Ana Gómez", 34), ("Luis Gómez", 9), ("Eva Gómez", 7)]
    requests = [
        {"request_id": f"{group}.{number}", "passenger_name": name, "passenger_age": age, "email": "ana@example.com",
         "destination": os.environ.get("DESTINATION") or "Cartagena"}
        for number, (name, age) in enumerate(passengers, 1)]
    answer = shop.ask("booking.group", {"group_id": group, "requests": requests})
    for booking in answer.get("bookings", []):
        print(booking["status"], booking["request_id"], booking.get("reason", ""))
    if "code" in answer:
        print("refused:", answer["code"], answer.get("detail"))
    return 0 if all(booking["status"] == "confirmed" for booking in answer.get("bookings", [{"status": ""}])) else 1


def bookings(shop: Shop) -> Iterator[dict[str, Any]]:
    """All bookings of this publisher."""
    after = ""
    while True:
        page = shop.ask(f"query.bookings.{shop.name}", {"after": after})
        yield from page["bookings"]
        after = page.get("next", "")
        if not after:
            return


def version(status: str, change: int) -> str:
    """The text that `check` compares. A cancellation is final, so only the changes of a confirmed booking matter."""
    return f"{status} (change {change})" if status == "confirmed" and change else status


def check(shop: Shop, database: Any) -> int:
    """Compares the orders with the bookings in both directions, and the sum of the bookings with the report."""
    known = {booking["request_id"]: booking for booking in bookings(shop)}
    differences = 0
    with database, database.cursor() as rows:
        rows.execute("SELECT request_id, state, change FROM orders")
        orders = {request_id: version(state, change) for request_id, state, change in rows}
    for request_id in sorted(orders.keys() | known.keys()):
        booking = known.get(request_id, {"status": "unknown"})
        here, there = orders.get(request_id, "missing"), version(booking["status"], booking.get("change", 0))
        is_unbooked = here in ("new", "refused") and there == "unknown"
        if here != there and not is_unbooked:
            differences += 1
            print(f"differs: {request_id} is {here} here, {there} there")
    total = sum(booking["total_price"] for booking in known.values() if booking["status"] == "confirmed")
    collected = shop.ask(f"query.report.{shop.name}", {})["total_collected"]
    if total != collected:
        differences += 1
        print(f"differs: the bookings make {total}, the report says {collected}")
    print(f"checked: {len(known)} bookings, {differences} differences")
    return 1 if differences else 0


def main() -> int:
    commands = {"publish": publish, "listen": listen, "family": family, "check": check}
    if len(sys.argv) != 2 or sys.argv[1] not in commands:
        print(__doc__, file=sys.stderr)
        return 64
    database = psycopg2.connect(os.environ["SHOP_DATABASE"])
    with database, database.cursor() as rows:
        rows.execute(TABLE)
        rows.execute(COLUMNS)
    return commands[sys.argv[1]](Shop(), database)


if __name__ == "__main__":
    sys.exit(main())
