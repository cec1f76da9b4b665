"""Checks on a real broker that the manual's steps upgrade its users without locking anybody out. `permissions` runs this."""

import json
import os
import subprocess

import pika

import history
from tools import HANG, ROOT

SCRIPT = ROOT / "helm" / "publishers"
OLD_KEYS = {"booking.cancel", "booking.group_cancel", "query.booking"}
NAMED = OLD_KEYS | {"booking.change", "booking.comment", "query.history", "seats.hold", "seats.release"}
ALWAYS = {"booking.request", "booking.group", "query.quote"}
NEVER = {"booking.change", "booking.comment", "booking.cancel.other", "query.booking.other", "query.bookings", "flight.cancel",
         "query.history", "query.history.other", "query.find", "booking.resend", "seats.hold", "seats.hold.other",
         "seats.release", "seats.release.other"}


def check_publisher(report, broker, vhost: str) -> None:
    if not history.is_present("moving a publisher of 0.2"):
        return
    report.heading("a publisher of 0.2 moves to the keys with its name")
    name = f"shop-{vhost}"
    named = {f"{key}.{name}" for key in NAMED}

    def run(script: str, *options: str) -> str:
        """Imports what a script prints, and returns the new password, if there is one."""
        done = subprocess.run(["bash", "-c", script, "publishers", *options, name], env={**os.environ, "VHOST": vhost},
                              capture_output=True, text=True, check=True, timeout=HANG)
        broker.ask("POST", "definitions", json.loads(done.stdout))
        return done.stderr.partition(": ")[2].strip()

    def keys(connection) -> set:
        return {key for key in OLD_KEYS | named | ALWAYS | NEVER if _may_publish(connection, key)}

    today = SCRIPT.read_text(encoding="utf-8")
    password = run(history.read("0.2", "helm/publishers"))
    try:
        with broker.connect(name, password) as connection:
            report.equal(keys(connection), ALWAYS | OLD_KEYS, "the keys of 0.2")
            _announce(broker, vhost, f"{name}.confirmed", b"before")
            listener = connection.channel()

            report.equal(run(today, "--keep-password", "--old-keys"), "", "step 1 prints no password")
            report.equal(keys(connection), ALWAYS | OLD_KEYS | named, "after step 1 the open connection has both kinds of keys")
            report.expect(_logs_in(broker, name, password), "after step 1 the password works")

            run(today, "--keep-password")
            report.equal(keys(connection), ALWAYS | named, "after step 2 the old keys are refused")
            report.expect(_logs_in(broker, name, password), "after step 2 the password works")
            # The queue of 0.2 has other arguments than today's.
            _announce(broker, vhost, f"{name}.confirmed", b"after")
            outcomes = listener.consume(f"{name}.outcomes", inactivity_timeout=HANG)
            first = next(outcomes)[2]
            if report.equal(first, b"before", "its queue has kept the outcome that waited"):
                report.equal(next(outcomes)[2], b"after", "its queue gets new outcomes")

        new_password = run(today)
        report.expect(not _logs_in(broker, name, password), "without options the password is replaced")
        with broker.connect(name, new_password) as connection:
            report.equal(keys(connection), ALWAYS | named, "without options it has the keys with its name")
    finally:
        broker.ask("DELETE", f"users/{name}")
    for arguments in (["--keep-pasword", name], [name, "--keep-password"], ["--old-keys"], ["--pause", "--resume", name],
                      ["--rotate", "--old-keys", name]):
        done = subprocess.run([SCRIPT, *arguments], capture_output=True, text=True, timeout=HANG)
        report.equal((done.returncode, '"permissions"' in done.stdout), (64, False), f"{' '.join(arguments)} is refused")


def check_passwords(report, broker, login: str, password: str) -> None:
    """Leaves the users of the definitions without passwords."""
    report.heading("importing the unmodified definitions removes the passwords, as the manual warns")
    report.expect(_logs_in(broker, login, password), "the password works before the import")
    broker.ask("POST", "definitions", broker.local_definitions())
    report.expect(not _logs_in(broker, login, password) and not _logs_in(broker, login, ""), "without hashes nobody logs in")


def _may_publish(connection, key: str) -> bool:
    # A new channel, because an open one remembers what it was allowed.
    channel = connection.channel()
    channel.confirm_delivery()
    try:
        channel.basic_publish("bookings", key, b"{}")
    except pika.exceptions.ChannelClosedByBroker as closed:
        if closed.reply_code != 403:
            raise
        return False
    channel.close()
    return True


def _announce(broker, vhost: str, key: str, body: bytes) -> None:
    credentials = broker.parameters.credentials
    broker.ask("PUT", f"permissions/{vhost}/{credentials.username}", {"configure": ".*", "write": ".*", "read": ".*"})
    with broker.connect(credentials.username, credentials.password) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        channel.basic_publish("booking_outcomes", key, body, mandatory=True)


def _logs_in(broker, login: str, password: str) -> bool:
    try:
        broker.connect(login, password).close()
        return True
    except pika.exceptions.ProbableAuthenticationError:
        return False
