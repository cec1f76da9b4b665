#!/usr/bin/env python3
"""A bulk publisher: publishes the requests in the table `orders`, stores their outcomes, and reconciles the table.

    python3 bulk.py publish | listen | check

It needs shop.py and listener.py in the same folder. docs/integrating/publishing.md describes the commands.
Environment: AMQP_URL with the login of a publisher, and SHOP_DATABASE, the URL of your PostgreSQL database.
Exit status: 0 done, 1 an error, or `check` has found a difference.
"""

import sys
from typing import Any, Iterator

from listener import listen, open_orders
from shop import Shop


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


def bookings(shop: Shop) -> Iterator[dict[str, Any]]:
    """All bookings of this publisher."""
    after = ""
    while True:
        page = shop.ask("query.bookings", {"after": after})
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
    collected = shop.ask("query.report", {})["total_collected"]
    if total != collected:
        differences += 1
        print(f"differs: the bookings make {total}, the report says {collected}")
    print(f"checked: {len(known)} bookings, {differences} differences")
    return 1 if differences else 0


def main() -> int:
    commands = {"publish": publish, "listen": listen, "check": check}
    if len(sys.argv) != 2 or sys.argv[1] not in commands:
        print(__doc__, file=sys.stderr)
        return 64
    return commands[sys.argv[1]](Shop(), open_orders())


if __name__ == "__main__":
    sys.exit(main())
