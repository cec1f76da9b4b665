"""Runs the commands of docs/operating/publishers.md as they are written, and observes their effect with the publisher's own login."""

import contextlib
import functools
import json
import re
import secrets
import subprocess
import threading

import pika
import pytest

from harness import HANG, ROOT, eventually, output_of

from .client import WITHOUT_FLIGHTS
from .users import connect, logs_in, may, publishing

MANUAL = (ROOT / "docs" / "operating" / "publishers.md").read_text(encoding="utf-8")


class Shop:
    """A new publisher, and the operator's shell."""

    def __init__(self, env, folder):
        self.name = f"shop-managed-{secrets.token_hex(4)}"
        self.queue, self.folder = f"{self.name}.outcomes", folder
        self.env = env | {"BROKER_ADMIN_URL": env["ADMIN_URL"].replace("//", "//guest:guest@")}
        self.connect = functools.partial(connect, env["AMQP_URL"], self.name)
        self.logs_in = functools.partial(logs_in, env["AMQP_URL"], self.name)
        self.password = self.new_password(*self.commands("Add a publisher"))

    def commands(self, heading):
        """The command lines in a section of the manual, for this publisher."""
        section = MANUAL.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
        blocks = re.findall(r"```sh\n(.*?)\n *```", section, re.DOTALL)
        assert blocks, heading
        return [line.strip().replace("shop-7", self.name) for block in blocks for line in block.splitlines()]

    def run(self, *lines):
        assert lines
        return output_of("bash", "-eo", "pipefail", "-c", "\n".join(lines), env=self.env, cwd=self.folder, stderr=subprocess.STDOUT)

    def new_password(self, *lines):
        return re.search(rf"^{self.name}: (\w+)$", self.run(*lines), re.MULTILINE)[1]

    def may_book(self, connection, number):
        body = {"request_id": f"{self.name}.{number}", "passenger_name": "Ana", "passenger_age": 30,
                "destination": WITHOUT_FLIGHTS, "email": f"{self.name}.{number}@example.com"}
        properties = pika.BasicProperties(user_id=self.name, delivery_mode=2)
        return may(connection, lambda channel: channel.basic_publish("bookings", f"booking.request.{self.name}", json.dumps(body), properties))

    def read_outcomes(self, connection, numbers):
        """Acknowledges outcomes until those of these requests have arrived. Returns the numbers of all that arrived."""
        channel, seen = connection.channel(), set()
        for method, _, body in channel.consume(self.queue, inactivity_timeout=HANG):
            if method:
                seen.add(int(json.loads(body)["request_id"].rpartition(".")[2]))
                channel.basic_ack(method.delivery_tag)
            if not method or numbers <= seen:
                break
        channel.close()
        return seen


class BusyChannel(threading.Thread):
    """Sends queries on one channel until the broker stops it. An idle channel would forget its cached permissions."""

    def __init__(self, connection):
        super().__init__(daemon=True)
        self.channel = connection.channel()
        self.channel.confirm_delivery()
        self.confirmed = threading.Event()
        self.start()
        self.confirmed.wait(HANG)

    def run(self) -> None:
        with contextlib.suppress(pika.exceptions.AMQPError):
            while True:
                self.channel.basic_publish("bookings", "query.destinations", b"{}")
                self.confirmed.set()
                self.channel.connection.sleep(0.1)

    def is_stopped(self) -> bool:
        self.join(HANG)
        return self.confirmed.is_set() and not self.is_alive()


@pytest.fixture
def shop(running, tmp_path):
    shop = Shop(running.env, tmp_path)
    yield shop
    with connect(running.env["AMQP_URL"]) as connection:
        connection.channel().queue_delete(shop.queue)


def test_list_shows_the_terms(shop):
    def listed(options=""):
        output = shop.run(f"bookings publisher list {options}")
        assert "are unknown" not in output
        return [" ".join(line.split()) for line in output.splitlines() if shop.name in line]

    # The list waits only briefly for the terms, so it is repeated until it has them.
    assert eventually(listed)[0].endswith(" no 0 2,000 (default)")
    shop.run(*shop.commands("Set a publisher's terms"), f"bookings publisher set {shop.name}-kiosk --promotion")
    own, other = eventually(listed)
    assert own.endswith(" yes 0 40") and other == f"{shop.name}-kiosk no login yes 0 2,000 (default)"
    (row,) = map(json.loads, eventually(lambda: listed("--json")))
    assert row.items() >= {"status": "active", "promotion": True, "hold_seats": 40, "has_own_limit": True, "seats_held": 0}.items()
    assert [json.loads(line)["status"] for line in eventually(lambda: listed("--json --all"))] == ["active", "no login"]


