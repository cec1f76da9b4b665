#!/usr/bin/python3
"""Writes docs/reference/wiring.md from the table of routes and the topology."""

import json
import sys
from collections.abc import Sequence
from typing import Any, NamedTuple

import output
import services

FOLDER = output.ROOT / "Shared" / "AsyncAPI"
ROUTES: dict[str, dict[str, Any]] = {
    row["key"]: row for row in json.loads((FOLDER / "routes.json").read_text(encoding="utf-8"))}
TOPOLOGY: dict[str, Any] = json.loads((FOLDER / "topology.json").read_text(encoding="utf-8"))
EXCHANGE_TYPES: dict[str, str] = {exchange["name"]: exchange["type"] for exchange in TOPOLOGY["exchanges"]}

# The messages of a sale, and then those of an offer. A message from another system has the name of its sender.
SALE = {"booking.request": "Shop", "booking.accepted": None, "booking.priced": None, "booking.confirmed": None,
        "candy.accounted": None}
OFFER = {"flight.schedule": "Operator", "tariff.offers": None}
# The step that other systems also receive, and the exchange through which it reaches the shop.
OUTCOME = "booking.confirmed"
BY_PUBLISHER = "booking_outcomes"

PAGE = """<!-- Generated from the route table by ./dev generate. Edit the sources, not this file. -->

# Wiring

How messages travel through RabbitMQ. [Messages](messages.md) lists every routing key with its queue.

## Exchanges for other systems

| exchange | type | messages |
|---|---|---|
{exchanges}

Another system can [bind its own queue](../integrating/listening.md#listen-to-every-outcome) to receive events. The
services receive their own copies through `event_bundles`, which is internal.

## The path of a sale and of an offer

Steps 1 to {sale} are a sale. In the other steps, pricing applies the tariff to a flight in advance, and replies with
[an offer](../internals/booking-intake.md#offers). Hexagons are exchanges.

```mermaid
flowchart LR
{diagram}
```

| step | routing key | sender | exchange | queues |
|---|---|---|---|---|
{steps}

## Queues

The services declare {total} queues. Each publisher also has the queue `NAME.outcomes`, which is bound to `{outcomes}`.

| name | number | purpose |
|---|---|---|
{queues}
"""


class Step(NamedTuple):
    """One message on its way from a sender to the queues of the services."""

    number: int
    key: str
    sender: str
    exchange: str
    queues: list[str]


def step(number: int, key: str, sender: str | None) -> Step:
    if sender is None:
        [sender] = [ROUTES[key]["publisher"]] if ROUTES[key]["kind"] == "event" else [
            name for name, facts in services.SERVICES.items() if key in facts["publishes"]]
    bindings = [binding for binding in TOPOLOGY["bindings"] if binding["key"] in (key, f"bundled.{key}")]
    [exchange] = {binding["source"] for binding in bindings}
    return Step(number, key, sender, exchange, [binding["destination"] for binding in bindings])


def names(items: list[str]) -> str:
    return ", ".join(f"`{item}`" for item in items)


def table(rows: Sequence[tuple[object, ...]]) -> str:
    return "\n".join(f"| {' | '.join(map(str, row))} |" for row in rows)


def exchange_rows() -> list[tuple[object, ...]]:
    events: dict[str, list[str]] = {}
    for route in ROUTES.values():
        if route["kind"] == "event" and not route["internal"]:
            events.setdefault(route["exchange"], []).append(route["key"])
    contents = {exchange: names(keys) for exchange, keys in events.items()}
    contents["bookings"] = f"all commands and queries, and the events {contents['bookings']}"
    contents[BY_PUBLISHER] = f"the events of `{ROUTES[OUTCOME]['exchange']}`, with the routing key `PUBLISHER.STATUS`"
    return [(f"`{name}`", kind, contents[name]) for name, kind in EXCHANGE_TYPES.items() if name in contents]


def node_id(name: str) -> str:
    return name.lower().replace("-", "_").replace(" ", "_")


def node(name: str) -> str:
    """Declares a node of the diagram, whose shape tells exchanges, services and other systems apart."""
    shape = "{{%s}}" if name in EXCHANGE_TYPES else "[%s]" if name in services.ALL else "([%s])"
    return node_id(name) + shape % name


def diagram(steps: list[Step]) -> str:
    arrows: dict[tuple[str, str], list[str]] = {}
    for number, key, sender, exchange, queues in steps:
        pairs = [(sender, exchange), *((exchange, queue.partition(".")[0]) for queue in queues)]
        if key == OUTCOME:
            pairs += [(exchange, BY_PUBLISHER), (BY_PUBLISHER, "Shop"), (sender, ROUTES[key]["exchange"]),
                      (ROUTES[key]["exchange"], "Any listener")]
        for pair in pairs:
            arrows.setdefault(pair, []).append(str(number))
    lines = [node(name) for name in dict.fromkeys(name for pair in arrows for name in pair)]
    lines += [f"{node_id(start)} -->|{', '.join(numbers)}| {node_id(end)}" for (start, end), numbers in arrows.items()]
    return "\n".join(f"    {line}" for line in lines)


def queue_patterns() -> list[tuple[str, int, str]]:
    kinds: dict[str, list[str]] = {}
    for queue in TOPOLOGY["queues"]:
        kinds.setdefault("health" if queue["name"].endswith(".health") else queue["kind"], []).append(queue["name"])
    work, queries, health = kinds.pop("guarded"), kinds.pop("query"), kinds.pop("health")
    others = sorted(name for queues in kinds.values() for name in queues)
    delays = [retry["queue"].removeprefix("retry.") for retry in TOPOLOGY["retries"] if not retry["fast"]]
    return [
        ("`SERVICE.SUBJECT`", len(work), "Commands and events, which wait until the service has handled them."),
        ("`SERVICE.SUBJECT.quarantine`", len(work),
         "One for each of those queues, for "
         "[messages that may crash the service](services.md#retries-quarantine-and-dead-letters)."),
        ("`retry.DELAY`", len(delays),
         f"A failed message waits here for {names(delays[:-1])} or `{delays[-1]}`, and then returns to its queue. "
         "Each has a fanout exchange of the same name."),
        ("`SERVICE.SUBJECT`", len(queries), "Queries, which expire instead of being retried."),
        ("`SERVICE.health`", len(health), "The queries of [the health check](../operating/health.md)."),
        (names(others), len(others),
         "[Dead letters](../using/dead-letters.md), and the record of the installation's database."),
    ]


def generate() -> output.Files:
    steps = [step(number, key, sender) for number, (key, sender) in enumerate((SALE | OFFER).items(), 1)]
    patterns = queue_patterns()
    rows = [(row.number, f"`{row.key}`", row.sender, f"`{row.exchange}`", names(row.queues)) for row in steps]
    page = PAGE.format(
        exchanges=table(exchange_rows()), sale=len(SALE), diagram=diagram(steps), outcomes=BY_PUBLISHER,
        steps=table(rows), total=sum(number for _, number, _ in patterns), queues=table(patterns))
    return {output.ROOT / "docs" / "reference" / "wiring.md": page}


if __name__ == "__main__":
    sys.exit(output.main(__doc__, generate))
