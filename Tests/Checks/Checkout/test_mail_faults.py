"""Mails in spite of a wrong clock, a mistyped address or a blocked sender."""

import glob
import time

import pytest

from harness import Installation, eventually

from .mailboxes import Mailboxes
from .shop import Shop, request

pytestmark = pytest.mark.long

UNCLEAR_REFUSAL = "550 Requested action not taken: mailbox unavailable"


@pytest.fixture
def installation(servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        installation.start_all(["booking-intake", "pricing"])
        yield installation


@pytest.fixture
def shop(installation):
    return Shop(installation.env["AMQP_URL"])


@pytest.fixture
def mailboxes():
    with Mailboxes() as mailboxes:
        yield mailboxes


def start_notifier(installation, mailboxes, **settings):
    return installation.start("notifier", SMTP_URL=mailboxes.url, MAIL_FROM="bookings@airline.example", NOTIFY_LOCALE="en", **settings)


def schedule(shop, hour, seats=9):
    assert shop.ask("flight.schedule", {"flight_id": "F1", "destination": "Cali", "seats": seats, "departs_at": f"2099-01-01T{hour}:00:00Z"})["ok"]


def book(shop, mailboxes, name, **fields):
    shop.ask("booking.request", request(name, **fields))
    eventually(lambda: sum(mail.recipient == f"{name}@example.com" for mail in mailboxes.mails) >= 2, "the confirmation and the welcome arrive")


def test_calendar_version_ignores_the_clock_of_notifier(installation, shop, mailboxes):
    (library,) = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    # libfaketime subtracts the offset from the deadlines of monotonic timers, and the kernel rejects a negative deadline.
    offset = min(3600, int(time.monotonic()))
    notifier = start_notifier(installation, mailboxes, LD_PRELOAD=library, FAKETIME=f"+{offset}", FAKETIME_DONT_FAKE_MONOTONIC="1")
    schedule(shop, 10)
    book(shop, mailboxes, "ana", flight_id="F1")
    # A second mail within one second gets the next second's version, which a new process does not know.
    time.sleep(1)
    for hour in 14, 12:
        schedule(shop, hour)
        eventually(lambda: list(mailboxes.departures().values()) == [f"20990101T{hour}0000Z"], "the change is mailed")
        notifier.process.kill()
        notifier = start_notifier(installation, mailboxes)
    versions = {departure[9:11]: mail.sequences[0] for mail in mailboxes.mails for departure in mail.departures.values()}
    assert versions["12"] >= versions["14"]


def test_mistyped_address_is_given_up(installation, shop, mailboxes):
    mailboxes.refusals["typo@example.com"] = UNCLEAR_REFUSAL
    start_notifier(installation, mailboxes)
    shop.ask("booking.request", request("typo"))
    eventually(lambda: mailboxes.refused >= 4, "both mails are retried")
    for name in "ana", "eva":
        book(shop, mailboxes, name)
    eventually(lambda: "recipient_refused" in str(shop.ask("query.history", {"request_id": "typo"})), "the clerk sees the refusal")


def test_blocked_sender_loses_no_mail(installation, shop, mailboxes):
    start_notifier(installation, mailboxes)
    book(shop, mailboxes, "ana")
    mailboxes.refusals["*"] = UNCLEAR_REFUSAL
    shop.ask("booking.request", request("eva"))
    # The fourth attempt of each of the two mails is the first that could be final.
    eventually(lambda: mailboxes.refused >= 8, "the mails are retried")
    mailboxes.refusals.clear()
    book(shop, mailboxes, "eva")


def test_rejected_family_sees_its_flight_once(installation, shop, mailboxes):
    start_notifier(installation, mailboxes)
    schedule(shop, 10, seats=2)
    shop.ask("booking.group", {"group_id": "family", "requests": [request(name, "family@example.com", flight_id="F1") for name in "abc"]})
    assert eventually(lambda: mailboxes.mails)[0].text.count("Not booked: ") == 1
