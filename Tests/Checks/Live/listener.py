"""Publishes commands and queries, and validates all events and answers of the services."""

import calendar
import json
import secrets
import time

import pika

PERSISTENT = pika.spec.PERSISTENT_DELIVERY_MODE


class Silence(Exception):
    """An expected message didn't arrive. Later checks would only wait too."""


class Listener:
    """A connection with one queue for answers, and one for all other messages."""

    def __init__(self, contract, report, parameters, timeout):
        self.contract, self.report, self.timeout = contract, report, timeout
        self.connection = pika.BlockingConnection(parameters)
        self.channel = self.connection.channel()
        self.channel.confirm_delivery()
        channels = contract.channels().values()
        amqp = [(channel, channel["bindings"]["amqp"]) for channel in channels if "bindings" in channel]
        # The exchange of each message type.
        self.exchange_of = {
            message["name"]: binding["exchange"]["name"]
            for channel, binding in amqp if "exchange" in binding and "x-bound-to" not in channel
            for message in channel["messages"].values()
        }
        routes = contract.files["routes.json"]
        # The commands and queries that other programs send, and those that also have the form KEY.PUBLISHER.
        self.request_keys = {route["key"] for route in routes if route["senders"]}
        self.named_keys = {route["key"] for route in routes if "named" in route}
        # Unlike events, messages between the services may differ when they are published again.
        self.service_keys = {route["key"] for route in routes if route["internal"]} - self.request_keys
        self.seen: dict = {}
        self.answers: dict = {}
        self.letters: dict = {}
        self.outcomes: dict = {}
        self.between: dict = {}
        self.sent: dict = {}
        self.reply_to = self._consume([], self._answer)
        exchanges = sorted({binding["exchange"]["name"] for _, binding in amqp if "exchange" in binding})
        self._consume(exchanges, self._event)

    def close(self) -> None:
        self.connection.close()

    def _consume(self, exchanges, handle) -> str:
        """Consumes a new exclusive queue that is bound to these exchanges."""
        queue = self.channel.queue_declare("", exclusive=True).method.queue
        for exchange in exchanges:
            self.channel.queue_bind(queue, exchange, "#")
        self.channel.basic_consume(queue, handle, auto_ack=True)
        return queue

    def _plain_key(self, routing_key) -> str:
        """The routing key without a publisher's name."""
        key = routing_key.rpartition(".")[0]
        return key if key in self.named_keys else routing_key

    # --- sending

    def publish(self, routing_key, body, answered=True, message_id=None) -> str:
        """Publishes a command or query, and returns its correlation id."""
        token = secrets.token_hex(8)
        trace = f"00-{secrets.token_hex(16)}-{token}-01"
        self.sent[token] = (self._plain_key(routing_key), trace)
        properties = pika.BasicProperties(
            content_type="application/json", delivery_mode=PERSISTENT, message_id=message_id or token, type=routing_key,
            app_id="contract-check", timestamp=int(time.time()), correlation_id=token,
            reply_to=self.reply_to if answered else None, headers={"traceparent": trace})
        self.channel.basic_publish("bookings", routing_key, to_bytes(body), properties, mandatory=True)
        return token

    def wait(self, found, what):
        """Waits until `found` returns a result."""
        end = time.monotonic() + self.timeout
        while True:
            result = found()
            if result is not None:
                return result
            if time.monotonic() > end:
                raise Silence(what)
            self.connection.process_data_events(time_limit=0.1)

    def settle(self, seconds) -> None:
        """Receives messages for a time."""
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            self.connection.process_data_events(time_limit=0.1)

    def ask(self, routing_key, body, what):
        """Sends a command or query, and returns the answer."""
        token = self.publish(routing_key, body)
        return self.wait(lambda: self.answers.get(token), f"{what}: an answer to {routing_key}")

    # --- receiving

    def _answer(self, _channel, method, properties, body) -> None:
        question, _ = self.sent.get(properties.correlation_id, ("", ""))
        what, answer = f"answer to {question}", from_json(body)
        self.report.equal(method.exchange, "", f"{what} comes through the default exchange")
        if self.report.expect(question, "an answer's correlation_id is that of a question"):
            self.report.equal(properties.type, f"{question}.answer", f"{what}: type")
            self._validate(answer, properties, f"{question}.answer", "answer", what)
            self._see(f"{question}.answer", answer)
        self.answers[properties.correlation_id] = answer

    def _event(self, _channel, method, properties, body) -> None:
        if method.exchange == "dead-letters":
            self._dead_letter(method, properties, body)
        elif method.exchange == "event_bundles" and method.routing_key.startswith("bundled."):
            self._bundle(method.routing_key.removeprefix("bundled."), from_json(body))
        elif self._plain_key(method.routing_key) in self.request_keys:
            pass  # Published by this check.
        else:
            name, event = properties.type, from_json(body)
            what = f"message {name} on {method.exchange}"
            if method.exchange == "event_bundles":
                status = event["event"].removeprefix("booking.")
                key, place = f"{event['publisher']}.{status}", "booking_notifications"
            else:
                key, place = name, method.exchange
            if not self.report.equal(self.exchange_of.get(name), place, f"{what} belongs there"):
                return
            self.report.equal(method.routing_key, key, f"{what}: routing key")
            if name in self.service_keys:
                self.between[name] = event
                errors = self.contract.errors(event, name, strict=True)
                self.report.expect(not errors, what, "; ".join(errors))
                return
            self._validate(event, properties, name, "event", what)
            self._see(name, event)
            if isinstance(event, dict):
                self.report.equal(properties.message_id, event.get("event_id"), f"{what}: message_id")
                self.report.equal(properties.timestamp, _seconds(event.get("occurred_at")), f"{what}: timestamp")
                earlier = self.outcomes.setdefault(event.get("event_id"), body)
                self.report.equal(body, earlier, f"{what}: the same bytes each time")

    def _bundle(self, name, message) -> None:
        """Checks events between the services: several in a bundle, or a single one."""
        what, events = f"bundle of {name}", [message]
        if "events" in message:
            errors = self.contract.errors(message, "bundle", strict=True)
            self.report.expect(not errors, what, "; ".join(errors))
            events = [event["body"] for event in message["events"]]
        for event in events:
            # Stands for the reason of that name, which versions before 0.3 can't read.
            event.pop("flight_cancelled", None)
            if name == "booking.rejected":
                event = {"destination": "unregistered ones are left out", "reason": "group", **event}
                # Without an address, the rejection for a changed price is not mailed.
                if event["reason"] == "price_changed" or "group_id" in event:
                    event.setdefault("email", "unmailed@example.com")
            errors = self.contract.errors(event, name, strict=True)
            self.report.expect(not errors, f"event of a {what}", "; ".join(errors))

    def _dead_letter(self, method, properties, body) -> None:
        headers = {key: value for key, value in (properties.headers or {}).items() if key.startswith("caramelo-")}
        errors = self.contract.errors(headers, "dead-letter.headers", strict=True)
        self.report.expect(not errors, f"dead letter {headers}", "; ".join(errors))
        self.report.equal(headers.get("caramelo-queue"), method.routing_key, "dead letter: the queue it came from")
        self.report.equal(properties.delivery_mode, PERSISTENT, "dead letter: delivery_mode")
        self.letters[properties.correlation_id] = (headers, body)

    def _validate(self, body, properties, schema, kind, what) -> None:
        errors = self.contract.errors(body, schema, strict=True)
        self.report.expect(not errors, what, f"{'; '.join(errors)} in {body!r}")
        given = {name: getattr(properties, name) for name in (
            "content_type", "message_id", "type", "timestamp", "app_id", "correlation_id", "delivery_mode")}
        given = {name: value for name, value in given.items() if value is not None}
        errors = self.contract.errors(given, f"properties#/$defs/{kind}")
        self.report.expect(not errors, f"{what}: properties", "; ".join(errors))
        if self.report.expect(properties.correlation_id in self.sent, f"{what}: correlation_id is that of its cause"):
            trace = (properties.headers or {}).get("traceparent")
            expected = self.sent[properties.correlation_id][1]
            self.report.equal(trace, expected, f"{what}: traceparent is that of its cause")

    def _see(self, name, body) -> None:
        kinds = self.seen.setdefault(name, set())
        if isinstance(body, dict):
            kinds.add(body.get("code") or body.get("reason") or body.get("status") or "")


def to_bytes(body) -> bytes:
    return body if isinstance(body, bytes) else json.dumps(body, ensure_ascii=False).encode()


def from_json(body: bytes):
    try:
        return json.loads(body.decode("utf-8"))
    except ValueError as error:
        return f"not JSON: {error}"


def _seconds(time_text):
    """Converts a time in a message to seconds since 1970."""
    try:
        return calendar.timegm(time.strptime(time_text[:19], "%Y-%m-%dT%H:%M:%S"))
    except (TypeError, ValueError):
        return None
