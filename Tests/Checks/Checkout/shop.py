"""A publisher that sends the commands of these tests, and keeps their replies."""

import json
import time
import uuid

import pytest

from harness import HANG

pika = pytest.importorskip("pika", reason="python3-pika is not installed")


class Shop:
    def __init__(self, url):
        parameters = pika.URLParameters(url)
        parameters.heartbeat = 0
        self.connection = pika.BlockingConnection(parameters)
        self.channel = self.connection.channel()
        self.channel.confirm_delivery()
        self.replies = {}
        self.queue = self.channel.queue_declare("", exclusive=True).method.queue
        self.channel.basic_consume(self.queue, self._receive, auto_ack=True)

    def send(self, key, body, priority=None, wants_reply=True, token=None):
        """Publishes a command, and returns the token of its reply."""
        token = token or uuid.uuid4().hex
        properties = pika.BasicProperties(
            delivery_mode=2, message_id=token, correlation_id=token, reply_to=self.queue if wants_reply else None, priority=priority)
        self.channel.basic_publish("bookings", key, json.dumps(body), properties, mandatory=True)
        return token

    def reply(self, token, seconds=HANG):
        """Returns None if the reply does not arrive in time."""
        end = time.monotonic() + seconds
        while token not in self.replies and time.monotonic() < end:
            self.connection.process_data_events(0.02)
        return self.replies.pop(token, None)

    def ask(self, key, body, priority=None):
        """Returns the final reply. A killed replica can lose a reply, so the command is repeated with the same id."""
        token, end = uuid.uuid4().hex, time.monotonic() + HANG
        while time.monotonic() < end:
            reply = self.reply(self.send(key, body, priority, token=token), seconds=3)
            if reply and not any(booking.get("status") == "pending" for booking in reply.get("bookings", [reply])):
                return reply
        raise AssertionError(f"no reply to {key}")

    def _receive(self, _channel, _method, properties, body):
        self.replies[properties.correlation_id] = json.loads(body)


def request(request_id, email=None, **fields):
    return {
        "request_id": request_id, "passenger_name": "Ana Gómez", "passenger_age": 34, "email": email or f"{request_id}@example.com",
        "destination": "Cali", **fields}
