"""Flights, carts and crashes for the tests of the examples checkout.py and manage.py."""

import contextlib
import io
import json
import os
import signal
import sys
import traceback
import uuid
from unittest.mock import patch

import pytest

from Checkout.shop import Shop as Operator
from harness import HANG, ROOT, eventually

pytest.importorskip("pika")
pytest.importorskip("psycopg2")
with patch.object(sys, "path", [str(ROOT / "Shared/Examples/python"), *sys.path]):
    import checkout
    import manage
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


class Stage(contextlib.ExitStack):
    """Within its `with` block, the examples use the publisher's login."""

    def __init__(self, operator_url, publisher_url):
        super().__init__()
        self.operator = Operator(operator_url)
        self.enter_context(patch.object(shop, "URL", publisher_url))
        self.publisher, self.bank = shop.Shop(), Bank()
        self.rows = self.bank.rows
        for owner in (self.operator, self.publisher, self.rows):
            self.callback(owner.connection.close)
        for table in TABLES:
            self.rows.execute(workflow.TABLE.format(table))

    def sql(self, statement):
        self.rows.execute(statement)
        return self.rows.fetchall()

    def prepare(self, passengers=(ANA,), flights=1, token="accepted"):
        """Starts a new order, on new flights that have exactly enough seats."""
        for table in [*TABLES, "payments"]:
            self.rows.execute(f"DELETE FROM {table}")
        self.order = uuid.uuid4().hex[:12]
        self.cart = {"payment_token": token, "passengers": passengers, "flights": [
            {"flight_id": f"{self.order}-{number}"} for number in range(flights)]}
        self.schedule(FARE)

    def key(self):
        return self.sql("SELECT id FROM checkouts")[0][0]

    def schedule(self, fare):
        for flight in self.cart["flights"]:
            assert self.operator.ask("flight.schedule", {
                **flight, "origin": self.order, "destination": "Cali", "departs_at": "2099-03-15T15:00:00Z",
                "base_fare": fare, "tax": TAX, "seats": len(self.cart["passengers"])}) == {"ok": True}

    def seats(self, field):
        return sum(self.operator.ask("query.flight", {"flight_id": flight["flight_id"]})[field]
                   for flight in self.cart["flights"])

    def book_competitor(self):
        request = {**ANA, **self.cart["flights"][0], "destination": "Cali", "request_id": uuid.uuid4().hex}
        return self.operator.ask("booking.request", request)["status"]

    def run_checkout(self, *arguments, **options):
        return self.run_example(checkout, *arguments, **options)

    def manage(self, *arguments, **options):
        return self.run_example(manage, *arguments, **options)

    def run_example(self, example, *arguments, point=None, seconds=1800):
        """Runs an example in a child process. Returns its exit status and output."""
        reader, writer = os.pipe()
        child = os.fork()
        if child == 0:
            try:
                sys.stdin, sys.stdout = io.StringIO(json.dumps(self.cart)), open(writer, "w", buffering=1)
                sys.stderr = sys.stdout
                os.environ["HOLD_SECONDS"] = str(seconds)
                signal.alarm(HANG)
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
        assert self.run_checkout("buy", self.order, point=point, **options) == (-signal.SIGKILL, "")
        self.wait_for_locks()

    def wait_for_locks(self):
        """Waits until PostgreSQL has noticed that the process is gone."""
        eventually(lambda: not self.sql("""SELECT 1 FROM pg_locks JOIN pg_database d ON d.oid = database
            WHERE locktype = 'advisory' AND datname = current_database()"""), interval=0.01)

    def assert_recovery(self, state, reason="", payment=None, taken=0):
        """Runs `recover`, and checks the order, the payment (charged, refunded) and the seats."""
        status, printed = self.run_checkout("recover")
        assert status == 0, printed
        assert self.sql("SELECT state, sale ->> 'reason' FROM checkouts") == [(state, reason)]
        assert self.sql("SELECT charged, refunded FROM payments") == ([payment] if payment else [])
        assert (self.seats("seats_taken"), self.seats("seats_held")) == (taken, 0)
