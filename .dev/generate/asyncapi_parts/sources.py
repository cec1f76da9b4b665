"""The inputs of the AsyncAPI documents, and the rules for the identifiers in them."""

import json
import pathlib
import re
from typing import Any

import yaml

from output import ROOT

Node = dict[str, Any]

FOLDER = ROOT / "Shared" / "AsyncAPI"
BINDING_VERSION = "0.3.0"
MAIN_EXCHANGE = "bookings"


def load(name: str) -> Any:
    return json.loads((FOLDER / name).read_text(encoding="utf-8"))


BASE: Node = yaml.safe_load(pathlib.Path(__file__).with_name("base.yaml").read_text(encoding="utf-8"))
TOPOLOGY: Node = load("topology.json")
ROUTES: list[Node] = load("routes.json")
# The commands and queries that other programs send. Each of them has a reply.
REQUESTS = [route for route in ROUTES if route["senders"]]
OUTCOMES = [route for route in ROUTES if route["exchange"] == "booking_notifications"]


def ref(target: str) -> Node:
    return {"$ref": target}


def identifier(*names: str) -> str:
    """Joins names in camel case: `booking.group_cancel` and `answer` become `bookingGroupCancelAnswer`."""
    first, *others = re.split(r"[._-]", ".".join(names))
    return first + "".join(word[0].upper() + word[1:] for word in others)


def channel_id(route: Node) -> str:
    """Each key on the main exchange has its own channel. Every other exchange is a single channel."""
    return identifier(route["key"] if route["exchange"] == MAIN_EXCHANGE else route["exchange"])


def named_channel_id(route: Node) -> str:
    """The channel of the form KEY.PUBLISHER, such as `bookingOwnCancel`."""
    return identifier(route["key"].replace(".", ".own.", 1))


def schema_name(message: str) -> str:
    """The name of a message's schema and examples. The health queries of all services share one name."""
    return re.sub(r"^query\.health\.(?!answer)[\w-]+", "query.health", message)


def internal_mark(route: Node) -> Node:
    return {"x-internal": True} if route["internal"] else {}


def queues_of_kind(kind: str) -> list[str]:
    return [queue["name"] for queue in TOPOLOGY["queues"] if queue["kind"] == kind]


def delivery_kind(route: Node) -> str:
    """Selects a message's AMQP properties. A command in a query queue expires, so it is sent like a query."""
    if route["kind"] == "event":
        return "event"
    if route["queues"][0] in queues_of_kind("query"):
        return "query"
    return "command" if route["senders"] else "internal"
