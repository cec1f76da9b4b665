"""The AsyncAPI document, its schemas and its examples."""

import datetime
import functools
import json
import pathlib
import re

import jsonschema
import yaml

from asyncapi_parts.sources import schema_name
from harness import ROOT

FOLDER = ROOT / "Shared" / "AsyncAPI"
CHANNEL_FILES = ("channels.yaml", "queues.yaml")
MESSAGE_FILES = ("requests.yaml", "answers.yaml", "events.yaml")


class _Loader(yaml.CSafeLoader):
    """YAML in which a key that occurs twice is an error."""

    def construct_mapping(self, node, deep=False):
        keys = [self.construct_object(key, deep=True) for key, _ in node.value]
        twice = {key for key in keys if keys.count(key) > 1}
        if twice:
            raise yaml.constructor.ConstructorError(None, None, f"duplicate keys: {twice}", node.start_mark)
        return super().construct_mapping(node, deep)


class Contract:
    """The published files."""

    def __init__(self) -> None:
        self.files = {path.relative_to(FOLDER).as_posix(): _read(path) for path in sorted(FOLDER.rglob("*")) if path.is_file()}
        self.document = self.files["asyncapi.yaml"]
        self.schema_names = sorted(pathlib.PurePath(path).stem for path in self.files if path.startswith("schemas/"))
        self._validators: dict = {}
        self._inlined: dict = {}

    # --- references

    def resolve(self, reference: str, base: str):
        """Finds the target of a $ref in file `base`, and the target's file. Raises LookupError if it doesn't exist."""
        path, _, pointer = reference.partition("#")
        file = (pathlib.PurePosixPath(base).parent / path).as_posix() if path else base
        if file not in self.files:
            raise LookupError(f"there is no {file}")
        target = self.files[file]
        for part in pointer.split("/")[1:]:
            part = part.replace("~1", "/").replace("~0", "~")
            # The path may lead through other references.
            while isinstance(target, dict) and isinstance(target.get("$ref"), str):
                target, file = self.resolve(target["$ref"], file)
            if not isinstance(target, dict) or part not in target:
                raise LookupError(f"there is no {pointer} in {file}")
            target = target[part]
        return target, file

    def inlined(self, node, base: str, seen=()):
        """Replaces every $ref in a node by its target."""
        if isinstance(node, list):
            return [self.inlined(item, base, seen) for item in node]
        if not isinstance(node, dict):
            return node
        if isinstance(node.get("$ref"), str):
            key = (node["$ref"], base)
            if key in seen:
                raise LookupError(f"{node['$ref']} contains itself")
            if key not in self._inlined:
                self._inlined[key] = self.inlined(*self.resolve(*key), seen + (key,))
            return self._inlined[key]
        return {key: self.inlined(value, base, seen) for key, value in node.items()}

    # --- schemas

    def validator(self, reference: str, strict: bool = False):
        """A validator for a schema, such as `booking.request` or `properties#/$defs/event`. A strict one allows no other fields."""
        key = (reference, strict)
        if key not in self._validators:
            name, _, pointer = reference.partition("#")
            schema = self.inlined({"$ref": f"schemas/{schema_name(name)}.json#{pointer}"}, "asyncapi.yaml")
            # Without the file's id, because a part of it is another schema.
            schema = {key: value for key, value in (_closed(schema) if strict else schema).items() if key != "$id"}
            self._validators[key] = _Validator(schema, format_checker=_formats)
        return self._validators[key]

    def errors(self, body, reference: str, strict: bool = False) -> list:
        """The errors of a body, each in one line."""
        found = self.validator(reference, strict).iter_errors(body)
        return ["; ".join(_describe(error)) for error in sorted(found, key=lambda error: list(map(str, error.path)))]

    def problem_fields(self, body: dict, reference: str) -> list:
        """The invalid fields, in the order of the schema."""
        schema, fields = self.inlined({"$ref": f"schemas/{reference}.json"}, "asyncapi.yaml"), set()
        for error in self.validator(reference).iter_errors(body):
            if error.path:
                fields.add(error.path[0])
            elif error.validator == "required":
                fields.update(name for name in error.validator_value if name not in body)
            else:
                fields.add(error.message)
        return sorted(fields, key=lambda field: (list(schema["properties"]) + sorted(fields)).index(field))

    def is_event(self, name: str) -> bool:
        """Events have a field with their name."""
        return "event" in self.files.get(f"schemas/{name}.json", {}).get("properties", {})

    # --- examples

    def examples(self, name: str = "") -> dict:
        """The valid examples by file name, all or those of one message."""
        bodies = {path: body for path, body in self.files.items() if re.fullmatch(r"examples/[^/]+\.json", path)}
        return {path: body for path, body in bodies.items() if not name or self.schema_of(path) == schema_name(name)}

    def invalid_examples(self) -> dict:
        """Invalid examples of booking.request with their invalid fields, by file name."""
        return {path: entry for path, entry in self.files.items() if path.startswith("examples/invalid/")}

    def schema_of(self, example: str) -> str:
        """The schema of an example; empty if there is none."""
        stem = pathlib.PurePosixPath(example).name
        return max((name for name in self.schema_names if stem.startswith(name + ".")), key=len, default="")

    # --- channels and messages

    @functools.cached_property
    def channels(self) -> dict:
        """The channels with their references resolved."""
        return {name: self.inlined(channel, "asyncapi.yaml") for name, channel in self.document["channels"].items()}

    def exchanges(self) -> set[str]:
        """The names of the exchanges."""
        found = (amqp_binding(channel).get("exchange") or channel.get("x-exchange") for channel in self.channels.values())
        return {exchange["name"] for exchange in found if exchange}

    def messages(self) -> dict:
        """The messages by their references in the channels."""
        return {f"{file}#/{name}": message for file in MESSAGE_FILES for name, message in self.files[file].items()}

    def ladders(self) -> list:
        """The retry queues with their delays in milliseconds, for each setting of FAST_RETRY."""
        return [
            {channel["address"].replace("{delay}", delay): milliseconds for delay, milliseconds in table.items()}
            for channel in self.channels.values()
            for table in channel.get("x-delays", {}).values()
        ]


