"""Flights, carts and crashes for the tests of the examples checkout.py and manage.py."""

import io
import json
import os
import signal
import sys
import time
import traceback
import unittest
import uuid
from unittest.mock import patch

import psycopg2

import checkout
import shop
import workflow
from bank import Bank

FARE, TAX, PET_TAX = 10000005, 800000, 4000000
ANA = {"passenger_name": "Ana Gómez", "passenger_age": 34, "email": "checkout@example.com"}
# The calls that have an effect outside the process.
EFFECTS = [(shop.Shop, "publish"), (Bank, "charge"), (Bank, "refund"), (workflow.Workflow, "save")]
TABLES = ["checkouts", "date_changes", "cancellations"]


def kill_at(point):
    """Makes this process kill itself at a point such as "after save 2", which follows the second call of `save`."""
    def wrap(function):
        calls = 0

        def wrapper(*arguments):
            nonlocal calls
            calls += 1
            if point == f"before {function.__name__} {calls}":
                os.kill(os.getpid(), signal.SIGKILL)
            result = function(*arguments)
            if point == f"after {function.__name__} {calls}":
                os.kill(os.getpid(), signal.SIGKILL)
            return result
        return wrapper

    for owner, name in EFFECTS:
        setattr(owner, name, wrap(getattr(owner, name)))


def wait_until(condition):
    while not condition():
        time.sleep(0.05)


class Stage(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with patch.object(shop, "URL", os.environ["OPERATOR_URL"] + "?heartbeat=0"):
            cls.operator = shop.Shop()
        cls.addClassCleanup(cls.operator.connection.close)
        cls.bank = Bank()
        database = psycopg2.connect(os.environ["SHOP_DATABASE"])
        database.autocommit = True
        cls.rows = database.cursor()
        for table in TABLES:
            cls.rows.execute(workflow.TABLE.format(table))

    def sql(self, statement):
        self.rows.execute(statement)
        return self.rows.fetchall()

    def prepare(self, passengers=(ANA,), flights=1, token="accepted"):
        """Starts a new order, on new flights that have exactly enough seats."""
        for table in [*TABLES, "payments"]:
            self.rows.execute(f"DELETE FROM {table}")
        self.order = uuid.uuid4().hex[:12]
        self.cart = {"payment_token": token, "passengers": passengers, "flights": [
            {"flight_id": f"{self.order}-{number}", "destination": "Cali"} for number in range(flights)]}
        self.schedule(FARE)

    def schedule(self, fare):
        for flight in self.cart["flights"]:
            self.assertEqual(self.operator.ask("flight.schedule", {
                **flight, "origin": self.order, "departs_at": "2099-03-15T15:00:00Z", "base_fare": fare, "tax": TAX,
                "seats": len(self.cart["passengers"])}), {"ok": True})

    def seats(self, field):
        return sum(self.operator.ask("query.flight", {"flight_id": flight["flight_id"]})[field]
                   for flight in self.cart["flights"])

    def book_competitor(self):
        request = {**ANA, **self.cart["flights"][0], "request_id": uuid.uuid4().hex}
        return self.operator.ask("booking.request", request)["status"]

    def run_checkout(self, *arguments, **options):
        return self.run_example(checkout, *arguments, **options)

    def run_example(self, example, *arguments, point=None, seconds=1800):
        """Runs an example in a child process. Returns its exit status and output."""
        reader, writer = os.pipe()
        child = os.fork()
        if child == 0:
            try:
                sys.stdin, sys.stdout = io.StringIO(json.dumps(self.cart)), open(writer, "w", buffering=1)
                sys.stderr = sys.stdout
                os.environ["HOLD_SECONDS"] = str(seconds)
                kill_at(point)
                os._exit(workflow.run(example.main, list(arguments)))
            finally:
                traceback.print_exc()
                os._exit(70)
        os.close(writer)
        with open(reader) as output:
            printed = output.read()
        return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), printed

    def crash(self, point, **options):
        self.assertEqual(self.run_checkout("buy", self.order, point=point, **options), (-signal.SIGKILL, ""))
        self.wait_for_locks()

    def wait_for_locks(self):
        """Waits until PostgreSQL has noticed that the process is gone."""
        wait_until(lambda: not self.sql("""SELECT 1 FROM pg_locks JOIN pg_database d ON d.oid = database
            WHERE locktype = 'advisory' AND datname = current_database()"""))

    def expect_recovery(self, state, reason="", payment=None, taken=0):
        """Runs `recover`, and checks the order, the payment (charged, refunded) and the seats."""
        status, printed = self.run_checkout("recover")
        self.assertEqual(status, 0, printed)
        self.assertEqual(self.sql("SELECT state, sale ->> 'reason' FROM checkouts"), [(state, reason)])
        self.assertEqual(self.sql("SELECT charged, refunded FROM payments"), [payment] if payment else [])
        self.assertEqual((self.seats("seats_taken"), self.seats("seats_held")), (taken, 0))