def test_paused_publisher_publishes_nothing_and_loses_nothing(shop):
    listener = shop.connect(shop.password)
    assert shop.may_book(listener, 1) and shop.may_book(listener, 2), "a new publisher can publish"
    # This outcome is delivered, but not acknowledged when the connection is closed.
    next(listener.channel().consume(shop.queue, inactivity_timeout=HANG))
    busy = BusyChannel(shop.connect(shop.password))
    shop.run(*shop.commands("Pause a publisher"))
    assert busy.is_stopped(), "a channel that was publishing is closed"
    with shop.connect(shop.password) as connection:
        assert not shop.may_book(connection, 3)
        for key in ("query.destinations", f"booking.cancel.{shop.name}", ""):
            assert not may(connection, publishing("bookings", key)), key
        assert shop.read_outcomes(connection, {1, 2}) == {1, 2}, "it reads the outcomes of its confirmed requests"
        assert re.search(rf"{shop.name} +paused", shop.run("bookings publisher list")), "the list shows the pause"

        shop.run(*shop.commands("Resume a publisher"))
        assert shop.may_book(connection, 4), "after resuming, the same connection can publish"
        assert shop.read_outcomes(connection, {4}) - {1, 2} == {4}, "the request that was refused has no outcome"
        assert shop.may_book(connection, 3), "the refused request can be published again"
        assert 3 in shop.read_outcomes(connection, {3}), "it then has an outcome"
        assert not may(connection, publishing("bookings", "flight.cancel")), "resuming grants no further keys"


def test_rotation_locks_out_the_old_password_and_its_connections(shop):
    busy = BusyChannel(shop.connect(shop.password))
    (replace,) = shop.commands("Rotate a password")
    new_password = shop.new_password(replace + " --keep-connections")
    assert (shop.logs_in(shop.password), shop.logs_in(new_password)) == (False, True), "only the new password logs in"
    busy.confirmed.clear()
    assert busy.confirmed.wait(HANG), "an open connection works until it is closed"
    new_password = shop.new_password(replace)
    assert busy.is_stopped(), "the connection with the old password is closed"
    with shop.connect(new_password) as connection:
        assert shop.may_book(connection, 5), "the publisher has kept its permissions"
        shop.read_outcomes(connection, {5})

    shop.run(shop.commands("Pause a publisher")[0])
    new_password = shop.new_password(replace)
    with shop.connect(new_password) as connection:
        assert not shop.may_book(connection, 6), "a paused publisher stays paused"


def test_removal_keeps_the_bookings(shop, tmp_path):
    with shop.connect(shop.password) as connection:
        assert all(shop.may_book(connection, number) for number in range(1, 6))
        shop.read_outcomes(connection, set(range(1, 6)))
    shop.run(shop.commands("Pause a publisher")[0])
    look, export, *delete = shop.commands("Remove a publisher")
    connection = shop.connect(shop.password)
    connection.channel().basic_consume(shop.queue, lambda *_: None, auto_ack=True)
    # The broker's statistics lag.
    eventually(lambda: re.search(rf"{shop.name} +paused +current +0 +1", shop.run(look)), "the queue is empty", interval=1)
    shop.run(export)
    pages = (tmp_path / f"{shop.name}.jsonl").read_text(encoding="utf-8").splitlines()
    exported = [booking for page in pages for booking in json.loads(page)["bookings"]]
    assert sorted((booking["request_id"], booking["status"]) for booking in exported) == [
        (f"{shop.name}.{number}", "confirmed") for number in range(1, 6)]
    shop.run(*delete)
    with contextlib.suppress(pika.exceptions.AMQPConnectionError):
        connection.sleep(HANG)
    assert connection.is_closed and not shop.logs_in(shop.password), "the user is disconnected and can't log in"
    assert shop.name not in shop.run(look), "the publisher is no longer listed"
    shop.run(f"bookings cancel {shop.name}.1")
    statuses = [json.loads(shop.run(f"bookings status {shop.name}.{number} --json || true"))["status"] for number in (1, 2)]
    assert statuses == ["cancelled", "confirmed"], "the bookings stay valid, and a clerk can cancel them"
