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

Objects = list[dict[str, object]]


def permissions(write: str) -> Objects:
    return [{"user": "@", "vhost": "/", "configure": OWN_QUEUE, "write": f"^({write})$",
             "read": rf"^(booking_outcomes|@\.outcomes|{READABLE_REPLIES})$"}]


def topics(keys: str) -> Objects:
    return [{"user": "@", "vhost": "/", "exchange": "bookings", "write": rf"^({keys})(?!\n)$", "read": "^$"},
            {"user": "@", "vhost": "/", "exchange": "booking_outcomes", "write": "^$", "read": r"^@\.[^.]*$"}]


def templates() -> dict[str, Objects]:
    keys = routes.allowed_keys("publisher", "@")
    # Binding a reply queue needs write permission on that queue.
    bindable = r"amq\.gen-.*"
    # A publisher that never reads its outcomes must not fill the broker: the oldest are dropped.
    arguments = {"x-queue-type": "quorum", "x-max-length": 1_000_000, "x-max-length-bytes": 1 << 26,
                 "x-message-ttl": 604_800_000, "x-delivery-limit": 1_000_000}
    return {
        "publisher_permissions": permissions(f"bookings|{bindable}"),
        "publisher_paused": permissions(bindable),
        "publisher_topics": topics(keys),
        # It only repeats the queue's limit. With a sufficient priority, it keeps a broker's default policy from the queue.
        # The policy outlives its publisher, as the broker's record that the name has been used.
        "publisher_policies": [{"vhost": "/", "name": "caramelo-outcomes-@", "pattern": r"^@\.outcomes$", "apply-to": "queues",
                                "priority": 0, "definition": {"delivery-limit": arguments["x-delivery-limit"]}}],
        "publisher_queues": [{"name": "@.outcomes", "vhost": "/", "durable": True, "auto_delete": False, "arguments": arguments}],
        "publisher_bindings": [{"source": "booking_outcomes", "vhost": "/", "destination": "@.outcomes",
                                "destination_type": "queue", "routing_key": "@.*", "arguments": {}}],
    }
