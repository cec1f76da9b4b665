"""Reads, renders and compares what several of the chart's tests need."""

import pathlib
import re

import yaml

import chart
import kustomize
from harness import ROOT

PRODUCTION_PAGE = "docs/operating/production.md"
# Alerts link to the first, which leads on to the second.
RUNBOOKS = ("helm/README.md", "docs/operating/runbook.md")
# Keys without a route, which a pattern that is too wide would allow.
UNKNOWN_KEYS = {"query.unknown", "booking.unknown", "dead-letter.unknown", "queryXbooking", "xquery.booking", "query.bookingx"}


def read(path: str | pathlib.Path) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def source(folder: str, name: str) -> str:
    return read(next((ROOT / folder).rglob(name)))


def write_yaml(path: pathlib.Path, *documents: dict) -> pathlib.Path:
    path.write_text(yaml.safe_dump_all(documents), encoding="utf-8")
    return path


def here_documents(page: str) -> list[dict]:
    """The YAML in the shell commands of a page of the manual."""
    return [yaml.safe_load(text) for text in re.findall(r"<<'END'\n(.*?)^END$", read(page), re.DOTALL | re.MULTILINE)]


def production_page() -> list[dict]:
    """The objects that the manual's production page installs."""
    (values,) = here_documents(PRODUCTION_PAGE)
    return chart.render(kustomize.PRODUCTION_FILE, values=values)


def by_key(objects: list[dict]) -> dict:
    return {chart.key(found): found for found in objects}


def token_sources(objects: list[dict], service: str = "stats") -> list[dict]:
    """The keys of Secrets from which a service gets the token of its pages."""
    container = by_key(objects)["Deployment", f"caramelo-{service}"]["spec"]["template"]["spec"]["containers"][0]
    return [variable["valueFrom"]["secretKeyRef"] for variable in container["env"] if variable["name"] == "HTTP_ADMIN_TOKEN"]


def difference(actual: object, expected: object, path: str = "") -> str:
    """Describes the first difference between two objects; empty if they are equal."""
    if isinstance(actual, dict) and isinstance(expected, dict):
        pairs = [(f"{path}.{name}", actual.get(name), expected.get(name)) for name in {**expected, **actual}]
    elif isinstance(actual, list) and isinstance(expected, list) and len(actual) == len(expected):
        pairs = [(f"{path}[{index}]", *pair) for index, pair in enumerate(zip(actual, expected))]
    else:
        return "" if actual == expected else f"{path.lstrip('.')}: {actual!r}, not {expected!r}"[:500]
    return next(filter(None, (difference(mine, theirs, name) for name, mine, theirs in pairs)), "")
