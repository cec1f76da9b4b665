"""The releases, their recordings, and the intended differences from them."""

import json
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent


def lines_of(path: Path) -> list[str]:
    """The lines of a text file, without empty ones and comments."""
    lines = [line for line in path.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#")]
    assert lines, f"{path} is empty"
    return lines


# Oldest first.
VERSIONS = [line.split()[0] for line in lines_of(HERE / "releases.txt")]
# The programs are compared only with this release. The data of every release must open.
LATEST = VERSIONS[-1]


def write_lines(path: Path, lines: Iterable[str]) -> None:
    path.write_text("".join(line + "\n" for line in lines), encoding="utf-8")


def read_json_lines(path: Path) -> list[Any]:
    return [json.loads(line) for line in lines_of(path)]


def write_json_lines(path: Path, values: Iterable[Any]) -> None:
    write_lines(path, (json.dumps(value, ensure_ascii=False) for value in values))


def assert_intended(check: str, differences: Mapping[str, Iterable[str]]) -> None:
    """Takes the differences that a check has found from each release. They must be exactly those in differences.txt."""
    found = {f"{version} | {check} | {text}" for version, texts in differences.items() for text in texts}
    rows = (line.split(" | ", 2) for line in lines_of(HERE / "differences.txt"))
    listed = {f"{version} | {check} | {text}" for versions, kind, text in rows
              for version in versions.split() if kind == check and version in differences}
    problems = sorted(found - listed) + [f"listed, but not found: {line}" for line in sorted(listed - found)]
    assert not problems, "\n".join(["the differences are not those of differences.txt:", *problems])
