"""The shop's connection to the broker. AMQP_URL has the login of a publisher."""

import json
import os
import uuid
from typing import Any

import pika

URL = os.environ.get("AMQP_URL") or "amqp://guest:guest@127.0.0.1:5672/"


class Shop:
    """A connection to the broker. Every routing key ends in the publisher's login, which the broker verifies."""

    def __init__(self) -> None:
        parameters = pika.URLParameters(URL)
        self.name: str = parameters.credentials.username
        self.connection = pika.BlockingConnection(parameters)
        self.channel = self.connection.channel()
        self.channel.confirm_delivery()  # from now on basic_publish raises on a nack, and on a return
        self.replies: str = self.channel.queue_declare("", exclusive=True).method.queue
        self.outcomes = f"{self.name}.outcomes"

    def publish(self, key: str, body: str, identity: str, reply_to: str, priority: int | None = None) -> None:
        """Returns when the broker has the message."""
        properties = pika.BasicProperties(
            content_type="application/json", delivery_mode=2, message_id=identity, correlation_id=identity,
            reply_to=reply_to, priority=priority)
        self.channel.basic_publish("bookings", f"{key}.{self.name}", body.encode(), properties, mandatory=True)

    def ask(self, key: str, body: dict[str, Any]) -> dict[str, Any]:
        """Returns the final reply. A reply can be lost, so the same message is sent again after a timeout."""
        identity = str(uuid.uuid4())
        # A customer is waiting, so a booking passes any bulk load. Other commands must have no priority.
        priority = 5 if key in ("booking.request", "booking.group") else None
        for _ in range(10):
            self.publish(key, json.dumps(body), identity, self.replies, priority)
            for _, properties, answer in self.channel.consume(self.replies, auto_ack=True, inactivity_timeout=5):
                if answer is None:
                    break
                found = json.loads(answer)
                is_pending = key in ("booking.request", "booking.group", "trip.exchange") and any(
                    booking.get("status") == "pending" for booking in found.get("bookings", [found]))
                if properties.correlation_id == identity and not is_pending:
                    return dict(found)
        raise TimeoutError(f"no answer to {key}")
