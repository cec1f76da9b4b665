#!/usr/bin/python3
"""Generates helm/caramelo/files/definitions.json: the broker's topology and policies.

policies.json has the policies alone, for brokers in which the services declare the topology.
permissions.json has the least permissions of each user. It is a separate file, because its import fails if a user is missing.
None of these files defines a user, because an import would replace the user's password.
shipped.json, which is compiled into the executables, also has the users, and the templates for publishers and clerks.
permissions.tsv collects the patterns of every version, by which `bookings broker setup` recognizes unedited permissions.
The sources are the published contract with its routes.json (Shared/AsyncAPI), and helm/caramelo/files/services.yaml.
"""

import json
import pathlib
import re
import sys

import yaml

sys.dont_write_bytecode = True

import output  # noqa: E402
import publishers  # noqa: E402
import routes  # noqa: E402
from publishers import OWN_QUEUE, READABLE_REPLIES  # noqa: E402
from services import SERVICES  # noqa: E402

ROOT = pathlib.Path(__file__).resolve().parents[2]
FILE = ROOT / "helm" / "caramelo" / "files" / "definitions.json"
POLICIES_FILE = FILE.with_name("policies.json")
USER_PERMISSIONS_FILE = FILE.with_name("permissions.json")
SHIPPED_FILE = ROOT / "Shared" / "Drivers" / "Management" / "shipped.json"
PERMISSIONS_FILE = SHIPPED_FILE.with_name("permissions.tsv")
ASYNCAPI = ROOT / "Shared" / "AsyncAPI"
NOTHING = "^$"
# Services check that all queues exist. Since RabbitMQ 4.2.7 and 4.3.1 that needs a permission on each queue. `write` allows nothing else:
# binding a queue also needs `read` on an exchange, and publishing goes through an exchange.
SEEN = [f"{name}.*" for name in SERVICES]

DELIVERY_LIMIT = 1_000_000
# RabbitMQ 4.3 refuses definitions that contain a longer regular expression.
MAX_PATTERN_LENGTH = 1024
QUARANTINE = ".quarantine"
# MovedBindings.marker, without which replicas of 2.0 declare the former bindings again.
MARKER = "bookings.v2"


def load(name: str) -> dict:
    return yaml.safe_load((ASYNCAPI / name).read_text(encoding="utf-8"))


def pattern(names) -> str:
    """Makes a regular expression that matches exactly these names. A * in them matches any text."""
    # A queue and its quarantine queue share an alternative, which keeps the expression within MAX_PATTERN_LENGTH.
    names = set(names)
    paired = {name for name in names if name + QUARANTINE in names}
    alternatives = [
        re.escape(name).replace(r"\*", ".*").replace(r"\-", "-") + (f"({re.escape(QUARANTINE)})?" if name in paired else "")
        for name in sorted(names - {name + QUARANTINE for name in paired})
    ]
    return f"^({'|'.join(alternatives)})$" if alternatives else NOTHING


def topology() -> tuple:
    """Returns the exchanges, queues, bindings of queues and of exchanges, and the queues that each service consumes and creates."""
    exchanges, queues, bindings, consumed, made = {"bookings": "topic", MARKER: "fanout"}, {}, [], {}, {}
    guarded, sources = [], set()
    for channel in {**load("channels.yaml"), **load("queues.yaml")}.values():
        amqp = channel.get("bindings", {}).get("amqp", {})
        if "exchange" in amqp:
            name = amqp["exchange"]["name"]
            exchanges[name] = amqp["exchange"]["type"]
            sources.update((source, name, key) for source, key in channel.get("x-bound-to", {}).items())
        if "x-queue" not in channel:
            continue
        facts = channel["x-queue"]
        for name, milliseconds in instances(channel):
            if "x-exchange" in channel:
                exchanges[name] = channel["x-exchange"]["type"]
            arguments = {key: milliseconds if value == "{milliseconds}" else value
                         for key, value in facts["arguments"].items()}
            queues[name] = arguments
            if facts.get("consumer"):
                consumed.setdefault(facts["consumer"], []).append(name)
            if "makes" in facts:
                made.setdefault(facts["consumer"], []).append(facts["makes"])
            for binding in facts["bindings"]:
                source = name if "x-exchange" in channel else binding["exchange"]
                bindings += [(source, name, key) for key in binding["routingKeys"]]
        if "queue" in channel.get("parameters", {}):
            guarded += channel["parameters"]["queue"]["enum"]
    for service, names in consumed.items():
        names += [f"{name}.quarantine" for name in names if name in guarded]
    return exchanges, queues, bindings, sources, consumed, made


