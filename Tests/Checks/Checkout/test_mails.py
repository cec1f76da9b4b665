"""Families book, cancel and exchange, and a flight is rescheduled. Afterwards every passenger's last mail must be true.

CARAMELO_TEST_PREVIOUS_BINARIES names the programs of the previous release. One replica of each service then runs them.
"""

import collections
import os
import random
import re
from pathlib import Path

import pytest

from harness import Installation, eventually

from .mailboxes import Mailboxes
from .shop import Shop, request

FAMILIES = 90
PREVIOUS_BINARIES = os.environ.get("CARAMELO_TEST_PREVIOUS_BINARIES")
SERVICES = ["booking-intake", "pricing", "notifier"]


class Replicas:
    """Two replicas of each service."""

    def __init__(self, installation, mailboxes):
        self.installation, self.kills = installation, 0
        self.settings = {"SMTP_URL": mailboxes.url, "MAIL_FROM": "bookings@example.com"}
        self.folders = [installation.binaries, Path(PREVIOUS_BINARIES or installation.binaries)]
        self.running = {(name, index): self.start(name, index).wait_until_ready() for name in SERVICES for index in (0, 1)}

    def start(self, name, index):
        self.installation.binaries = self.folders[index]
        return self.installation.start(name, **self.settings)

    def kill(self, name, index):
        self.running[name, 1 - index].wait_until_ready()
        self.running[name, index].process.kill()
        self.running[name, index] = self.start(name, index)
        self.kills += 1


def schedule(shop, flight, departure):
    assert shop.ask("flight.schedule", {"flight_id": flight, "destination": "Cali", "departs_at": departure, "seats": 800})["ok"]


def book_and_change(shop, family):
    """Books two passengers on two flights. A third of the families then cancel a flight, and a third exchange it."""
    address = f"family-{family}@example.com"
    requests = [request(f"{family}.{leg}.{person}", address, flight_id=leg) for leg in ("out", "back") for person in (1, 2)]
    assert "bookings" in shop.ask("booking.group", {"group_id": f"g{family}", "requests": requests}, priority=5)
    homeward = [booking["request_id"] for booking in requests[2:]]
    if family % 3 == 1:
        shop.ask("trip.cancel", {"request_ids": homeward})
    if family % 3 == 2:
        shop.ask("trip.exchange", {"requests": [request(f"{old}.new", address, flight_id="later", replaces=old) for old in homeward]})


def departures(shop):
    """The state of each booking, in the form of `Mailboxes.departures`."""
    bookings = [booking for family in range(FAMILIES) for booking in shop.ask("query.trip", {"group_id": f"g{family}"})["bookings"]]
    return {
        booking["booking_number"]: re.sub(r"[-:]|\.\d+", "", booking["departs_at"]) if booking["status"] == "confirmed" else None
        for booking in bookings}


@pytest.mark.parametrize("kills", [False, True], ids=["healthy", "kills"])
def test_last_mails_are_true(kills, servers, binaries):
    chance = random.Random(1)
    with Mailboxes() as mailboxes, Installation.isolated(servers, binaries) as installation:
        replicas, shop = Replicas(installation, mailboxes), Shop(installation.env["AMQP_URL"])
        for flight, day in ("out", 10), ("back", 20), ("later", 21):
            schedule(shop, flight, f"2100-01-{day}T12:00:00Z")
        for family in range(FAMILIES):
            book_and_change(shop, family)
            if family % 30 == 20:
                schedule(shop, "out", f"2100-01-10T12:{family // 2}:00Z")
            if kills and family % 4 == 0:
                replicas.kill("booking-intake" if family % 20 == 0 else "notifier", chance.randrange(2))

        expected = departures(shop)
        assert len(expected) == FAMILIES * 4 + FAMILIES // 3 * 2

        def all_mails_are_true():
            mailed = mailboxes.departures()
            wrong = {number: mailed.get(number, "no mail") for number in expected if mailed.get(number, "no mail") != expected[number]}
            assert not wrong
            # A family whose first booking is cancelled early gets no welcome mail.
            welcomed = {mail.recipient for mail in mailboxes.mails if not mail.departures}
            assert welcomed >= {f"family-{family}@example.com" for family in range(0, FAMILIES, 3)}
            return True

        eventually(all_mails_are_true, "the last mail about each booking is true", interval=1)
        copies = collections.Counter(mail.message_id for mail in mailboxes.mails)
        print(f"{replicas.kills} kills, {len(expected)} bookings, {len(copies)} mails, {copies.total() - len(copies)} further copies")
        if not kills and not PREVIOUS_BINARIES:
            assert copies.total() == len(copies), "a mail was sent twice"
