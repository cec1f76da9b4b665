"""Reads the files of earlier releases from Git. A test that does so is skipped in a shallow clone."""

import json

import pytest

from harness import ROOT, output_of, require, run

# The commits by version.
RELEASES = dict(line.split() for line in (ROOT / "Tests/Checks/Releases/releases.txt").read_text(encoding="utf-8").splitlines())


def read(version: str, path: str) -> str:
    return output_of("git", "show", f"{_commit(version)}:{path}", cwd=ROOT)


def paths(version: str, folder: str) -> list[str]:
    return output_of("git", "ls-tree", "-r", "--name-only", _commit(version), folder, cwd=ROOT).splitlines()


def broker_definitions(version: str) -> dict:
    """The sections of definitions.json and permissions.json. Up to 2.0, the first file had all of them."""
    files = [path for path in paths(version, "helm/caramelo/files") if path.endswith(("/definitions.json", "/permissions.json"))]
    return {name: items for path in files for name, items in json.loads(read(version, path)).items()}


def _commit(version: str) -> str:
    require("git")
    if run("git", "cat-file", "-e", RELEASES[version], cwd=ROOT).returncode:
        pytest.skip("Git lacks the releases' commits (git fetch --unshallow)")
    return RELEASES[version]
