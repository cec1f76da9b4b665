#!/usr/bin/python3
"""Runs the commands of docs/operating/publishers.md as they are written, and observes their effect with the publisher's own login.

Needs Debian's python3-pika, running services at AMQP_URL, `bookings` in PATH, and the management API at ADMIN_URL.
"""

import contextlib
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import threading

import pika

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "PublishedContract"))
sys.path.append(str(pathlib.Path(__file__).resolve().parents[3] / ".dev" / "generate"))

from report import Report  # noqa: E402
from tools import HANG, ROOT  # noqa: E402

MANUAL = (ROOT / "docs" / "operating" / "publishers.md").read_text(encoding="utf-8")
NAME = f"shop-managed-{os.getpid()}"
QUEUE = f"{NAME}.outcomes"
BROKER = pika.URLParameters(os.environ["AMQP_URL"])
ACCESS_REFUSED = 403
ADMIN_URL = os.environ["ADMIN_URL"].replace("//", "//guest:guest@")


def commands(heading: str) -> list:
    """The command lines in a section of the manual, for this check's publisher."""
    section = MANUAL.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    blocks = re.findall(r"```sh\n(.*?)\n *```", section, re.DOTALL)
    return [line.strip().replace("shop-7", NAME) for block in blocks for line in block.splitlines()]


