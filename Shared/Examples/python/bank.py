"""A stand-in for a payment provider, used by checkout.py and manage.py.

It moves no money, and records payments in a table.
A real provider must offer the same operations: an idempotent charge, an idempotent refund, and a lookup by key.
"""

import os

import psycopg2


class Bank:
    def __init__(self) -> None:
        # A separate connection, because a payment is never part of the shop's transaction.
        connection = psycopg2.connect(os.environ["SHOP_DATABASE"])
        connection.autocommit = True
        self.rows = connection.cursor()
        self.rows.execute("""CREATE TABLE IF NOT EXISTS payments (
            key text PRIMARY KEY, charged bigint NOT NULL, refunded bigint NOT NULL DEFAULT 0)""")

    def charge(self, key: str, token: str, amount: int) -> bool:
        """Charges at most once for each key. Accepts every payment token except "declined"."""
        if token != "declined":
            self.rows.execute("INSERT INTO payments VALUES (%s, %s) ON CONFLICT DO NOTHING", (key, amount))
        return self.has_charged(key)

    def has_charged(self, key: str) -> bool:
        self.rows.execute("SELECT 1 FROM payments WHERE key = %s", (key,))
        return self.rows.fetchone() is not None

    def refund(self, key: str, amount: int) -> None:
        """Refunds at most once for each key. The key needs no charge of its own."""
        self.rows.execute("""INSERT INTO payments VALUES (%s, 0, %s) ON CONFLICT (key)
            DO UPDATE SET refunded = excluded.refunded WHERE payments.refunded = 0""", (key, amount))
