"""The operations of asyncapi.yaml. Internal messages have none."""

from .sources import BASE, OUTCOMES, ROUTES, Node, channel_id, delivery_kind, identifier, named_channel_id, ref


def _operation(action: str, channel: str, routes: list[Node], summary: str, details: str | None = None) -> Node:
    return {
        "action": action,
        "channel": ref(f"#/channels/{channel}"),
        "summary": summary,
        **({"description": details} if details else {}),
        "messages": [ref(f"#/channels/{channel}/messages/{identifier(route['key'])}") for route in routes],
        "bindings": ref(f"common.yaml#/operationBindings/{delivery_kind(routes[0])}"),
    }


def _send(channel: str, routes: list[Node], summary: str, details: str | None = None) -> Node:
    return _operation("send", channel, routes, summary, details) | {"x-service": routes[0]["publisher"]}


def _receive(channel: str, route: Node, summary: str, details: str | None) -> Node:
    operation = _operation("receive", channel, [route], summary, details)
    operation["reply"] = {
        "address": ref("common.yaml#/replyTo"),
        "channel": ref("#/channels/replies"),
        "messages": [ref(f"#/channels/replies/messages/{identifier(route['key'], 'answer')}")],
    }
    if route["key"].startswith("dead-letter."):
        operation["x-service"] = "dead-letter"
    return operation


def _shop_first(operations: Node) -> Node:
    tagged = {name: operations[name] | {"tags": [ref("#/components/tags/shop")]} for name in BASE["shop_operations"]}
    return tagged | {name: operation for name, operation in operations.items() if name not in tagged}


def generate() -> Node:
    operations: Node = {}
    for route in ROUTES:
        if route["internal"]:
            continue
        key, summary, details = route["key"], route["summary"], route.get("details")
        if route["kind"] == "event":
            operations[identifier("send", key)] = _send(channel_id(route), [route], summary, details)
        else:
            operations[identifier("receive", key)] = _receive(channel_id(route), route, summary, details)
        if named := route.get("named"):
            channel = named_channel_id(route)
            summary = f"{summary} Acts for one publisher."
            operations[identifier("receive", channel)] = _receive(channel, route, summary, named.get("details", details))
    operations["sendBookingOutcome"] = _send(
        "bookingOutcomes", OUTCOMES, "A publisher's booking was confirmed, rejected, cancelled or changed.")
    operations["sendOwnOutcome"] = _send("ownOutcomes", OUTCOMES, "Delivers a publisher's outcomes and later changes to its queue.")
    return _shop_first(operations | BASE["operations"])
