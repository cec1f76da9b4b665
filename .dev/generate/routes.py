"""Reads the table of routes, Shared/AsyncAPI/routes.json, and derives permissions and lists of queues from it."""

import json
from typing import NamedTuple

from output import ROOT

PUBLISHER_NAME = "[A-Za-z0-9_-]+"


class Route(NamedTuple):
    """One form of a key: KEY, or KEY.PUBLISHER if `is_named`."""

    key: str
    is_named: bool
    kind: str
    queues: list[str]
    senders: list[str]


def _read() -> list[Route]:
    routes = []
    for row in json.loads((ROOT / "Shared" / "AsyncAPI" / "routes.json").read_text(encoding="utf-8")):
        # The former queue keeps its policy, because it receives the command until the bindings have moved.
        queues = row["queues"] + ([row["formerQueue"]] if "formerQueue" in row else [])
        routes.append(Route(row["key"], False, row["kind"], queues, row["senders"]))
        if named := row.get("named"):
            routes.append(Route(row["key"], True, row["kind"], [named["queue"]], named["senders"]))
    return routes


ROUTES = _read()


def _alternatives(keys: list[str]) -> str:
    """Matches exactly these keys. Keys share their first word, because the broker limits the length of a pattern."""
    endings: dict[str, list[str]] = {}
    for key in sorted(keys):
        word, _, ending = key.partition(".")
        endings.setdefault(word, []).append(ending.replace(".", r"\."))
    return "|".join(rf"{word}\.({'|'.join(rest)})" for word, rest in endings.items())


def allowed_keys(sender: str, name: str, without: str = "") -> str:
    """The keys that a sender may use, as alternatives of a regular expression. `name` matches a publisher's name."""
    own = [route for route in ROUTES if sender in route.senders and route.key != without]
    alternatives = [_alternatives([route.key for route in own if not route.is_named])]
    if named := [route.key for route in own if route.is_named]:
        alternatives.append(rf"({_alternatives(named)})\.{name}")
    return "|".join(alternatives)


def permission(sender: str, without: str = "") -> str:
    """The topic permission on the exchange `bookings` of a sender that is no publisher, except for the key `without`."""
    # `$` alone would also match before a final line break.
    return rf"^({allowed_keys(sender, PUBLISHER_NAME, without)})(?!\n)$"


def query_queues() -> list[str]:
    return sorted({queue for route in ROUTES if route.kind == "query" for queue in route.queues})


def command_queues() -> list[str]:
    """The queues in which commands from other programs wait. Operations on dead letters expire like queries."""
    commands = [route for route in ROUTES if route.kind == "command" and route.senders]
    return sorted({queue for route in commands for queue in route.queues} - set(query_queues()))


def publisher_command_queues() -> list[str]:
    """The queues that publishers fill with commands."""
    commands = [route for route in ROUTES if route.kind == "command" and "publisher" in route.senders]
    return sorted({queue for route in commands for queue in route.queues})
