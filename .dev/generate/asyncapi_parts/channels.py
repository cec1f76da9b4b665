"""channels.yaml: the routing keys of the main exchange, the other exchanges, and the clients' queues."""

from .messages import references
from .sources import (BASE, BINDING_VERSION, MAIN_EXCHANGE, OUTCOMES, REQUESTS, ROUTES, TOPOLOGY, Node, channel_id,
                      identifier, internal_mark, named_channel_id, ref)


def _publisher_parameter() -> Node:
    return {"parameters": {"publisher": ref("common.yaml#/parameters/publisher")}}


def _key_channel(route: Node, address: str, description: str) -> Node:
    return {
        "address": address,
        "description": description,
        "messages": references([route]),
        "bindings": ref("common.yaml#/channelBindings/bookings"),
        **internal_mark(route),
    }


def _exchange_channel(name: str) -> Node:
    channel: Node = dict(BASE["exchanges"][name])
    if routes := [route for route in ROUTES if route["exchange"] == name]:
        channel["messages"] = references(routes)
    kind = next(exchange["type"] for exchange in TOPOLOGY["exchanges"] if exchange["name"] == name)
    declaration = {"name": name, "type": kind, "durable": True, "autoDelete": False, "vhost": "/"}
    channel["bindings"] = {"amqp": {"is": "routingKey", "exchange": declaration, "bindingVersion": BINDING_VERSION}}
    sources = {binding["source"]: binding["key"] for binding in TOPOLOGY["bindings"]
               if binding["type"] == "exchange" and binding["destination"] == name}
    if sources:
        channel["x-bound-to"] = sources
    return channel


def _exchange_channels() -> Node:
    channels = {identifier(name): _exchange_channel(name) for name in BASE["exchanges"]}
    outcomes = [route["key"] for route in OUTCOMES]
    channels["bookingNotifications"]["parameters"] = {"event": {"enum": outcomes}}
    channels["bookingOutcomes"]["parameters"]["status"] = {"enum": [key.removeprefix("booking.") for key in outcomes]}
    channels["bookingOutcomes"]["messages"] = references(OUTCOMES)
    bundled = [route["key"] for route in ROUTES if route["kind"] == "event" and route["queues"]]
    channels["eventBundles"]["parameters"] = {"event": {"enum": bundled}}
    return channels


def _own_outcomes() -> Node:
    channel: Node = BASE["own_outcomes"] | _publisher_parameter()
    queue = {"name": channel["address"], "durable": True, "exclusive": False, "autoDelete": False, "vhost": "/"}
    return channel | {"messages": references(OUTCOMES),
                      "bindings": {"amqp": {"is": "queue", "queue": queue, "bindingVersion": BINDING_VERSION}}}


def generate() -> Node:
    channels = {}
    for route in ROUTES:
        key = route["key"]
        if route["exchange"] == MAIN_EXCHANGE:
            channels[channel_id(route)] = _key_channel(route, key, route["summary"])
        if "named" in route:
            description = f"Like `{key}`, but acts for the named publisher, and reaches no other publisher's bookings."
            channels[named_channel_id(route)] = _key_channel(route, f"{key}.{{publisher}}", description) | _publisher_parameter()
    channels |= _exchange_channels()
    channels["ownOutcomes"] = _own_outcomes()
    replies = [identifier(route["key"], "answer") for route in REQUESTS]
    channels["replies"] = BASE["replies"] | {"messages": {name: ref(f"answers.yaml#/{name}") for name in replies}}
    return channels
