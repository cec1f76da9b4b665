"""The rehearsals of docs/integrating/shop.md. The page supplies the flights and the operator's commands."""

import contextlib
import json
import re
import uuid

from Checkout.shop import Shop, request
from harness import HANG, eventually


class Rehearsals:
    """Each rehearsal checks the last column of its row."""

    def __init__(self, installation, operator, name, url):
        self.installation, self.operator, self.name = installation, operator, name
        self.url = f"{url}?socket_timeout={HANG}&stack_timeout={HANG}"
        self.shop = Shop(self.url)

    def run(self, section, flight_id):
        """Runs the rows of the section's table in their order. `flight_id` is for a row that names no flight."""
        methods = {"a pending booking": self.pending_booking, "a changed price": self.changed_price,
                   "a full flight": self.full_flight, "a lost reply": self.lost_reply,
                   "a cancelled flight": self.cancelled_flight}
        rows = re.findall(r"(?m)^\| (.+?) \| (.+?) \|", section)[1:]
        assert sorted(title for title, _ in rows) == sorted(methods)
        with self.shop.connection:
            for title, steps in rows:
                flights = re.findall(r"\bCM\d+", steps) or [flight_id]
                methods[title](flights[0], re.findall(r"`((?:bookings|docker) .+?)`", steps))

    def pending_booking(self, flight_id, commands):
        assert commands == ["docker compose stop pricing", "docker compose start pricing"]
        key, group = f"booking.group.{self.name}", self.group(flight_id)
        with self.stopped("pricing"):
            token = self.shop.send(key, group)
            eventually(lambda: self.ask("query.history", first_of(group)).get("waits_for") == "price")
            assert token not in self.shop.replies
            assert statuses(self.shop.reply(self.shop.send(key, group, token=token))) == ["pending"]
        assert statuses(self.shop.reply(token)) == ["confirmed"]

    def changed_price(self, flight_id, commands):
        price = self.search(flight_id)["total_price"]
        self.operator.paste(*commands)
        [booking] = self.ask("booking.group", self.group(flight_id, expected_total=price))["bookings"]
        assert booking["reason"] == "price_changed"
        assert booking["current_total"] == self.search(flight_id)["total_price"] != price

    def full_flight(self, flight_id, commands):
        self.operator.paste(*commands)
        assert self.search(flight_id)["seats_free"] == 1
        hold = {"hold_id": uuid.uuid4().hex, "flights": [{"flight_id": flight_id, "seats": 2}]}
        assert self.ask("seats.hold", hold)["code"] == "flight_full"
        bookings = self.ask("booking.group", self.group(flight_id, seats=2))["bookings"]
        assert sorted(booking["reason"] for booking in bookings) == ["flight_full", "group"]

    def lost_reply(self, flight_id, _):
        group, lost = self.group(flight_id), Shop(self.url)
        with lost.connection:
            lost.send(f"booking.group.{self.name}", group)
        number = eventually(lambda: self.ask("query.booking", first_of(group)).get("booking_number"))
        [booking] = self.ask("booking.group", group)["bookings"]
        assert (booking["status"], booking["booking_number"]) == ("confirmed", number)

    def cancelled_flight(self, flight_id, commands):
        group = self.group(flight_id)
        assert statuses(self.ask("booking.group", group)) == ["confirmed"]
        self.operator.paste(*commands)
        wanted = {**first_of(group), "event": "booking.cancelled", "reason": "flight_cancelled"}
        # Without acknowledgements, so that the events remain for the listener of a later page.
        with self.shop.connection.channel() as channel:
            for _, _, body in channel.consume(f"{self.name}.outcomes", inactivity_timeout=HANG):
                assert body, f"no event {wanted}"
                if wanted.items() <= json.loads(body).items():
                    break

    def ask(self, key, body):
        return self.shop.ask(f"{key}.{self.name}", body)

    def search(self, flight_id):
        """Finds the flight as a shop does, by its route."""
        flight = self.ask("query.flight", {"flight_id": flight_id})
        assert "origin" in flight, f"a search by route cannot find {flight_id}"
        query = {"origin": flight["origin"], "destination": flight["destination"], "seats": 1}
        return {found["flight_id"]: found for found in self.ask("query.flights", query)["flights"]}[flight_id]

    def group(self, flight_id, seats=1, **fields):
        key, flight = uuid.uuid4().hex, self.ask("query.flight", {"flight_id": flight_id})
        fields |= {"flight_id": flight_id, "destination": flight["destination"]}
        return {"group_id": key, "requests": [request(f"{key}.{number}", **fields) for number in range(seats)]}

    @contextlib.contextmanager
    def stopped(self, name):
        for service in self.installation.services:
            if service.name == name:
                service.stop()
        try:
            yield
        finally:
            self.installation.start_all([name])


def first_of(group):
    return {"request_id": group["requests"][0]["request_id"]}


def statuses(reply):
    return [booking["status"] for booking in reply["bookings"]]
