"""Saves the broker's topology and the messages that wait in its queues, and loads them. letters.py saves the dead letters."""

import contextlib
import itertools
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pika

from harness import HANG, Installation

from .letters import connect, from_json, message_to_json
from .releases import read_json_lines, write_json_lines

# The retry queue in which the recording stops failed messages.
RETRY_QUEUE = "retry.3s"
# The keys of a declaration in the management API, by its kind.
TOPOLOGY = {
    "exchanges": ["name", "type", "arguments"],
    "queues": ["name", "arguments"],
    "bindings": ["source", "destination_type", "destination", "routing_key"],
}


def topology_of(installation: Installation) -> dict[str, list[dict[str, Any]]]:
    """What the services have declared, without the broker's own objects and the streams."""
    def is_declared(item: dict[str, Any]) -> bool:
        name = item.get("name", item.get("source"))
        return bool(name) and item.get("durable", True) and not name.startswith(("amq.", "dead-letter.store", "booking-intake.database"))

    return {
        kind: [{key: item[key] for key in keys} for item in installation.servers.api("GET", kind, installation.name) if is_declared(item)]
        for kind, keys in TOPOLOGY.items()}


def line_of(queue: str, delivery: Any, properties: pika.BasicProperties, body: bytes) -> dict[str, Any]:
    return {"queue": queue, "exchange": delivery.exchange, "routing_key": delivery.routing_key, **message_to_json(properties, body)}


@contextlib.contextmanager
def saving_queues(installation: Installation, folder: Path) -> Iterator[None]:
    """Saves the queues at the end of the block, in which the services must end.

    Meanwhile a consumer that acknowledges nothing keeps the messages of RETRY_QUEUE from expiring.
    """
    lines = []
    with connect(installation) as connection:
        connection.channel().basic_consume(RETRY_QUEUE, lambda _, *message: lines.append(line_of(RETRY_QUEUE, *message)))
        yield
        topology, channel = topology_of(installation), connection.channel()
        for queue in topology["queues"]:
            # Queries would expire, and their senders are gone.
            if "x-message-ttl" in queue["arguments"] and "x-dead-letter-exchange" not in queue["arguments"]:
                continue
            count = channel.queue_declare(queue["name"], passive=True).method.message_count
            messages = itertools.islice(channel.consume(queue["name"], inactivity_timeout=HANG), count)
            lines += [line_of(queue["name"], *message) for message in messages]
            channel.cancel()
        connection.process_data_events()
    write_json_lines(folder / "topology.jsonl", ({"kind": kind} | item for kind, items in topology.items() for item in items))
    write_json_lines(folder / "queues.jsonl", lines)


def load_queues(installation: Installation, folder: Path) -> None:
    """Leaves the broker as the release left it, including the bindings that today's services no longer declare."""
    topology = read_json_lines(folder / "topology.jsonl")
    with connect(installation) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        for item in topology:
            if item["kind"] == "exchanges":
                channel.exchange_declare(item["name"], item["type"], durable=True, arguments=item["arguments"])
            elif item["kind"] == "queues":
                channel.queue_declare(item["name"], durable=True, arguments=item["arguments"])
        for line in read_json_lines(folder / "queues.jsonl"):
            put_back(from_json(line), channel)
        for item in topology:
            if item["kind"] == "bindings":
                bind = channel.queue_bind if item["destination_type"] == "queue" else channel.exchange_bind
                bind(item["destination"], item["source"], item["routing_key"])


def put_back(line: dict[str, Any], channel: Any) -> None:
    """Publishes with the original exchange and routing key. The only binding leads to the message's own queue."""
    queue, exchange, key = line["queue"], line["exchange"], line["routing_key"]
    if exchange:
        channel.queue_bind(queue, exchange, key)
    channel.basic_publish(exchange, key, line["body"], pika.BasicProperties(**line["properties"]), mandatory=True)
    if exchange:
        channel.queue_unbind(queue, exchange, key)
