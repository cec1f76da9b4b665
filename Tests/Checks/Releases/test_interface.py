"""The Swift library keeps the latest release's supported declarations. No released enum gains a case, and no protocol a requirement."""

import collections
import re

from harness import ROOT

from .declarations import declarations_of, is_callable, split_parameters
from .releases import HERE, LATEST, assert_intended, lines_of


def takes_same_calls(old, new):
    """Tells whether `new` is the function `old`, but for more defaults, and more parameters that have one."""
    (head, wanted, tail), (new_head, parameters, new_tail) = split_parameters(old), split_parameters(new)
    for parameter in parameters:
        if wanted and wanted[0] in (parameter, parameter.removesuffix(" = default")):
            wanted.pop(0)
        elif not parameter.endswith(" = default"):
            return False
    return not wanted and (head, tail) == (new_head, new_tail)


def from_protocols(lines):
    """The members that types get from extensions of the library's protocols."""
    members = collections.defaultdict(list)
    for line in lines:
        owner, text = line.split(" | ", 1)
        members[owner].append(text)
    for owner, texts in members.items():
        for protocol in (text.removeprefix("conforms to ") for text in texts if text.startswith("conforms to ")):
            for text in members.get(protocol, []):
                yield f"{owner} | " + re.sub(r"\bSelf\b", owner, text)


def from_constants(lines):
    """The cases that a struct's constants stand for. Callers write the same for both."""
    for line in lines:
        if match := re.fullmatch(r"(\S+) \| static var (\S+): (?:\1|Self)", line):
            yield f"{match[1]} | case {match[2]}"


def removals(released, today):
    today = {*today, *from_protocols(today), *from_constants(today)}
    for line in sorted(set(released) - today):
        name = line.partition("(")[0]
        if not (is_callable(line.split(" | ")[1]) and any(takes_same_calls(line, new) for new in today if new.startswith(name))):
            yield f"{line} | is gone"


def closed_types(released):
    """The names of the enums and protocols."""
    for line in released:
        if match := re.match(r"(\S+) \| (?:enum|protocol) (\w+)", line):
            yield match[2] if match[1].startswith("Caramelo") else f"{match[1]}.{match[2]}"


def additions(released, today):
    """A new case breaks an exhaustive `switch`, and a new requirement a type that conforms."""
    closed = set(closed_types(released))
    for line in sorted(set(today) - set(released)):
        owner, text = line.split(" | ", 1)
        if owner in closed and text.startswith(("case ", "requires ")):
            yield f"{line} | is new"


def test_interface_is_compatible(binaries):
    released, today = lines_of(HERE / "interface.txt"), declarations_of(binaries / "Modules")
    assert_intended("interface", {LATEST: [*removals(released, today), *additions(released, today)]})


def test_stability_page_names_public_types(binaries):
    section = (ROOT / "docs/reference/stability.md").read_text().partition("## The Swift library")[2]
    public = {name for line in declarations_of(binaries / "Modules") for name in re.findall(r"\w+", line)}
    assert not set(re.findall(r"`([A-Z]\w+)`", section)) - public
