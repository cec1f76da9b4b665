"""queues.yaml: the services' queues.

`x-queue` holds what AsyncAPI's AMQP binding lacks: the declaration's arguments, the bindings and the consumer.
"""

from .messages import references
from .sources import BASE, BINDING_VERSION, ROUTES, TOPOLOGY, Node, identifier, queues_of_kind, ref

# Released channel identifiers that do not follow from the queue's name. A new queue needs no entry.
RELEASED_IDS = {
    "booking-intake.priced": "bookingIntakePricesQueue",
    "pricing.accepted": "pricingBookingsQueue",
    "candy-accounting.confirmed": "candyAccountingOutcomesQueue",
    "stats.settled": "statsEventsQueue",
    "notifier.settled": "notifierOutcomesQueue",
    "notifier.changed": "notifierChangesQueue",
}


def _arguments(queue: str) -> Node:
    """The arguments of a queue's declaration, beginning with the queue type and the time to live."""
    rows = [row for row in TOPOLOGY["arguments"] if row["queue"] == queue]
    rows.sort(key=lambda row: (row["name"] != "x-queue-type", row["name"] != "x-message-ttl"))
    return {row["name"]: row.get("number", row.get("text")) for row in rows}


def _bindings(queue: str) -> list[Node]:
    keys: dict[str, list[str]] = {}
    for binding in TOPOLOGY["bindings"]:
        if binding["type"] == "queue" and binding["destination"] == queue:
            keys.setdefault(binding["source"], []).append(binding["key"])
    return [{"exchange": exchange, "routingKeys": keys[exchange]} for exchange in sorted(keys)]


def _channel(address: str, description: str, facts: Node) -> Node:
    queue = {"name": address, "durable": True, "exclusive": False, "autoDelete": False, "vhost": "/"}
    return {
        "address": address,
        "description": description,
        "bindings": {"amqp": {"is": "queue", "queue": queue, "bindingVersion": BINDING_VERSION}},
        "x-internal": True,
        "x-queue": facts,
    }


def _service_queue(name: str, description: str) -> Node:
    arguments = _arguments(name)
    if milliseconds := arguments.get("x-message-ttl"):
        description += f" Messages expire after {milliseconds // 1000} s."
    consumer = "dead-letter" if name == "dead-letters" else name.partition(".")[0]
    channel = _channel(name, description, {"consumer": consumer, "arguments": arguments, "bindings": _bindings(name)})
    if routes := [route for route in ROUTES if name in (*route["queues"], route.get("named", {}).get("queue"))]:
        channel["messages"] = references(routes)
    return channel


def _quarantines() -> Node:
    guarded = queues_of_kind("guarded")
    facts = {"arguments": _arguments(f"{guarded[0]}.quarantine"), "bindings": []}
    return _channel("{queue}.quarantine", BASE["quarantines"], facts) | {"parameters": {"queue": {"enum": guarded}}}


def _retries() -> Node:
    address = "retry.{delay}"
    schedules: dict[str, dict[str, int]] = {}
    for row in TOPOLOGY["retries"]:
        schedule = schedules.setdefault(f"FAST_RETRY={int(row['fast'])}", {})
        schedule[row["queue"].removeprefix("retry.")] = row["milliseconds"]
    facts = {
        "arguments": _arguments(TOPOLOGY["retries"][0]["queue"]) | {"x-message-ttl": "{milliseconds}"},
        "bindings": [{"exchange": address, "routingKeys": [""]}],
    }
    return _channel(address, BASE["retries"], facts) | {
        "parameters": {"delay": {"enum": [delay for schedule in schedules.values() for delay in schedule]}},
        "x-exchange": {"name": address, "type": "fanout", "durable": True, "autoDelete": False},
        "x-delays": schedules,
    }


def generate() -> Node:
    channels = {}
    for queue in TOPOLOGY["queues"]:
        name = queue["name"]
        channels[RELEASED_IDS.get(name, identifier(name, "queue"))] = _service_queue(name, queue["summary"])
    # Dead letters have no route, and the streams that store them are created at run time.
    for name in ("deadLettersQueue", "deadLetterStoreQueue"):
        channels[name]["messages"] = {"deadLetter": ref("events.yaml#/deadLetter")}
    channels["deadLetterStoreQueue"]["x-queue"]["makes"] = "dead-letter.store.*"
    return channels | {"quarantines": _quarantines(), "retries": _retries()}