def instances(channel: dict) -> list:
    """The queues of a channel, with their delays if they have one."""
    if "x-delays" in channel:
        return [(channel["address"].replace("{delay}", delay), milliseconds)
                for delay, milliseconds in channel["x-delays"]["FAST_RETRY=0"].items()]
    if "queue" in channel.get("parameters", {}):
        return [(channel["address"].replace("{queue}", queue), None)
                for queue in channel["parameters"]["queue"]["enum"]]
    return [(channel["address"], None)]


def definitions() -> dict:
    exchanges, queues, bindings, sources, consumed, made = topology()
    users, permissions, topics = [], [], []

    def user(name, configure, write, read, keys=None, tags=(), bindable=NOTHING):
        users.append({"name": name, "tags": list(tags)})
        permissions.append({"user": name, "vhost": "/", "configure": configure, "write": write, "read": read})
        for exchange, allowed in (keys or {}).items():
            topics.append({"user": name, "vhost": "/", "exchange": exchange, "write": allowed, "read": bindable})

    for name, facts in SERVICES.items():
        exchanges_used = facts["exchanges"] + (["bookings"] if facts["publishes"] else [])
        own = [queue for queue in consumed[name] if not queue.endswith(".quarantine")]
        keys = {"bookings": pattern(facts["publishes"])} if facts["publishes"] else {}
        if "dead-letters" in own:
            # dead-letter publishes imported letters.
            keys["dead-letters"] = ".*"
        elif "dead-letters" in facts["exchanges"]:
            keys["dead-letters"] = pattern(queue for queue in own if f"{queue}.quarantine" in queues)
        # Checking that an exchange exists needs a permission too. The topic permission prevents publishing.
        checked = facts.get("checks", [])
        keys |= dict.fromkeys(checked, NOTHING)
        own_made = made.get(name, [])
        # The service that publishes outcomes also checks whether a publisher's queue exists.
        seen = SEEN + (["*.outcomes"] if "booking_outcomes" in checked else [])
        user(name, pattern(own_made), pattern(exchanges_used + checked + seen), pattern(consumed[name] + own_made), keys)
    user("upstream", OWN_QUEUE, pattern(["bookings"]), f"^({READABLE_REPLIES})$", {"bookings": routes.permission("upstream")})
    # For the commands `bookings` and `dead-letter`.
    user("operator", OWN_QUEUE, r"^(bookings|dead-letter\.operations|dead-letters|amq\.gen-.*)$",
         f"^(booking_notifications|booking_outcomes|{READABLE_REPLIES})$",
         {"bookings": routes.permission("operator"), "dead-letters": ".*"})
    # For KEDA and Prometheus, which read the lengths of queues.
    user("monitor", NOTHING, NOTHING, NOTHING, tags=("monitoring",))
    # For the chaos verifier, which sends an operator's commands, and observes all events in queues of its own.
    # It must never replace an installation's tariff.
    own_queues = "caramelo-chaos-*"
    user("chaos", "^caramelo-chaos-.*$", pattern(["bookings", own_queues]),
         pattern(["bookings", "booking_notifications", "booking_outcomes", "customer_events", own_queues]),
         {"bookings": routes.permission("operator", without="tariff.set")}, bindable=".*")
    durable = {"vhost": "/", "durable": True, "auto_delete": False}
    return {
        "vhosts": [{"name": "/"}],
        "users": users,
        "permissions": permissions,
        "topic_permissions": topics,
        "policies": policies(queues),
        "exchanges": [{"name": name, **durable, "type": kind, "internal": False, "arguments": {}}
                      for name, kind in sorted(exchanges.items())],
        "queues": [{"name": name, **durable, "arguments": arguments} for name, arguments in sorted(queues.items())],
        "bindings": [{"source": source, "vhost": "/", "destination": queue, "destination_type": "queue",
                      "routing_key": key, "arguments": {}} for source, queue, key in sorted(bindings)]
        + [{"source": source, "vhost": "/", "destination": exchange, "destination_type": "exchange",
            "routing_key": key, "arguments": {}} for source, exchange, key in sorted(sources)],
    }


def clerk_templates() -> dict[str, publishers.Objects]:
    """The permissions for `bookings clerk`, with each role's name as the user.

    Clerks may not read the exchange `bookings`, so the pattern `read` of their topic permission grants nothing. It marks the
    user's role, and must be the same in every release.
    """
    roles = ("clerk", "accountant")
    return {
        "clerk_permissions": [{"user": role, "vhost": "/", "configure": OWN_QUEUE, "write": pattern(["bookings"]),
                               "read": f"^({READABLE_REPLIES})$"} for role in roles],
        "clerk_topics": [{"user": role, "vhost": "/", "exchange": "bookings", "write": routes.permission(role),
                          "read": f"^caramelo-{role}$"} for role in roles],
    }


