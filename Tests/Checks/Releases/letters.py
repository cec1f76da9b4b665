"""Saves the streams and queues of the dead letters' store as JSON lines, and loads them. It knows neither format of the store."""

import base64
import datetime
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pika

from harness import HANG, Installation

from .releases import read_json_lines, write_json_lines

# The broker adds these at a delivery.
OF_DELIVERY = {"x-stream-offset", "x-delivery-count", "x-acquired-count"}


def connect(installation: Installation) -> pika.BlockingConnection:
    parameters = pika.URLParameters(installation.env["AMQP_URL"])
    parameters.heartbeat = 0
    parameters.socket_timeout = parameters.stack_timeout = HANG
    return pika.BlockingConnection(parameters)


def to_json(value: Any) -> Any:
    if isinstance(value, bytes):
        # Only large bodies, so that the others can be searched.
        name, data = ("$zlib", zlib.compress(value, 9)) if len(value) > 10_000 else ("$bytes", value)
        return {name: base64.b64encode(data).decode()}
    if isinstance(value, datetime.datetime):
        return {"$time": value.isoformat()}
    if isinstance(value, dict):
        return {name: to_json(field) for name, field in sorted(value.items()) if name not in OF_DELIVERY}
    if isinstance(value, list):
        return [to_json(element) for element in value]
    return value


def from_json(value: Any) -> Any:
    match value:
        case {"$zlib": text}:
            return zlib.decompress(base64.b64decode(text))
        case {"$bytes": text}:
            return base64.b64decode(text)
        case {"$time": text}:
            return datetime.datetime.fromisoformat(text)
        case dict():
            return {name: from_json(field) for name, field in value.items()}
        case list():
            return [from_json(element) for element in value]
    return value


def message_to_json(properties: pika.BasicProperties, body: bytes) -> Any:
    return to_json({"body": body, "properties": {name: value for name, value in vars(properties).items() if value}})


def save_letters(installation: Installation, folder: Path) -> None:
    """A line for each queue, followed by one for each of its messages. The services must have ended."""
    lines = []
    with connect(installation) as connection:
        for queue in sorted(installation.servers.api("GET", "queues", installation.name), key=lambda queue: queue["name"]):
            if queue["name"].startswith("dead-letter.store"):
                lines.append({"queue": queue["name"], "arguments": queue["arguments"]})
                lines += messages_in(queue, connection.channel())
    write_json_lines(folder / "letters.jsonl", lines)


def messages_in(queue: dict[str, Any], channel: Any) -> Iterator[Any]:
    channel.basic_qos(prefetch_count=10_000)
    channel.basic_publish("", queue["name"], b"the end", pika.BasicProperties(message_id="end"))
    arguments = {"x-stream-offset": "first"} if queue["type"] == "stream" else {}
    for _, properties, body in channel.consume(queue["name"], arguments=arguments, inactivity_timeout=HANG):
        assert body is not None, f"{queue['name']} delivers nothing"
        if body == b"the end":
            return
        yield message_to_json(properties, body)


def load_letters(installation: Installation, folder: Path) -> None:
    with connect(installation) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        for line in map(from_json, read_json_lines(folder / "letters.jsonl")):
            if "queue" in line:
                queue = channel.queue_declare(line["queue"], durable=True, arguments=line["arguments"]).method.queue
            else:
                channel.basic_publish("", queue, line["body"], pika.BasicProperties(**line["properties"]), mandatory=True)
