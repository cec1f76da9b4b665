#!/usr/bin/python3
"""Writes the manual's list of messages, and a page for each, from Shared/AsyncAPI.

Keys, queues, senders and descriptions come from routes.json, fields from schemas/, and bodies from examples/.
It needs Debian's python3-yaml.
"""

import argparse
import functools
import json
import pathlib
import re
import sys
from collections.abc import Iterator
from typing import Any

sys.dont_write_bytecode = True

from asyncapi_parts import codes  # noqa: E402
from asyncapi_parts.sources import FOLDER, OUTCOMES, ROUTES, Node  # noqa: E402
from output import ROOT  # noqa: E402

INDEX = ROOT / "docs" / "reference" / "messages.md"
PAGES = INDEX.with_suffix("")
NOTICE = "<!-- Generated from the route table and Shared/AsyncAPI by ./dev generate. Edit the sources, not this file. -->"
INTRODUCTION = """\
Commands and queries go to the exchange `bookings`, with the routing key below. [Publishing](../integrating/publishing.md)
describes the rules that apply to all messages.

The senders are [users of the broker](../operating/broker-users.md): `operator`, `upstream`, and one user per publisher,
clerk or accountant.
A key that ends in `.NAME` acts for the publisher NAME, and reaches no other publisher's bookings.

Messages between the services can change in any release, and are described only in
[the AsyncAPI documents](../../Shared/AsyncAPI)."""
MAX_EXAMPLE_LINES = 120
# Fields of public messages that only the services use. The reference omits them.
INTERNAL_FIELDS = {"with_trip", "trip_at", "trip"}
SECTIONS = ["Commands", "Queries", "Events", "Dead letters"]
PUBLIC_ROUTES = [route for route in ROUTES if not route["internal"]]
# A table of fields refers to an earlier table if it would repeat at least this many rows, and this share of both tables.
MIN_SHARED_ROWS, MIN_SHARED_PART = 10, 0.7

Rows = list[list[str]]
# The complete tables of fields that a section's pages have printed so far, each with a link to the table.
Printed = list[tuple[str, Rows]]


@functools.cache
def load(path: pathlib.Path) -> Any:
    return json.loads(path.read_text(encoding="utf-8"))


def code(names: list[Any]) -> str:
    return ", ".join(f"`{name if isinstance(name, str) else json.dumps(name)}`" for name in names)


def table(headings: list[str], rows: list[list[str]]) -> str:
    def line(cells: list[str]) -> str:
        return "| " + " | ".join(" ".join(cell.split()).replace("|", r"\|") for cell in cells) + " |"

    return "\n".join([line(headings), "|" + "---|" * len(headings), *map(line, rows)])


def inlined(schema: Any, file: str) -> Any:
    """A part of a schema file, with each `$ref` replaced by its target. Keywords beside a `$ref` win."""
    if isinstance(schema, list):
        return [inlined(item, file) for item in schema]
    if not isinstance(schema, dict):
        return schema
    own = {key: inlined(value, file) for key, value in schema.items() if key not in ("$ref", "$defs")}
    if "$ref" not in schema:
        return own
    name, _, pointer = schema["$ref"].partition("#")
    target = load(FOLDER / "schemas" / (name or file))
    for step in pointer.split("/")[1:]:
        target = target[step]
    return inlined(target, name or file) | own


def schema_of(name: str) -> Node:
    schema: Node = inlined({"$ref": f"{name}.json"}, "")
    return schema


def alternatives(schema: Node) -> Iterator[Node]:
    """The forms that a value may have, without null."""
    forms = [form for form in schema.get("oneOf", schema.get("anyOf", [])) if form.get("type") != "null"]
    if not forms or "properties" in schema:
        yield schema
        return
    for form in forms:
        yield from alternatives(form)


def is_refusal(form: Node) -> bool:
    parts = [form, *form.get("allOf", [])]
    return any(part.get("properties", {}).get("ok", {}).get("const") is False for part in parts)


def type_of(schema: Node) -> str:
    """A field's type, with its values or bounds."""
    if "const" in schema or "enum" in schema:
        return code([value for value in schema.get("enum", [schema.get("const")]) if value is not None])
    types = schema.get("type", "any")
    name = " or ".join(each for each in ([types] if isinstance(types, str) else types) if each != "null")
    if name == "array" and "items" in schema:
        return f"array of {type_of(schema['items'])}"
    if "minimum" in schema and "maximum" in schema:
        return f"{name}, {schema['minimum']:,} to {schema['maximum']:,}"
    return str(schema.get("format", name))


def field_rows(schema: Node, prefix: str = "") -> Iterator[list[str]]:
    """A row for each field, followed by those of the objects within it."""
    for name, declared in schema.get("properties", {}).items():
        if name in INTERNAL_FIELDS:
            continue
        forms = list(alternatives(declared))
        field = forms[0] | {key: declared[key] for key in ("description",) if key in declared}
        required = "yes" if name in schema.get("required", []) else ""
        types = " or ".join(dict.fromkeys(type_of(form) for form in forms))
        yield [f"`{prefix}{name}`", types, required, field.get("description", "")]
        if len(forms) == 1:
            yield from field_rows(field, f"{prefix}{name}.")
            yield from field_rows(field.get("items", {}), f"{prefix}{name}[].")


def fields(schema: Node, link: str, printed: Printed) -> str:
    """The table of a schema's fields, or its differences from a similar table. `link` leads to the result."""
    headings = ["field", "type", "required", "meaning"]
    rows = list(field_rows(schema))
    for earlier_link, earlier in printed:
        own = [row for row in rows if row not in earlier]
        if len(rows) - len(own) < max(MIN_SHARED_ROWS, MIN_SHARED_PART * max(len(rows), len(earlier))):
            continue
        absent = [row[0] for row in earlier if row[0] not in {name for name, *_ in rows}]
        text = f"The fields are those of {earlier_link}" + (f", without {', '.join(absent)}." if absent else ".")
        return f"{text} The following fields are added or differ:\n\n{table(headings, own)}" if own else text
    printed.append((link, rows))
    return table(headings, rows) if rows else "The message has no fields."