def policies(queues: dict) -> list:
    """Each queue has exactly one policy, because a broker applies no more than one.

    The length is limited only where a message may be refused or dropped: requests, which publishers send again, and queries,
    which are asked again, and dead letters, which services publish again until there is room.
    A command that expires becomes a dead letter. The strategy at-least-once needs reject-publish, even without a length limit.
    RabbitMQ 4 drops a message after 20 deliveries by default, so every policy has a limit that is never reached. It is a number,
    because 3.x refuses -1 in a policy or drops messages by it.
    """

    def policy(name, queues, definition):
        return {"vhost": "/", "name": name, "pattern": pattern(queues), "apply-to": "queues", "priority": 0,
                "definition": definition}

    requests = routes.publisher_command_queues()
    commands = routes.command_queues()
    queries = routes.query_queues()
    others = [name for name, arguments in queues.items()
              if arguments["x-queue-type"] == "quorum" and name not in commands + queries + ["dead-letters"]]
    keep_expired = {"overflow": "reject-publish", "dead-letter-exchange": "dead-letters",
                    "dead-letter-strategy": "at-least-once", "delivery-limit": DELIVERY_LIMIT}
    return [
        policy("caramelo-door", requests, {"max-length": 1_000_000, "max-length-bytes": 1 << 30, **keep_expired}),
        policy("caramelo-commands", set(commands) - set(requests), keep_expired),
        policy("caramelo-queries", queries,
               {"max-length": 10_000, "max-length-bytes": 1 << 26, "overflow": "drop-head", "delivery-limit": DELIVERY_LIMIT}),
        policy("caramelo-letters", ["dead-letters"], {
            "max-length": 1_000_000, "max-length-bytes": 1 << 30, "overflow": "reject-publish", "delivery-limit": DELIVERY_LIMIT}),
        policy("caramelo-work", others, {"delivery-limit": DELIVERY_LIMIT}),
        # It only repeats the broker's default, by a key that is valid for both streams and quorum queues.
        policy("caramelo-store", ["booking-intake.database", "dead-letter.store", "dead-letter.store.*"],
               {"queue-leader-locator": "client-local"}),
    ]


def text(sections: dict) -> str:
    """Writes a file with one line for each object."""
    parts = [f"  {json.dumps(name)}: [\n" + ",\n".join("    " + json.dumps(item) for item in items) + "\n  ]"
             for name, items in sections.items()]
    return "{\n" + ",\n".join(parts) + "\n}\n"


def check_pattern_lengths(sections: dict) -> None:
    for item in sections["permissions"] + sections["topic_permissions"] + sections["clerk_topics"] + sections["policies"]:
        for field in ("configure", "write", "read", "pattern"):
            if len(item.get(field, "")) > MAX_PATTERN_LENGTH:
                sys.exit(f"{field} of {item.get('user') or item['name']} is longer than {MAX_PATTERN_LENGTH} characters")


def permission_patterns(shipped: dict[str, publishers.Objects]) -> set[str]:
    """A line for each pattern: the user (@ for publishers), the exchange of a topic permission, the field, and the pattern."""
    return {f"{item['user']}\t{item.get('exchange', '')}\t{field}\t{item[field]}\n"
            for items in shipped.values() for item in items if "user" in item
            for field in ("configure", "write", "read") if field in item}


def files() -> output.Files:
    shipped = {**definitions(), **publishers.templates(), **clerk_templates()}
    check_pattern_lengths(shipped)

    def excerpt(*names: str) -> str:
        return text({name: shipped[name] for name in names})

    patterns = {*PERMISSIONS_FILE.read_text(encoding="utf-8").splitlines(keepends=True), *permission_patterns(shipped)}
    return {FILE: excerpt("vhosts", "policies", "exchanges", "queues", "bindings"),
            POLICIES_FILE: excerpt("vhosts", "policies"),
            USER_PERMISSIONS_FILE: excerpt("permissions", "topic_permissions"),
            SHIPPED_FILE: text({**shipped, "reserved_names": publishers.RESERVED_NAMES}),
            PERMISSIONS_FILE: "".join(sorted(patterns))}


if __name__ == "__main__":
    sys.exit(output.main(__doc__, files))
