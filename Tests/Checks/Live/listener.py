"""Publishes commands and queries, and validates all events and answers of the services."""

import calendar
import collections
import contextlib
import json
import secrets
import time
from collections.abc import Callable, Iterator
from typing import Any

import pika

from harness import HANG
from PublishedContract.contract import CONTRACT, amqp_binding

from .users import connect

PUBLISHER = "contract-check"
PERSISTENT = pika.spec.PERSISTENT_DELIVERY_MODE
EXCHANGES = [(amqp_binding(channel)["exchange"]["name"], channel)
             for channel in CONTRACT.channels.values() if "exchange" in amqp_binding(channel)]
EXCHANGE_OF = {message["name"]: exchange for exchange, channel in EXCHANGES if "x-bound-to" not in channel
               for message in channel["messages"].values()}
ROUTES = CONTRACT.files["routes.json"]
# The commands and queries that other programs send, and those that also have the form KEY.PUBLISHER.
REQUEST_KEYS = {route["key"] for route in ROUTES if route["senders"]}
NAMED_KEYS = {route["key"] for route in ROUTES if "named" in route}
# Unlike events, messages between the services may differ when they are published again.
SERVICE_KEYS = {route["key"] for route in ROUTES if route["internal"]} - REQUEST_KEYS


class Listener:
    """A connection with one queue for answers, and one for all other messages. An invalid message fails the test that waits."""

    def __init__(self) -> None:
        self.seen: dict = collections.defaultdict(set)
        self.answers: dict = {}
        self.letters: dict = {}
        self.outcomes: dict = {}
        self.between: dict = {}
        self.sent: dict = {}
        self.received: collections.deque = collections.deque()
        self.timeout = HANG

    @contextlib.contextmanager
    def connected(self, url: str) -> Iterator[None]:
        with connect(url) as self.connection:
            self.channel = self.connection.channel()
            self.channel.confirm_delivery()
            self.reply_to = self._consume(set(), self._answer)
            self._consume({exchange for exchange, _ in EXCHANGES}, self._event)
            yield
            # Also validates messages that no test has waited for.
            self.connection.sleep(1)
            self._receive()

    def publish(self, routing_key: str, body: Any, answered: bool = True) -> str:
        """Publishes a command or query, and returns its correlation id."""
        token = secrets.token_hex(8)
        trace = f"00-{secrets.token_hex(16)}-{token}-01"
        self.sent[token] = (_plain_key(routing_key), trace)
        properties = pika.BasicProperties(
            content_type="application/json", delivery_mode=PERSISTENT, message_id=token, type=routing_key,
            app_id=PUBLISHER, timestamp=int(time.time()), correlation_id=token,
            reply_to=self.reply_to if answered else None, headers={"traceparent": trace})
        self.channel.basic_publish("bookings", routing_key, to_bytes(body), properties, mandatory=True)
        return token

    def wait(self, found: Callable[[], Any], what: str) -> Any:
        """Receives messages until `found` returns a result."""
        deadline = time.monotonic() + self.timeout
        while (result := found()) is None:
            if time.monotonic() > deadline:
                self.timeout = 5  # The run has failed, so the remaining tests need not wait as long.
                raise TimeoutError(what)
            self._receive()
        return result

    def _consume(self, exchanges: set[str], handle: Callable) -> str:
        """Consumes a new exclusive queue that is bound to these exchanges."""
        queue = self.channel.queue_declare("", exclusive=True).method.queue
        for exchange in exchanges:
            self.channel.queue_bind(queue, exchange, "#")
        self.channel.basic_consume(queue, lambda _, *message: self.received.append((handle, message)), auto_ack=True)
        return queue

    def _receive(self) -> None:
        self.connection.process_data_events(time_limit=0.1)
        while self.received:
            handle, message = self.received.popleft()
            handle(*message)

    def _answer(self, method, properties, body) -> None:
        question, _ = self.sent[properties.correlation_id]
        assert (method.exchange, properties.type) == ("", f"{question}.answer")
        self.answers[properties.correlation_id] = self._validated(body, properties, "answer")

    def _event(self, method, properties, body) -> None:
        if method.exchange == "dead-letters":
            headers = {key: value for key, value in properties.headers.items() if key.startswith("caramelo-")}
            _assert_valid(headers, "dead-letter.headers")
            assert (headers["caramelo-queue"], properties.delivery_mode) == (method.routing_key, PERSISTENT)
            self.letters[properties.correlation_id] = (headers, body)
        elif method.exchange == "event_bundles" and method.routing_key.startswith("bundled."):
            _assert_valid_bundle(method.routing_key.removeprefix("bundled."), json.loads(body.decode()))
        elif _plain_key(method.routing_key) not in REQUEST_KEYS:
            name, event = properties.type, json.loads(body.decode())
            key, exchange = name, method.exchange
            if method.exchange == "event_bundles":
                key, exchange = f"{event['publisher']}.{event['event'].removeprefix('booking.')}", "booking_notifications"
            assert (EXCHANGE_OF[name], method.routing_key) == (exchange, key)
            if name in SERVICE_KEYS:
                self.between[name] = event
                _assert_valid(event, name)
                return
            self._validated(body, properties, "event")
            assert properties.message_id == event["event_id"]
            assert properties.timestamp == calendar.timegm(time.strptime(event["occurred_at"][:19], "%Y-%m-%dT%H:%M:%S"))
            assert body == self.outcomes.setdefault(event["event_id"], body), "a repeated event has the same bytes"

    def _validated(self, body: bytes, properties, kind: str) -> dict:
        message = json.loads(body.decode())
        _assert_valid(message, properties.type)
        names = ("content_type", "message_id", "type", "timestamp", "app_id", "correlation_id", "delivery_mode")
        given = {name: getattr(properties, name) for name in names if getattr(properties, name) is not None}
        _assert_valid(given, f"properties#/$defs/{kind}", strict=False)
        assert properties.correlation_id in self.sent, f"{properties.type} has the correlation_id of its cause"
        assert properties.headers["traceparent"] == self.sent[properties.correlation_id][1], properties.type
        self.seen[properties.type].add(message.get("code") or message.get("reason") or message.get("status"))
        return message


def to_bytes(body) -> bytes:
    return body if isinstance(body, bytes) else json.dumps(body, ensure_ascii=False).encode()


def _plain_key(routing_key: str) -> str:
    """The routing key without a publisher's name."""
    key = routing_key.rpartition(".")[0]
    return key if key in NAMED_KEYS else routing_key


def _assert_valid(body: dict, schema: str, strict: bool = True) -> None:
    errors = CONTRACT.errors(body, schema, strict)
    assert not errors, f"{schema}: {'; '.join(errors)} in {body!r}"


def _assert_valid_bundle(name: str, message: dict) -> None:
    """Checks events between the services: several in a bundle, or a single one."""
    events = [message]
    if "events" in message:
        _assert_valid(message, "bundle")
        events = [event["body"] for event in message["events"]]
    for event in events:
        if event.pop("in_trip_mail", False):
            assert "email" not in event, "the previous release would send a second mail"
            event["email"] = "unmailed@example.com"
        if name == "booking.rejected":
            event = {"destination": "unregistered ones are left out", "reason": "group", **event}
            # Without an address, the rejection for another price than the expected one, or for a passenger who has a seat, is not mailed.
            if event["reason"] in ("price_changed", "no_promotion", "already_seated", "hold_used") or "group_id" in event:
                event.setdefault("email", "unmailed@example.com")
        _assert_valid(event, name)
