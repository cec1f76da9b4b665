#!/usr/bin/python3
"""Copies the version from Shared/Contract/Version.swift to the files that must state it."""

import re
import sys

sys.dont_write_bytecode = True

import output  # noqa: E402

NUMBER = r"\d+\.\d+\.\d+(?:-[\w.]+)?"
# Each file, and a regular expression for the text before each of its version numbers.
PLACES = {
    "helm/caramelo/Chart.yaml": r"^(?:version|appVersion): ",
    "Services/Dockerfile": r"^ARG VERSION=",
    ".dev/generate/asyncapi_parts/base.yaml": r"^ +version: ",
    "docker-compose.yml": r"caramelo:",
    "k8s/README.md": r"caramelo:",
    "docs/operating/move-servers.md": r"caramelo:",
    "docs/operating/compose.md": r"^version=",
    "docs/operating/production.md": r"caramelo:",
    "helm/README.md": r"caramelo:",
}


def generate() -> output.Files:
    declaration = (output.ROOT / "Shared/Contract/Version.swift").read_text(encoding="utf-8")
    (version,) = re.findall(f'"({NUMBER})"', declaration)
    files: output.Files = {}
    for name, before in PLACES.items():
        path = output.ROOT / name
        files[path], count = re.subn(f"({before}){NUMBER}", rf"\g<1>{version}", path.read_text(encoding="utf-8"), flags=re.MULTILINE)
        if count == 0:
            sys.exit(f"Error: {name} has no version after this pattern of version.py: {before}")
    return files


if __name__ == "__main__":
    sys.exit(output.main(__doc__, generate))
