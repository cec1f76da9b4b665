"""The message objects: requests.yaml, answers.yaml and events.yaml."""

from .sources import BASE, BINDING_VERSION, REQUESTS, ROUTES, Node, delivery_kind, identifier, internal_mark, ref, schema_name


def _file(route: Node) -> str:
    return "requests.yaml" if route["senders"] else "events.yaml"


def references(routes: list[Node]) -> Node:
    """The `messages` of a channel that carries these routes."""
    return {identifier(route["key"]): ref(f"{_file(route)}#/{identifier(route['key'])}") for route in routes}


def _message(name: str, title: str, summary: str, properties: str) -> Node:
    return {
        "name": name,
        "title": title,
        "summary": summary,
        "contentType": "application/json",
        "correlationId": ref("common.yaml#/correlationId"),
        "headers": ref("schemas/headers.json"),
        "payload": ref(f"schemas/{schema_name(name)}.json"),
        "bindings": {"amqp": {"messageType": name, "bindingVersion": BINDING_VERSION}},
        "x-amqp-properties": ref(f"schemas/properties.json#/$defs/{properties}"),
    }


def generate() -> Node:
    files: Node = {"requests.yaml": {}, "answers.yaml": {}, "events.yaml": {}}
    for route in ROUTES:
        message = _message(route["key"], route["title"], route["summary"], delivery_kind(route))
        files[_file(route)][identifier(route["key"])] = message | internal_mark(route)
    for route in REQUESTS:
        key = route["key"]
        reply = _message(f"{key}.answer", f"Reply to {key}", f"Sent to the `reply_to` queue of `{key}`.", "answer")
        files["answers.yaml"][identifier(key, "answer")] = reply | internal_mark(route)
    files["events.yaml"] |= BASE["messages"]
    return files