def amqp_binding(node: dict) -> dict:
    """The AMQP binding of a channel or message; empty if it has none."""
    return node.get("bindings", {}).get("amqp", {})


def _read(path: pathlib.Path) -> dict:
    try:
        text = path.read_text(encoding="utf-8")
        return yaml.load(text, _Loader) if path.suffix == ".yaml" else json.loads(text)
    except (ValueError, yaml.YAMLError) as error:
        raise ValueError(f"{path}: {error}") from None


def _closed(schema):
    """Forbids fields that the schema doesn't list."""
    if isinstance(schema, list):
        return [_closed(item) for item in schema]
    if not isinstance(schema, dict):
        return schema
    closed = {key: _closed(value) for key, value in schema.items()}
    if closed.get("type") == "object" and "properties" in closed:
        closed["additionalProperties"] = False
    # A field counts as listed if any part of an allOf lists it.
    parts = [part for part in closed.get("allOf", []) if "properties" in part]
    listed = {name: True for part in parts for name in part["properties"]}
    for part in parts:
        part["properties"] = listed | part["properties"]
    return closed


def _describe(error) -> list:
    """Describes an error. If alternatives fail, it describes the one with the fewest errors."""
    if error.context:
        branches: dict = {}
        for inner in error.context:
            branches.setdefault(inner.schema_path[0], []).append(inner)
        nearest = min(branches.values(), key=len)
        return [text for inner in nearest for text in _describe(inner)]
    where = "/".join(map(str, error.absolute_path))
    return [f"{where or 'body'}: {error.message[:300]}"]


def _pattern(validator, pattern, instance, schema):
    """Like the library's check, but `$` matches only at the very end, as in other languages, and not before a last line feed."""
    if validator.is_type(instance, "string") and not re.search(re.sub(r"\$$", r"\\Z", pattern), instance):
        yield jsonschema.ValidationError(f"{instance!r} does not match {pattern!r}")


_Validator = jsonschema.validators.extend(jsonschema.Draft202012Validator, {"pattern": _pattern})
_formats = jsonschema.FormatChecker(formats=())


@_formats.checks("date", raises=ValueError)
def _is_date(value) -> bool:
    if isinstance(value, str):
        year, month, day = map(int, value.split("-"))
        datetime.date(year or 2000, month, day)  # Python's years begin with 1. The year 0 is a leap year, like 2000.
    return True


@_formats.checks("date-time", raises=ValueError)
def _is_time(value) -> bool:
    return not isinstance(value, str) or _is_date(value[:10])


CONTRACT = Contract()