def run(*lines: str) -> str:
    """Runs commands in the current folder, and returns their output and errors."""
    done = subprocess.run(["bash", "-eo", "pipefail", "-c", "\n".join(lines)], text=True, timeout=HANG,
                          env={**os.environ, "BROKER_ADMIN_URL": ADMIN_URL}, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if done.returncode or not lines:
        raise SystemExit(f"FAILED  {lines}: status {done.returncode}: {done.stdout}")
    return done.stdout


def password_in(output: str) -> str:
    return re.search(rf"^{NAME}: (\w+)$", output, re.MULTILINE)[1]


def connect(password: str):
    return pika.BlockingConnection(pika.ConnectionParameters(
        BROKER.host, BROKER.port, BROKER.virtual_host, pika.PlainCredentials(NAME, password),
        heartbeat=0, socket_timeout=HANG, stack_timeout=HANG))


def logs_in(password: str) -> bool:
    try:
        connect(password).close()
        return True
    except pika.exceptions.ProbableAuthenticationError:
        return False


def request(channel, number: int) -> None:
    body = {"request_id": f"{NAME}.{number}", "passenger_name": "Ana", "passenger_age": 30, "destination": "Cali",
            "email": f"{NAME}.{number}@example.com"}
    channel.basic_publish("bookings", "booking.request", json.dumps(body), pika.BasicProperties(user_id=NAME, delivery_mode=2))


def may_publish(connection, number: int, key: str = "booking.request") -> bool:
    """Publishes on a new channel: the request with this number, or an empty message with another key."""
    channel = connection.channel()
    channel.confirm_delivery()
    try:
        request(channel, number) if key == "booking.request" else channel.basic_publish("bookings", key, b"{}")
    except pika.exceptions.ChannelClosedByBroker as closed:
        if closed.reply_code != ACCESS_REFUSED:
            raise
        return False
    channel.close()
    return True


def read_outcomes(connection, numbers: set) -> set:
    """Acknowledges outcomes until those of these requests have arrived. Returns the numbers of all that arrived."""
    channel, seen = connection.channel(), set()
    for method, _, body in channel.consume(QUEUE, inactivity_timeout=HANG):
        if method:
            seen.add(int(json.loads(body)["request_id"].rpartition(".")[2]))
            channel.basic_ack(method.delivery_tag)
        if not method or numbers <= seen:
            break
    channel.close()
    return seen


class BusyShop(threading.Thread):
    """Sends queries on one channel until the broker stops it. An idle channel would forget its cached permissions."""

    def __init__(self, password: str):
        super().__init__(daemon=True)
        self.channel = connect(password).channel()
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


def check_pause(report, password: str) -> None:
    report.heading("a paused publisher publishes nothing, and loses nothing")
    listener = connect(password)
    report.expect(may_publish(listener, 1) and may_publish(listener, 2), "a new publisher can publish")
    # This outcome is delivered, but not acknowledged when the connection is closed.
    next(listener.channel().consume(QUEUE, inactivity_timeout=HANG))
    shop = BusyShop(password)
    run(*commands("Pause a publisher"))
    report.expect(shop.is_stopped(), "a channel that was publishing is closed")
    with connect(password) as connection:
        for key in ("booking.request", "query.destinations", f"booking.cancel.{NAME}", ""):
            report.expect(not may_publish(connection, 3, key), f"the key '{key}' is refused")
        report.equal(read_outcomes(connection, {1, 2}), {1, 2}, "it reads the outcomes of its confirmed requests")
        report.expect(re.search(rf"{NAME} +paused", run("bookings publisher list")), "the list shows the pause")

        run(*commands("Resume a publisher"))
        report.expect(may_publish(connection, 4), "after resuming, the same connection can publish")
        report.equal(read_outcomes(connection, {4}) - {1, 2}, {4}, "the request that was refused has no outcome")
        report.expect(may_publish(connection, 3), "the refused request can be published again")
        report.expect(3 in read_outcomes(connection, {3}), "it then has an outcome")
        report.expect(not may_publish(connection, 0, "flight.cancel"), "resuming grants no further keys")


def check_rotation(report, password: str) -> str:
    report.heading("a rotation locks out the old password and its connections")
    shop = BusyShop(password)
    (replace,) = commands("Rotate a password")
    new_password = password_in(run(replace + " --keep-connections"))
    report.equal((logs_in(password), logs_in(new_password)), (False, True), "only the new password logs in")
    shop.confirmed.clear()
    report.expect(shop.confirmed.wait(HANG), "an open connection works until it is closed")
    new_password = password_in(run(replace))
    report.expect(shop.is_stopped(), "the connection with the old password is closed")
    with connect(new_password) as connection:
        report.expect(may_publish(connection, 5), "the publisher has kept its permissions")
        read_outcomes(connection, {5})

    run(commands("Pause a publisher")[0])
    new_password = password_in(run(replace))
    with connect(new_password) as connection:
        report.expect(not may_publish(connection, 6), "a paused publisher stays paused")
    return new_password


def becomes_empty(connection, list_command: str) -> bool:
    """Reads the remaining outcomes until the list shows this consumer and no outcomes. The broker's statistics lag."""
    connection.channel().basic_consume(QUEUE, lambda *_: None, auto_ack=True)
    for _ in range(HANG):
        connection.sleep(1)
        if re.search(rf"{NAME} +paused +current +0 +1", run(list_command)):
            return True
    return False


def check_removal(report, password: str) -> None:
    """The publisher is paused already, which is the first step."""
    report.heading("a removal keeps the bookings")
    connection = connect(password)
    look, export, *delete = commands("Remove a publisher")
    report.expect(becomes_empty(connection, look), "the operator sees that the outcomes have been read")
    run(export)
    pages = pathlib.Path(f"{NAME}.jsonl").read_text(encoding="utf-8").splitlines()
    exported = [booking for page in pages for booking in json.loads(page)["bookings"]]
    report.equal(sorted((booking["request_id"], booking["status"]) for booking in exported),
                 [(f"{NAME}.{number}", "confirmed") for number in range(1, 6)], "the export has each booking once")
    run(*delete)
    with contextlib.suppress(pika.exceptions.AMQPConnectionError):
        connection.sleep(HANG)
    report.expect(connection.is_closed and not logs_in(password), "the user is disconnected and can't log in")
    report.expect(NAME not in run(look), "the publisher is no longer listed")
    run(f"bookings cancel {NAME}.1")
    statuses = [json.loads(run(f"bookings status {NAME}.{number} --json || true"))["status"] for number in (1, 2)]
    report.equal(statuses, ["cancelled", "confirmed"], "the bookings stay valid, and a clerk can cancel them")


def main() -> int:
    report = Report("-v" in sys.argv)
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        password = password_in(run(*commands("Add a publisher")))
        check_pause(report, password)
        check_removal(report, check_rotation(report, password))
    return report.finish()


if __name__ == "__main__":
    sys.exit(main())
