#!/usr/bin/env python3
"""Checks that relative links in the Markdown files resolve, that the manual's indexes list every page, and that every
page and anchor in released.txt still exists. When you rename a released heading, keep its anchor as <a id="old"></a>.
"""

import argparse
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[3]
# What other programs have put here, with manuals of their own.
OTHERS = {".build", ".git", ".local"}
INDEXES = [ROOT / "docs" / "README.md", ROOT / "docs" / "reference" / "messages.md", ROOT / "docs" / "upgrading.md"]
RELEASED = pathlib.Path(__file__).resolve().with_name("released.txt")
RELEASED_HEADER = "# Released pages, each followed by its anchors. Run `Tests/Checks/Links/check --record` at each release."
LINK = re.compile(r"\]\(([^()\s]+)\)")
HEADING = re.compile(r"#+ +(.*?) *#*")
EXPLICIT_ANCHOR = re.compile(r'<a id="([^"]+)"></a>')
CODE = re.compile(r"(`+).*?\1")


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


def anchors(path: pathlib.Path) -> set[str]:
    """The anchors that GitHub generates for a file's headings, and the file's explicit anchors."""
    explicit: set[str] = set()
    found: set[str] = set()
    for line in prose(path):
        explicit.update(EXPLICIT_ANCHOR.findall(CODE.sub("", line)))
        if heading := HEADING.fullmatch(EXPLICIT_ANCHOR.sub("", line)):
            text = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", heading[1]).lower()
            name = unique = re.sub(r"[^\w\- ]", "", text).replace(" ", "-")
            count = 0
            while unique in found:
                count += 1
                unique = f"{name}-{count}"
            found.add(unique)
    return found | explicit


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


def unlisted() -> list[pathlib.Path]:
    """The pages of the manual to which no index leads, except released pages that only point to their new place."""
    listed = {(index.parent / link.partition("#")[0]).resolve() for index in INDEXES for link in links(index)}
    pages = {path for path in (ROOT / "docs").rglob("*.md") if not path.read_text(encoding="utf-8").startswith("# Moved\n")}
    return sorted(pages - listed - {INDEXES[0]})


def released_anchors() -> dict[str, set[str]]:
    """The recorded anchors of each released page, by the page's path in the repository."""
    rows = [line.split() for line in RELEASED.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    return {row[0]: set(row[1:]) for row in rows if row}


def broken_released_links() -> list[str]:
    """A message for each released page or anchor that no longer exists."""
    messages = []
    for page, names in released_anchors().items():
        if not (ROOT / page).is_file():
            messages.append(f"{page}: this released page is missing; keep it with a link to the new location")
            continue
        for name in sorted(names - anchors(ROOT / page)):
            messages.append(f'{page}: a released anchor is missing; keep its heading or add <a id="{name}"></a>')
    return messages


def record(pages: list[pathlib.Path]) -> None:
    """Adds the pages and their current anchors to released.txt. Existing entries are never removed."""
    released = released_anchors()
    for path in pages:
        released.setdefault(path.relative_to(ROOT).as_posix(), set()).update(anchors(path))
    lines = [" ".join([page, *sorted(released[page])]) for page in sorted(released)]
    RELEASED.write_text("\n".join([RELEASED_HEADER, *lines, ""]), encoding="utf-8")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--record", action="store_true", help="add the current pages and anchors to released.txt")
    arguments = parser.parse_args()
    folders = [path for path in ROOT.iterdir() if path.is_dir() and path.name not in OTHERS]
    pages = sorted([*ROOT.glob("*.md"), *(path for folder in folders for path in folder.rglob("*.md"))])
    if arguments.record:
        record(pages)
        return 0
    failures = 0
    for path in pages:
        for link in links(path):
            if wrong := problem(path, link):
                failures += 1
                print(f"{path.relative_to(ROOT)}: {link}: {wrong}")
    for path in unlisted():
        failures += 1
        print(f"{path.relative_to(ROOT)}: docs/README.md does not list it")
    for message in broken_released_links():
        failures += 1
        print(message)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
