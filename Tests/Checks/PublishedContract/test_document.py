"""The document has the structure of AsyncAPI 3.0, and its channels, exchanges and queues fit together."""

import re

from asyncapi_parts.sources import schema_name
from harness import ROOT
from routes import ROUTES

from .contract import CHANNEL_FILES, CONTRACT, amqp_binding

DOCUMENT = CONTRACT.document
# The fields of AsyncAPI 3.0's objects that the document uses. `x-…` is allowed everywhere.
FIELDS = {
    "document": "asyncapi info servers defaultContentType channels operations components",
    "info": "title version description license contact tags",
    "server": "host pathname protocol protocolVersion title summary description variables security",
    "channel": "address title summary description parameters messages bindings servers tags",
    "operation": "action channel title summary description messages bindings reply security tags",
    "reply": "address channel messages",
    "address": "location description",
    "correlation": "location description",
    "message": "name title summary description contentType correlationId headers payload bindings tags",
    "parameter": "description enum default examples location",
    "components": "messages correlationIds replyAddresses securitySchemes channelBindings operationBindings schemas tags",
    "channel binding": "is exchange queue bindingVersion",
    "exchange": "name type durable autoDelete vhost",
    "queue": "name durable exclusive autoDelete vhost",
    "operation binding": "expiration deliveryMode mandatory timestamp ack bindingVersion",
    "message binding": "contentEncoding messageType bindingVersion",
}


def assert_fields(kind, node, place, *required):
    assert {key for key in node.keys() if not key.startswith("x-")} - set(FIELDS[kind].split()) == set(), f"{place}: {kind}"
    assert not [name for name in required if node.get(name) is None], f"{place}: missing in the {kind}"


def assert_messages_are_of_channel(operation, name):
    channel = operation["channel"]["$ref"]
    assert re.fullmatch(r"#/channels/\w+", channel), name
    for message in operation["messages"]:
        assert message["$ref"].startswith(channel + "/messages/"), name


def test_top_level():
    assert_fields("document", DOCUMENT, "asyncapi.yaml", "info", "channels", "operations", "components")
    assert DOCUMENT["asyncapi"] == "3.0.0"
    assert_fields("info", DOCUMENT["info"], "asyncapi.yaml", "title", "version")
    assert_fields("components", DOCUMENT["components"], "asyncapi.yaml")
    for name, server in DOCUMENT["servers"].items():
        assert_fields("server", server, name, "host", "protocol")
        assert set(re.findall(r"{(\w+)}", server["host"] + server.get("pathname", ""))) == set(server.get("variables", {}))


def test_channels():
    for name, channel in CONTRACT.channels.items():
        assert_fields("channel", channel, name)
        assert set(channel.get("parameters", {})) == set(re.findall(r"{(\w+)}", channel["address"] or "")), name
        for parameter in channel.get("parameters", {}).values():
            assert_fields("parameter", parameter, name)
        if channel["address"] is None and "bindings" not in channel:
            continue
        binding = amqp_binding(channel)
        assert_fields("channel binding", binding, name, "is", "bindingVersion")
        kind = {"queue": "queue", "routingKey": "exchange"}.get(binding["is"])
        assert {"queue", "exchange"} & set(binding) == {kind}, name
        assert_fields(kind, binding[kind], name, "name", "durable", "autoDelete")
        if kind == "queue":
            assert binding["queue"]["name"] == channel["address"]
            assert "arguments" in channel["x-queue"] if "x-internal" in channel else "x-queue" not in channel, name


def test_addresses_have_parameters_instead_of_wildcards():
    assert [name for name, channel in CONTRACT.channels.items() if re.search("[*#]", channel["address"] or "")] == []


def test_shops_operations_are_those_of_the_guide_and_come_first():
    operations = [CONTRACT.inlined(operation, "asyncapi.yaml") for operation in DOCUMENT["operations"].values()]
    tagged = [operation for operation in operations if "shop" in [tag["name"] for tag in operation.get("tags", [])]]
    assert operations[:len(tagged)] == tagged
    addresses = [operation["channel"]["address"] for operation in tagged]
    guide = (ROOT / "docs/integrating/shop.md").read_text(encoding="utf-8").partition("\n## ")[0]
    table = "\n".join(line for line in guide.splitlines() if line.startswith("|"))
    assert addresses == [name.replace("NAME", "{publisher}") for name in re.findall("`(.+?)`", table)]
    permitted = {route.key + ".{publisher}" * route.is_named for route in ROUTES if "publisher" in route.senders}
    assert set(addresses) - permitted == {"{publisher}.outcomes"}


def test_messages():
    for name, message in CONTRACT.messages().items():
        assert_fields("message", message, name, "name", "title", "headers", "x-amqp-properties")
        if binding := amqp_binding(message):
            assert_fields("message binding", binding, name)
            assert binding["messageType"] == message["name"]
            assert message["payload"] == {"$ref": f"schemas/{schema_name(message['name'])}.json"}


def test_operations():
    for name, operation in DOCUMENT["operations"].items():
        assert_fields("operation", operation, name, "action", "channel", "messages", "bindings")
        assert operation["action"] in ("send", "receive"), name
        assert_messages_are_of_channel(operation, name)
        assert_fields("operation binding", CONTRACT.inlined(operation["bindings"], "asyncapi.yaml")["amqp"], name, "bindingVersion")
        if "reply" in operation:
            assert_fields("reply", operation["reply"], name, "address", "channel", "messages")
            assert_fields("address", CONTRACT.inlined(operation["reply"]["address"], "asyncapi.yaml"), name)
            assert_messages_are_of_channel(operation["reply"], name)


def test_queues_expect_what_their_bindings_carry():
    expected, carried = {}, {}
    for name, channel in CONTRACT.channels.items():
        for binding in channel["x-queue"]["bindings"] if "x-queue" in channel else []:
            assert binding["exchange"] in CONTRACT.exchanges(), name
            for key in binding["routingKeys"]:
                expected.setdefault((binding["exchange"], key), set()).update(channel.get("messages", {}))
        exchange = amqp_binding(channel).get("exchange")
        key = re.sub(r"\.{publisher}$", ".*", channel["address"] or "")
        if exchange and exchange["type"] == "topic" and "{" not in key:
            carried[exchange["name"], key] = set(channel["messages"])
    topics = {exchange for exchange, _ in carried}
    for (exchange, key), messages in expected.items():
        if exchange in topics and key not in ("", "#"):
            assert carried[exchange, key] - messages == set(), (exchange, key)


def test_every_public_channel_has_an_operation():
    public = {name for name, channel in CONTRACT.channels.items() if "x-internal" not in channel and channel["address"] is not None}
    assert public - {operation["channel"]["$ref"].rsplit("/", 1)[1] for operation in DOCUMENT["operations"].values()} == set()


def test_document_has_every_channel_and_message():
    channels = {f"{file}#/{name}": channel for file in CHANNEL_FILES for name, channel in CONTRACT.files[file].items()}
    listed = {reference["$ref"]: name for name, reference in DOCUMENT["channels"].items()}
    assert listed == {reference: reference.rsplit("/", 1)[1] for reference in channels}
    used = {message["$ref"] for channel in channels.values() for message in channel.get("messages", {}).values()}
    assert set(CONTRACT.messages()) - used == set()
