"""Finds names in the Swift sources of the services and their libraries."""

import functools
import re

from harness import ROOT

# These have names and codes of their own, which are no part of the contract.
TOOLS = (ROOT / "Shared" / "Tools", ROOT / "Shared" / "Experiments", ROOT / "Services" / "CLI" / "Chaos")


@functools.cache
def text() -> str:
    """All sources in one string."""
    return "\n".join(file.read_text(encoding="utf-8") for folder in ("Shared", "Services")
                     for file in sorted((ROOT / folder).rglob("*.swift")) if not any(map(file.is_relative_to, TOOLS)))


def constants(enum: str) -> set[str]:
    """The values of an enum's static strings."""
    bodies = re.findall(rf"enum {enum}\b[^{{]*{{(.*?)\n}}", text(), re.DOTALL)
    return {name for found in bodies for name in re.findall(r'static let \w+ = "([^"]+)"', found)}


def cases(file: str, enum: str) -> set:
    """The raw values of an enum, or the constants of a `Keyword`, in a file of Shared/Contract."""
    source = (ROOT / "Shared" / "Contract" / f"{file}.swift").read_text(encoding="utf-8")
    if keyword := re.search(rf"(?ms)^( *)\w+ struct {enum}: Keyword {{(.*?)^\1}}", source):
        return set(re.findall(r'static let \w+: Self = "(\w+)"', keyword[2]))
    body = enum_body(source, enum)
    declarations = re.findall(r"\bcase ((?:.*,\n)*.*)", body)
    return {value or name for line in declarations for name, value in re.findall(r'(\w+)(?: = "(.*?)")?', line)}


def enum_body(source: str, enum: str) -> str:
    """An enum's body up to the next brace, without comments."""
    return re.search(rf"enum {enum}\b[^{{]*{{([^{{}}]*)", re.sub(r"//.*", "", source))[1]
