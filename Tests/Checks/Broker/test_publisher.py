"""`bookings publisher`"""

import contextlib
import json
import os
import subprocess

import pika

from broker import VHOST, api, bookings, connect, eventually, expect_refusal, logs_in, snapshot
from tools import HANG, ROOT


def may_publish(user, password, key="query.destinations"):
    with connect(user, password) as connection, contextlib.suppress(pika.exceptions.ChannelClosedByBroker):
        channel = connection.channel()
        channel.confirm_delivery()
        channel.basic_publish("bookings", key, b"{}")
        return True
    return False


def gets_closed(connection):
    with contextlib.suppress(pika.exceptions.AMQPConnectionError):
        connection.sleep(HANG)
    return connection.is_closed


def import_from_script(*arguments):
    done = subprocess.run([ROOT / "helm/publishers", *arguments], env={**os.environ, "VHOST": VHOST}, capture_output=True, check=True)
    api("POST", "definitions", **json.loads(done.stdout))


def listed():
    return [(row["name"], row["status"], row["keys"]) for row in bookings("publisher", "list")]


def check_life_cycle(report):
    report.heading("a publisher is added, paused, resumed, rotated and removed")
    before = snapshot()
    password = bookings("publisher", "add", "shop-7")[0]["password"]
    report.expect(may_publish("shop-7", password) and not may_publish("shop-7", password, "booking.cancel"), "it has a publisher's keys")
    added = snapshot()
    import_from_script("--keep-password", "shop-7")
    report.equal(snapshot() ^ added, set(), "helm/publishers has the same definitions")
    for command in ("pause", "resume", "rotate", "remove"):
        for name in ("shop7", "pricing"):
            expect_refusal(report, 1, "is not a publisher", "publisher", command, name)
    for status, text, name in [(1, "already has a user", "shop-7"), (64, "reserved", "operator"), (64, "1 to 64", "shop.*")]:
        expect_refusal(report, status, text, "publisher", "add", name)
    expect_refusal(report, 1, "is not set up", "publisher", "add", "shop-8", "--vhost", "/")

    connection = connect("shop-7", password)
    bookings("publisher", "pause", "shop-7")
    report.expect(gets_closed(connection) and not may_publish("shop-7", password), "a pause disconnects and stops the publisher")
    connection = connect("shop-7", password)
    leaked, password = password, bookings("publisher", "rotate", "shop-7")[0]["password"]
    report.expect(gets_closed(connection) and not logs_in("shop-7", leaked), "a rotation locks out the old password")
    report.equal(listed(), [("shop-7", "paused", "current")], "the publisher is still paused")
    bookings("publisher", "resume", "shop-7")
    report.expect(may_publish("shop-7", password), "the resumed publisher can publish")

    api("POST", "exchanges", VHOST, "booking_outcomes", "publish", routing_key="shop-7.confirmed", payload="{}",
        payload_encoding="string", properties={})
    expect_refusal(report, 1, "unread outcomes", "publisher", "remove", "shop-7")
    report.expect(eventually(lambda: bookings("publisher", "list")[0].get("unread") == 1), "the outcome is kept and listed")
    connection = connect("shop-7", password)
    bookings("publisher", "remove", "shop-7", "--discard-outcomes")
    report.expect(gets_closed(connection), "a removal disconnects the publisher")
    report.equal(snapshot() ^ before, set(), "nothing remains")


def check_upgrade(report):
    report.heading("setup updates the publishers, and keeps their state")
    import_from_script("--old-keys", "old")
    import_from_script("paused", "locked")
    import_from_script("--pause", "paused")
    api("DELETE", "permissions", VHOST, "locked")
    before = snapshot()
    api("PUT", "topic-permissions", VHOST, "old", exchange="bookings", write=r"^(booking\.(request|cancel))$", read="^$")
    api("PUT", "topic-permissions", VHOST, "paused", exchange="bookings", write=r"^booking\.request$", read="^$")
    api("PUT", "permissions", VHOST, "paused", configure="", write="", read="")
    bookings("broker", "setup")
    report.equal(snapshot() ^ before, set(), "the permissions are current")
    report.equal(listed(), [("locked", "paused", "current"), ("old", "active", "old"), ("paused", "paused", "current")], "the states are kept")
    api("PUT", "permissions", "/", "paused", configure="", write="", read="")
    bookings("publisher", "remove", "paused")
    report.equal([item["vhost"] for item in api("GET", "users", "paused", "permissions")], ["/"], "a removal spares other virtual hosts")
    report.equal(len(listed()), 2, "the removed publisher is not listed")
