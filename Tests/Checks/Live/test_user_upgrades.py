"""The manual's steps upgrade the broker's users without locking anybody out."""

import json
import os

import pytest

from Chart import history
from harness import HANG, run

from .users import PUBLISHERS_SCRIPT, connect, logs_in, may, publishing

OLD_KEYS = {"booking.request", "booking.group", "booking.cancel", "booking.group_cancel", "query.booking"}
NAMED = OLD_KEYS | {"booking.change", "booking.comment", "query.history", "seats.hold", "seats.release"}
ALWAYS = {"query.quote"}
NEVER = {"booking.change", "booking.comment", "booking.cancel.other", "query.booking.other", "query.bookings", "flight.cancel",
         "query.history", "query.history.other", "query.find", "booking.resend", "seats.hold", "seats.hold.other",
         "seats.release", "seats.release.other"}


def test_publisher_of_0_2_moves_to_the_keys_with_its_name(broker):
    name = broker.login("shop")
    named = {f"{key}.{name}" for key in NAMED}

    def apply(script, *options):
        """Imports what a script prints, and returns the new password, if there is one."""
        done = run("bash", "-c", script, "publishers", *options, name, env=os.environ | {"VHOST": broker.vhost})
        assert done.returncode == 0, done.stderr
        broker.import_definitions(json.loads(done.stdout))
        return done.stderr.partition(": ")[2].strip()

    def keys(connection):
        return {key for key in OLD_KEYS | named | ALWAYS | NEVER if may(connection, publishing("bookings", key))}

    def announce(body):
        with connect(broker.url) as administrator:
            assert may(administrator, lambda channel: channel.basic_publish("booking_outcomes", f"{name}.confirmed", body, mandatory=True))

    today = PUBLISHERS_SCRIPT.read_text(encoding="utf-8")
    password = apply(history.read("0.2", "helm/publishers"))
    with connect(broker.url, name, password) as connection:
        assert keys(connection) == ALWAYS | OLD_KEYS
        announce(b"before")
        listener = connection.channel()

        assert apply(today, "--keep-password") == ""
        assert keys(connection) == ALWAYS | named
        assert logs_in(broker.url, name, password)
        # The queue of 0.2 has other arguments than today's.
        announce(b"after")
        outcomes = listener.consume(f"{name}.outcomes", inactivity_timeout=HANG)
        assert next(outcomes)[2] == b"before"
        assert next(outcomes)[2] == b"after"

    new_password = apply(today)
    assert not logs_in(broker.url, name, password)
    with connect(broker.url, name, new_password) as connection:
        assert keys(connection) == ALWAYS | named


@pytest.mark.parametrize("arguments", [
    "--keep-pasword shop", "shop --keep-password", "--old-keys shop", "--pause --resume shop", "--rotate --hand-over shop",
    "--existing missing.json shop"])
def test_wrong_usage_prints_no_definitions(arguments):
    done = run(PUBLISHERS_SCRIPT, *arguments.split())
    assert done.returncode == 64 and '"permissions"' not in done.stdout
