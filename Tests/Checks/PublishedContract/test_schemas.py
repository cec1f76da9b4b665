"""The schemas are valid, all references resolve, and the examples fit their schemas."""

import copy

import jsonschema
import pytest

from routes import ROUTES

from .contract import CONTRACT

# Only these may stand beside a $ref, because draft 07 ignores all other keywords there and draft 2020-12 does not.
ANNOTATIONS = {"$ref", "title", "description", "default"}
KEYWORDS = set(
    "$schema $id $comment $defs $ref title description default type enum const minimum maximum minLength maxLength "
    "pattern format minItems maxItems uniqueItems items required properties maxProperties patternProperties "
    "additionalProperties allOf anyOf oneOf if then else".split()
)


def test_references_resolve_and_reach_every_schema():
    used = set()
    for name, content in CONTRACT.files.items():
        if not name.startswith("examples/"):
            for reference, siblings in _walk_references(content):
                used.add(CONTRACT.resolve(reference, name)[1])
                assert siblings - ANNOTATIONS == set(), f"{name}: {reference}"
            CONTRACT.inlined(content, name)  # Raises for a cycle.
    assert {name for name in CONTRACT.files if name.startswith("schemas/")} - used == set()


@pytest.mark.parametrize("name", CONTRACT.schema_names)
def test_schema_is_valid(name):
    schema = CONTRACT.files[f"schemas/{name}.json"]
    jsonschema.Draft202012Validator.check_schema(schema)
    assert schema["$schema"] == "https://json-schema.org/draft/2020-12/schema"
    assert schema["$id"] == f"https://caramelo.example/schemas/{name}.json"
    assert schema["title"] and schema["description"]
    for place, part in _subschemas(schema, name):
        assert set(part) - KEYWORDS == set(), place
        if part.get("type") == "object":
            assert set(part.get("required", [])) - set(part.get("properties", {})) == set(), place
            assert "additionalProperties" in part, place


def test_examples_are_valid():
    for path, body in CONTRACT.examples().items():
        name = CONTRACT.schema_of(path)
        assert name, f"{path} has no schema"
        # The schemas of replies and events allow the fields of later releases, but this release sends only those listed.
        errors = CONTRACT.errors(body, name, strict=name.endswith(".answer") or CONTRACT.is_event(name))
        assert not errors, path


def test_every_message_has_two_examples():
    schemas = [CONTRACT.schema_of(path) for path in CONTRACT.examples()]
    assert {name for name in CONTRACT.schema_names if schemas.count(name) < 2} - {"common", "properties", "headers"} == set()


def test_invalid_examples_are_invalid_in_the_expected_fields():
    assert CONTRACT.invalid_examples()
    for path, entry in CONTRACT.invalid_examples().items():
        assert CONTRACT.problem_fields(entry["body"], "booking.request") == entry["problems"], path


# The services of two releases ask each other for their health, so that query ignores unknown fields.
@pytest.mark.parametrize("key", [route.key for route in ROUTES if route.senders and not route.key.startswith("query.health.")])
def test_commands_and_queries_refuse_unknown_fields(key):
    for path, example in CONTRACT.examples(key).items():
        body = copy.deepcopy(example)
        elements = [item for value in body.values() if isinstance(value, list) for item in value if isinstance(item, dict)]
        for target in [body, *elements]:
            target.update({"x_order": 7, "$type": "Order", "@class": "Order", "_links": {}, "colour": None})
            assert not CONTRACT.errors(body, key), path
            target["colour"] = "red"
            assert CONTRACT.errors(body, key), path
            del target["colour"]


def test_every_generated_field_has_a_description():
    generated = [name for name in CONTRACT.schema_names if "$comment" in CONTRACT.files[f"schemas/{name}.json"]]
    assert "booking.request" in generated
    for name in generated:
        for place, part in _subschemas(CONTRACT.files[f"schemas/{name}.json"], name):
            for field, declared in part.get("properties", {}).items() if part.get("type") else ():
                forms = [declared, CONTRACT.inlined(declared.get("anyOf", [declared])[0], f"schemas/{name}.json")]
                assert any("description" in form for form in forms), f"{place}/{field}: describe it in the field table"


def _walk_references(node):
    if isinstance(node, list):
        for item in node:
            yield from _walk_references(item)
    elif isinstance(node, dict):
        if isinstance(node.get("$ref"), str):
            yield node["$ref"], {key for key in node if not key.startswith("x-")}
        for value in node.values():
            yield from _walk_references(value)


def _subschemas(schema, place):
    """The schema and all its parts, with their paths."""
    if not isinstance(schema, dict):
        return
    yield place, schema
    for key in ("$defs", "properties", "patternProperties"):
        for name, part in schema.get(key, {}).items():
            yield from _subschemas(part, f"{place}/{name}")
    for key in ("items", "additionalProperties", "if", "then", "else"):
        yield from _subschemas(schema.get(key), f"{place}/{key}")
    for key in ("allOf", "anyOf", "oneOf"):
        for index, part in enumerate(schema.get(key, [])):
            yield from _subschemas(part, f"{place}/{key}/{index}")
