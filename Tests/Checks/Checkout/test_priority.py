"""A request or group with the AMQP priority 5 passes a bulk load, and all other promises still hold."""

import pytest

from harness import Installation, eventually, psql

from .shop import Shop, request

BULK = 2_500


def command(key, name):
    return request(name) if key == "booking.request" else {"group_id": name, "requests": [request(name)]}


def count(installation, condition):
    return int(psql(installation.env["DATABASE_URL"], f"SELECT count(*) FROM bookings WHERE {condition}"))


def rabbitmq_major_version(servers):
    return int(servers.api("GET", "overview")["rabbitmq_version"].partition(".")[0])


@pytest.mark.parametrize("key", ["booking.request", "booking.group.shop-7"])
def test_passes_a_backlog(key, servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        installation.start_all(["pricing"])
        shop = Shop(installation.env["AMQP_URL"])
        for number in range(BULK):
            shop.send(key, command(key, f"bulk-{number}"), wants_reply=False)
        interactive = shop.send(key, command(key, "interactive"), priority=5)
        # These commands reach the inbox long before the last request of the backlog is stored.
        last = f"bulk-{BULK - 1}"
        changes = [shop.send("booking.change", {"request_id": last, "passenger_name": name}) for name in ("First", "Second")]
        cancellation = shop.send("booking.cancel", {"request_id": "interactive"})
        unknown = shop.send("booking.cancel", {"request_id": "unknown"})
        installation.start_all(["booking-intake", "booking-intake"])

        assert "pending" not in str(shop.reply(interactive))
        assert [shop.reply(token)["ok"] for token in (*changes, cancellation)] == [True] * 3
        assert shop.reply(unknown)["code"] == "not_found"
        assert shop.ask("query.booking", {"request_id": last})["passenger_name"] == "Second"

        eventually(lambda: count(installation, "status = 'confirmed'") == BULK, "the bulk load is confirmed")
        assert count(installation, "status = 'cancelled'") == 1
        if rabbitmq_major_version(servers) >= 4:
            assert count(installation, "number < (SELECT number FROM bookings WHERE request_id = 'interactive')") < BULK / 2


def test_passes_pending_bookings(servers, binaries):
    """booking-intake stores a bulk load faster than it confirms the bookings, so the backlog moves to later queues."""
    with Installation.isolated(servers, binaries) as installation:
        installation.start_all(["booking-intake", "booking-intake"])
        shop = Shop(installation.env["AMQP_URL"])
        for number in range(BULK):
            shop.send("booking.request", request(f"bulk-{number}"), wants_reply=False)
        eventually(lambda: count(installation, "true") == BULK, "the bulk load is stored")
        shop.send("booking.group.shop-7", command("booking.group", "interactive"), priority=5)
        eventually(lambda: count(installation, "true") == BULK + 1, "the group is stored")
        installation.start_all(["pricing"])

        eventually(lambda: count(installation, "status = 'confirmed'") == BULK + 1, "all bookings are confirmed")
        if rabbitmq_major_version(servers) >= 4:
            assert count(installation, "settled_at < (SELECT settled_at FROM bookings WHERE request_id = 'interactive')") < BULK / 2
