"""The definitions of a publisher, for `bookings publisher` and helm/publishers. @ stands for the publisher's name."""

import routes
from services import ALL

# The reply queues that the broker (amq.gen-…) or aio-pika (amq_…) names. The latter has no dot, so that it never matches a
# publisher's queue NAME.outcomes.
# Never grant `write` on amq_…: a user could publish to an exchange of that name, and route from there past the topic permissions.
REPLY_QUEUES = r"amq\.gen-.*|amq_[^.]*"
OWN_QUEUE = f"^({REPLY_QUEUES})$"
# Direct reply-to needs no permission over AMQP 0-9-1, but `read` on the generated address over AMQP 1.0. The pattern matches
# other clients' addresses too, but the broker lets only the session that created an address consume from it.
READABLE_REPLIES = rf"{REPLY_QUEUES}|amq\.rabbitmq\.reply-to\..*"
# These users have other permissions, and the keys of the services' events begin with `booking`.
RESERVED_NAMES = [*ALL, "booking", "upstream", "operator", "monitor", "guest", "unknown"]

# An exchange and a queue without room, so that the broker refuses every message that is routed there.
UNROUTABLE = "booking_outcomes.unroutable"
DURABLE = {"vhost": "/", "durable": True, "auto_delete": False}

Objects = list[dict[str, object]]


def permissions(write: str) -> Objects:
    return [{"user": "@", "vhost": "/", "configure": OWN_QUEUE, "write": f"^({write})$",
             "read": rf"^(booking_outcomes|@\.outcomes|{READABLE_REPLIES})$"}]


def topics(keys: str) -> Objects:
    return [{"user": "@", "vhost": "/", "exchange": "bookings", "write": rf"^({keys})(?!\n)$", "read": "^$"},
            {"user": "@", "vhost": "/", "exchange": "booking_outcomes", "write": "^$", "read": r"^@\.[^.]*$"}]


def exchange(name: str, arguments: dict[str, str]) -> dict[str, object]:
    return {"name": name, **DURABLE, "type": "fanout", "internal": False, "arguments": arguments}


def binding(source: str, kind: str, destination: str, key: str = "") -> dict[str, object]:
    return {"source": source, "vhost": "/", "destination": destination, "destination_type": kind, "routing_key": key, "arguments": {}}


def templates() -> dict[str, Objects]:
    keys = routes.allowed_keys("publisher", "@")
    # Binding a reply queue needs write permission on that queue.
    bindable = r"amq\.gen-.*"
    # A publisher that never reads its outcomes must not fill the broker.
    arguments = {"x-queue-type": "quorum", "x-max-length": 1_000_000, "x-max-length-bytes": 1 << 26,
                 "x-message-ttl": 604_800_000, "x-delivery-limit": 1_000_000}
    return {
        "publisher_permissions": permissions(f"bookings|{bindable}"),
        "publisher_paused": permissions(bindable),
        "publisher_topics": topics(keys),
        # A full queue refuses events, which booking-intake then stores. A policy, unlike an argument, also reaches existing queues.
        # The policy outlives its publisher, as the broker's record that the name has been used.
        "publisher_policies": [{"vhost": "/", "name": "caramelo-outcomes-@", "pattern": r"^@\.outcomes$", "apply-to": "queues",
                                "priority": 0, "definition": {"delivery-limit": arguments["x-delivery-limit"], "overflow": "reject-publish"}}],
        # An event has two routes to the publisher's queue, and arrives once. The second route leads through the publisher's own
        # exchange, whose alternate exchange makes the broker refuse the event if the queue is missing. The flag `mandatory`
        # would not notice that while any other listener receives the event.
        "publisher_exchanges": [exchange("@.outcomes", {"alternate-exchange": UNROUTABLE}), exchange(UNROUTABLE, {})],
        # A quorum queue would accept some messages beyond its limit.
        "publisher_queues": [{"name": "@.outcomes", **DURABLE, "arguments": arguments},
                             {"name": UNROUTABLE, **DURABLE,
                              "arguments": {"x-queue-type": "classic", "x-max-length": 0, "x-overflow": "reject-publish"}}],
        "publisher_bindings": [binding("booking_outcomes", "queue", "@.outcomes", "@.*"), binding(UNROUTABLE, "queue", UNROUTABLE),
                               binding("@.outcomes", "queue", "@.outcomes"), binding("event_bundles", "exchange", "@.outcomes", "@.*")],
    }
