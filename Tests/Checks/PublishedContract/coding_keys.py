"""Finds the names that Swift derives from identifiers and writes into messages, stores and files.

These are the coding keys of `Codable` types, the raw values of enums and keywords, and the properties from which
ArgumentParser derives flags. The sources are read as `./dev format` lays them out: a member is indented by four more spaces
than its type.
"""

import dataclasses
import re
from collections.abc import Iterator
from pathlib import Path

from harness import ROOT

MODIFIERS = r"(?:@\w+(?:\(.*\))? |(?:public|package|internal|fileprivate|private|final|indirect)(?:\(set\))? )*"
DECLARATION = re.compile(rf"( *){MODIFIERS}(struct|class|enum|protocol|extension) ([\w.]+)(?:<[^>]*>)?(?::([^{{]*))?[^{{]*{{(.*)")
# The text between the name and a brace contains `=` only if the property has an initial value.
STORED_PROPERTIES = re.compile(rf"(?:\) )?{MODIFIERS}(?:let|var) ([^{{=]*=.*|[^{{]*)$")
CODABLE = {"Codable", "Encodable", "Decodable", "ParsableArguments", "ParsableCommand", "AsyncParsableCommand", "EnumerableFlag"}
# The folders that contain modules instead of being a module.
MODULE_GROUPS = {"CLI", "Drivers", "Presentation", "Tools"}


@dataclasses.dataclass
class Type:
    kind: str = "extension"
    inherited: list[str] = dataclasses.field(default_factory=list)
    members: list[str] = dataclasses.field(default_factory=list)

    def properties(self) -> Iterator[str]:
        for member in self.members:
            if match := STORED_PROPERTIES.match(member):
                without_brackets = re.sub(r"\(.*?\)|\[.*?\]|<.*?>", "", match[1])
                yield from re.findall(r"(?:^|, )(`?\w+`?)", without_brackets)

    def cases(self) -> Iterator[str]:
        """The raw values of the cases, and the labels of their associated values."""
        for member in self.members:
            if member.startswith("case "):
                for name, values, raw in re.findall(r'(`?\w+`?)(?:\((.*?)\))?(?: =\s+"(.*?)")?', member[5:]):
                    yield raw or name
                    yield from (f"{name}.{label}" for label in re.findall(r"(\w+):", values))


def statements(file: Path) -> list[str]:
    """The lines without comments and multiline strings. A list that spans several lines becomes one line."""
    text = re.sub(r'(?s)""".*?"""', '""', file.read_text(encoding="utf-8"))
    text = re.sub(r"(?m)(^| )//.*", "", text)
    text = re.sub(r"([,:=])\n\s+", r"\1 ", text)
    return [line.rstrip() for line in re.sub(r"\n\s*{\n", " {\n", text).splitlines() if line.strip()]


def read_types() -> dict[tuple[str, str], Type]:
    """All types by module and qualified name, merged with their extensions in the same module."""
    types: dict[tuple[str, str], Type] = {}
    for file in sorted(file for folder in ("Services", "Shared") for file in (ROOT / folder).rglob("*.swift")):
        folders = file.relative_to(ROOT).parts[1:]
        if ".build" in folders:
            continue
        module = folders[1] if folders[0] in MODULE_GROUPS else folders[0]
        enclosing: list[tuple[int, str]] = []
        for line in statements(file):
            indent = len(line) - len(line.lstrip())
            enclosing = [outer for outer in enclosing if outer[0] < indent]
            if match := DECLARATION.match(line):
                _, kind, name, inherited, body = match.groups()
                name = f"{enclosing[-1][1]}.{name}" if enclosing else name
                declared = types.setdefault((module, name), Type())
                declared.kind = declared.kind if kind == "extension" else kind
                declared.inherited += re.findall(r"\w+", inherited or "")
                declared.members += [member.strip() for member in body.removesuffix("}").split(";")]
                enclosing.append((indent, name))
            elif enclosing and indent == enclosing[-1][0] + 4:
                types[module, enclosing[-1][1]].members.append(line.strip())
    return types


def coded_names() -> dict[str, set[str]]:
    """The names by `MODULE TYPE`."""
    types = read_types()
    codable = set(CODABLE)
    protocols = {name: type.inherited for (_, name), type in types.items() if type.kind == "protocol"}
    while refined := {name for name, inherited in protocols.items() if codable & set(inherited)} - codable:
        codable |= refined
    names = {}
    for (module, name), type in types.items():
        is_synthesized = codable & set(type.inherited) and (module, f"{name}.CodingKeys") not in types
        if "Keyword" in type.inherited:
            found = re.findall(r'static let \w+: Self = "(\w+)"', "\n".join(type.members))
        elif type.kind == "enum" and (is_synthesized or type.inherited[:1] == ["String"] or "CodingKey" in type.inherited):
            found = list(type.cases())
        elif type.kind in ("struct", "class") and is_synthesized:
            found = list(type.properties())
        else:
            continue
        if found:
            names[f"{module} {name.removesuffix('.CodingKeys')}"] = {key.strip("`") for key in found}
    return names
