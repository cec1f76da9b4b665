"""Reads the links and anchors of the Markdown files."""

import functools
import pathlib
import re

from harness import ROOT

# What other programs have put here, with manuals of their own.
OTHERS = {".build", ".git", ".local"}
LINK = re.compile(r"\]\(([^()\s]+)\)")
HEADING = re.compile(r"#+ +(.*?) *#*")
CODE = re.compile(r"(`+).*?\1")


def all_pages() -> list[pathlib.Path]:
    folders = [path for path in ROOT.iterdir() if path.is_dir() and path.name not in OTHERS]
    return sorted([*ROOT.glob("*.md"), *(path for folder in folders for path in folder.rglob("*.md"))])


def prose(path: pathlib.Path) -> list[str]:
    """The lines of a file without its code blocks."""
    lines, fence = [], ""
    for line in path.read_text(encoding="utf-8").splitlines():
        mark = re.match(r" *(```+|~~~+)", line)
        if mark and not fence:
            fence = mark[1]
        elif fence:
            fence = "" if mark and mark[1].startswith(fence) else fence
        else:
            lines.append(line)
    return lines


@functools.cache
def anchors(path: pathlib.Path) -> set[str]:
    """The anchors that GitHub generates for a file's headings."""
    found: set[str] = set()
    for line in prose(path):
        if heading := HEADING.fullmatch(line):
            text = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", heading[1]).lower()
            name = unique = re.sub(r"[^\w\- ]", "", text).replace(" ", "-")
            count = 0
            while unique in found:
                count += 1
                unique = f"{name}-{count}"
            found.add(unique)
    return found


def problem(path: pathlib.Path, link: str) -> str | None:
    """What is wrong with a link in a file; None if it leads somewhere, or to another site."""
    if re.match(r"[a-z][a-z+.-]*:", link):
        return None
    name, _, anchor = link.partition("#")
    target = path.parent / name if name else path
    if not target.exists():
        return "there is no such file"
    if anchor and target.suffix == ".md" and anchor not in anchors(target):
        return "there is no such heading"
    return None


def links(path: pathlib.Path) -> list[str]:
    return [link for line in prose(path) for link in LINK.findall(CODE.sub("", line))]
