"""The public interface of the Swift library as sorted lines, read from the symbol graphs of its compiled modules.

A line is `TYPE | DECLARATION`. It leaves out what doesn't matter to a caller's source, or depends on the compiler's version.
"""

import functools
import json
import pathlib
import re
import tempfile
from collections.abc import Iterator
from typing import Any

from harness import ROOT, output_of

PRODUCT = ["CarameloClient", "CarameloContract"]
# Of these, only the types count that the product's declarations name, directly or through each other.
BELOW = ["CarameloAMQP", "CarameloConnections"]
# The compiler adds these conformances and members, each version others. The conformance of the type stands for the members.
IMPLIED = {"Copyable", "Escapable", "BitwiseCopyable", "SendableMetatype"}
DERIVED = {"==(_:_:)", "!=(_:_:)", "hash(into:)", "hashValue", "init(from:)", "encode(to:)", "AllCases", "RawValue"}
DERIVED_FOR_ENUMS = {"init(rawValue:)", "rawValue", "allCases"}


def read_graphs(modules: pathlib.Path) -> tuple[dict[str, Any], list[Any]]:
    """The symbols by their ids, each with its module, and the relationships between them."""
    target = json.loads(output_of("swiftc", "-print-target-info"))["target"]["triple"]
    symbols, relationships = {}, []
    with tempfile.TemporaryDirectory() as folder:
        for module in PRODUCT + BELOW:
            output_of(
                "swift", "symbolgraph-extract", "-module-name", module, "-target", target, "-output-dir", folder,
                "-I", modules, "-I", ROOT / "Shared/Drivers/C/RabbitMQ", "-I", ROOT / "Shared/Drivers/C/Crypto",
                "-skip-synthesized-members")
        for path in sorted(pathlib.Path(folder).glob("*.json")):
            graph = json.loads(path.read_text(encoding="utf-8"))
            for symbol in graph["symbols"]:
                symbols[symbol["identifier"]["precise"]] = symbol | {"module": graph["module"]["name"]}
            relationships += graph["relationships"]
    return symbols, relationships


def exposed(symbols: dict[str, Any]) -> set[str]:
    """The symbols of the product, and the types below it that they name, with their members."""
    found = {id for id, symbol in symbols.items() if symbol["module"] in PRODUCT}
    while True:
        named = {part.get("preciseIdentifier") for id in found for part in symbols[id]["declarationFragments"]}
        types = {(symbols[id]["module"], *symbols[id]["pathComponents"]) for id in named | found if id in symbols}
        more = {
            id for id, symbol in symbols.items()
            if id in named or (symbol["module"], *symbol["pathComponents"][:-1]) in types}
        if more <= found:
            return found
        found |= more


def split_parameters(text: str) -> tuple[str, list[str], str]:
    """Splits `f(a: A, b: [B: C] = [:]) -> D` into `f`, its parameters and ` -> D`."""
    head, _, rest = text.partition("(")
    parameters, depth, start = [], 0, 0
    for token in re.finditer(r'"(?:\\.|[^"\\])*"|->| [<>]=? |\.\.<|<<|>>(?= \d)|[][(){}<>,]', rest):
        if token[0] in (",", ")") and depth == 0:
            parameters.append(rest[start:token.start()].strip())
            start = token.end()
            if token[0] == ")":
                break
        depth += (token[0] in ("(", "[", "{", "<")) - (token[0] in (")", "]", "}", ">"))
    return head, [parameter for parameter in parameters if parameter], rest[start:]


def is_callable(text: str) -> re.Match[str] | None:
    return re.match(r"([@\w]+ )*(func |init\b|subscript\b)", text)


def spellings(symbol: dict[str, Any]) -> Iterator[str]:
    """The declaration without inner names of parameters and without default values. A setter is a line of its own."""
    text = "".join("\0" if part["kind"] == "internalParam" else part["spelling"] for part in symbol["declarationFragments"])
    text = " ".join(text.replace(" \0", "").replace("\0", "_").split())
    text = re.sub(r"\b(final|convenience|indirect) |@(discardableResult|inlinable|frozen) ", "", text)
    if text.startswith("@dynamicMemberLookup "):
        yield text
        text = text.removeprefix("@dynamicMemberLookup ")
    kind = symbol["kind"]["identifier"]
    if kind.endswith((".property", ".var", ".subscript")):
        text, _, accessors = text.partition(" { ")
        can_be_set = "set" in accessors.split() if accessors else not re.search(r"\blet ", text)
        text = re.sub(r"\blet ", "var ", text)
        if can_be_set:
            yield f"{text} {{ set }}"
        text += "".join(f" {effect}" for effect in re.findall(r"async|throws\S*", accessors))
    if is_callable(text):
        head, parameters, tail = split_parameters(text)
        text = f"{head}({', '.join(re.sub(' = .*', ' = default', parameter) for parameter in parameters)}){tail}"
    yield text


@functools.cache
def declarations_of(modules: pathlib.Path) -> list[str]:
    symbols, relationships = read_graphs(modules)
    ids = exposed(symbols)
    enums = {tuple(symbol["pathComponents"]) for symbol in symbols.values() if symbol["kind"]["identifier"] == "swift.enum"}
    required = {link["source"] for link in relationships if link["kind"] == "requirementOf"}
    required -= {link["target"] for link in relationships if link["kind"] == "defaultImplementationOf"}
    lines = set()
    for id in ids:
        *owner, name = symbols[id]["pathComponents"]
        if name in DERIVED or (name in DERIVED_FOR_ENUMS and tuple(owner) in enums):
            continue
        for text in spellings(symbols[id]):
            lines.add(f"{'.'.join(owner) or symbols[id]['module']} | {text}")
            if id in required:
                lines.add(f"{'.'.join(owner)} | requires {text}")
    for link in relationships:
        if link["kind"] == "conformsTo" and link["source"] in ids:
            protocol = symbols[link["target"]]["names"]["title"] if link["target"] in symbols else link["targetFallback"]
            if (protocol := protocol.split(".")[-1]) not in IMPLIED:
                lines.add(f"{'.'.join(symbols[link['source']]['pathComponents'])} | conforms to {protocol}")
    return sorted(lines)
