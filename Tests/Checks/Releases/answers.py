"""Compares what commands print as JSON: the names and types of the fields, or their values. More fields may come."""

from collections.abc import Iterator
from typing import Any

TYPES = {dict: "object", list: "array", str: "string", bool: "boolean", int: "number", float: "number", type(None): "null"}


def fields_of(values: list[Any]) -> dict[str, str]:
    """The types that each path has in any of the values, such as {".bookings[].status": "string"}."""
    found: dict[str, set[str]] = {}

    def visit(path: str, value: Any) -> None:
        found.setdefault(path or ".", set()).add(TYPES[type(value)])
        if isinstance(value, dict):
            for name, field in value.items():
                visit(f"{path}.{name}", field)
        elif isinstance(value, list):
            for element in value:
                visit(f"{path}[]", element)

    for value in values:
        visit("", value)
    return {path: " or ".join(sorted(types)) for path, types in sorted(found.items())}


def field_differences(recorded: dict[str, str], values: list[Any]) -> Iterator[str]:
    today = fields_of(values)
    for path, types in recorded.items():
        if path not in today:
            yield f"{path} is missing"
        elif not set(today[path].split(" or ")) <= set(types.split(" or ")):
            yield f"{path} is {today[path]} instead of {types}"


def value_differences(recorded: Any, today: Any, path: str = "") -> Iterator[str]:
    if isinstance(recorded, dict) and isinstance(today, dict):
        for name, value in recorded.items():
            if name in today:
                yield from value_differences(value, today[name], f"{path}.{name}")
            else:
                yield f"{path}.{name} is missing"
    elif isinstance(recorded, list) and isinstance(today, list):
        if len(recorded) != len(today):
            yield f"{path or 'the output'} has {len(today)} elements instead of {len(recorded)}"
            return
        for index, (old, new) in enumerate(zip(recorded, today)):
            yield from value_differences(old, new, f"{path}[{index}]")
    elif recorded != today or TYPES[type(recorded)] != TYPES[type(today)]:
        yield f"{path} is {today!r:.200} instead of {recorded!r:.200}"