def example(name: str, schemas: list[Node]) -> str:
    """An example of a message, as a block of code: a short one that shows as many of its fields as possible."""
    known = {field for schema in schemas for field in schema.get("properties", {})} - INTERNAL_FIELDS
    pattern = re.compile(re.escape(name) + r"\.[^.]+\.json")
    bodies = [load(path) for path in sorted((FOLDER / "examples").iterdir()) if pattern.fullmatch(path.name)]
    bodies = [body for body in bodies if body.get("ok") is not False]
    if not bodies:
        sys.exit(f"Shared/AsyncAPI/examples has no example of {name} that is not a refusal")

    def merit(body: Node) -> tuple[bool, bool, int, int]:
        is_plain = set(body) <= known and None not in body.values()
        lines = json.dumps(body, indent=2).count("\n")
        return lines <= MAX_EXAMPLE_LINES, is_plain, len(body), lines

    return f"```json\n{json.dumps(max(bodies, key=merit), indent=2, ensure_ascii=False)}\n```"


def section_of(route: Node) -> str:
    if route["key"].startswith("dead-letter."):
        return "Dead letters"
    return {"command": "Commands", "query": "Queries", "event": "Events"}[route["kind"]]


def key_rows(route: Node) -> list[list[str]]:
    """Routing key, senders and queues, for each form of a route's key."""
    def senders(names: list[str]) -> str:
        service: str = route.get("publisher", "the services")
        return ", ".join(f"`{name}`" if name in ("upstream", "operator") else f"{name}s" for name in names) or service

    rows = [[f"`{route['key']}`", senders(route["senders"]), code(route["queues"]) or "none of Caramelo's"]]
    if named := route.get("named"):
        rows.append([f"`{route['key']}.NAME`", senders(named["senders"]), code([named["queue"]])])
    return rows


def reply_part(key: str, printed: Printed) -> list[str]:
    if not (FOLDER / "schemas" / f"{key}.answer.json").exists():
        return []
    forms = [form for form in alternatives(schema_of(f"{key}.answer")) if not is_refusal(form)]
    parts = ["## Reply", example(f"{key}.answer", forms)]
    # A form with the title of another message has a page of its own.
    events = [form for form in forms if not form.get("title", ".answer").endswith(".answer")]
    if events:
        parts.append("The reply is one of " + ", ".join(f"[`{form['title']}`]({form['title']}.md)" for form in events) + ".")
    for number, form in enumerate(form for form in forms if form not in events):
        if events or number > 0:
            parts.append(f"Alternatively, the reply has the following fields. {form.get('description', '')}".strip())
        parts.append(fields(form, f"[the reply to `{key}`]({key}.md#reply)", printed))
    return [*parts, 'A refusal has `"ok": false` and [a code](../messages.md#codes).']


def page(route: Node, printed: Printed) -> list[str]:
    key = route["key"]
    schema = schema_of(key)
    parts = [f"# {key}", route["summary"]]
    parts += [example(key, [schema]), table(["routing key", "senders", "queue"], key_rows(route))]
    if route["kind"] == "event":
        exchanges = f"`{route['exchange']}`" + (" or `booking_outcomes`" if route in OUTCOMES else "")
        parts.append(f"To [receive this event](../../integrating/listening.md), bind a queue to {exchanges}.")
    if details := route.get("details"):
        parts.append(details)
    if restriction := route.get("named", {}).get("details"):
        parts.append(f"`{key}.NAME` applies only to the data of the publisher NAME. {restriction}")
    parts += ["## Fields", fields(schema, f"[`{key}`]({key}.md#fields)", printed), *reply_part(key, printed)]
    return [*parts, f"[JSON Schema](../../../Shared/AsyncAPI/schemas/{key}.json) · [All messages](../messages.md)"]


def index() -> list[str]:
    parts = ["# Messages", INTRODUCTION]
    for section in SECTIONS:
        rows = []
        for route in PUBLIC_ROUTES:
            if section_of(route) != section:
                continue
            link = f"({PAGES.name}/{route['key']}.md)"
            summaries = [route["summary"], "As above, for the publisher NAME."]
            for (key, senders, queues), summary in zip(key_rows(route), summaries):
                rows.append([f"[{key}]{link}", summary, senders, queues])
        parts += [f"## {section}", table(["routing key", "purpose", "senders", "queue"], rows)]
    return [*parts, "## Codes", 'A refusal is `{"ok": false}` with one of these values as its `code`.', codes.table()]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a page is stale")
    is_check = parser.parse_args().check

    printed: dict[str, Printed] = {section: [] for section in SECTIONS}
    pages = {INDEX: index()} | {PAGES / f"{route['key']}.md": page(route, printed[section_of(route)]) for route in PUBLIC_ROUTES}
    wanted = {path: "\n\n".join([NOTICE, *parts]) + "\n" for path, parts in pages.items()}
    present = {path: path.read_text(encoding="utf-8") for path in [INDEX, *PAGES.glob("*.md")] if path.exists()}
    stale = sorted(path for path in wanted.keys() | present.keys() if wanted.get(path) != present.get(path))
    for path in stale:
        if is_check:
            print(f"{path.relative_to(ROOT)} is stale: run ./dev generate", file=sys.stderr)
        elif path in wanted:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(wanted[path], encoding="utf-8")
        else:
            path.unlink()
    return 1 if is_check and stale else 0


if __name__ == "__main__":
    sys.exit(main())
