"""Checks the numbers of connections that the chart prints, and those in the manual."""

import re

import pytest
import yaml
from services import FILE, SERVICES

import chart
import kustomize

from .support import PRODUCTION_PAGE, read

STATES = ("at rest", "at the maximum", "at the maximum, during a rollout")
SERVERS = ("rabbitmq", "postgresql")
SIZING_PAGE = "docs/operating/sizing.md"
WARNING = "WARNING: the bundled PostgreSQL"
PRODUCTION = yaml.safe_load(read(kustomize.PRODUCTION_FILE))


@pytest.fixture
def small_chart(chart_copy):
    """A chart with three services, whose numbers are easy to add up."""
    (chart_copy / "files" / "services.yaml").write_text(yaml.safe_dump({
        "booking-intake": {"queues": [], "servers": ["postgresql"], "connections": {"rabbitmq": 100, "postgresql": 10}},
        "pricing": {"queues": [], "servers": [], "connections": {"rabbitmq": 1}},
        "assistant": {"optional": True, "queues": [], "servers": [], "connections": {"rabbitmq": 10_000}},
    }), encoding="utf-8")
    return chart_copy


def test_each_service_states_its_connections_on_one_line():
    lines = re.findall(r"^  connections: \{rabbitmq: [1-9]\d*(, postgresql: [1-9]\d*)?\}$", read(FILE), re.MULTILINE)
    assert [bool(database) for database in lines] == ["postgresql" in facts["servers"] for facts in SERVICES.values()]


@pytest.mark.parametrize("intake, expected", [
    ({"replicas": 3}, [(302, 30), (302, 30), (504, 50)]),
    ({"replicas": 1}, [(102, 10), (102, 10), (204, 20)]),
    ({"replicas": 0}, [(2, 0), (2, 0), (4, 0)]),
    ({"replicas": 7, "autoscaling": {"type": "keda", "min": 3, "max": 5}}, [(302, 30), (502, 50), (704, 70)]),
    ({"autoscaling": {"type": "hpa", "min": 4, "max": 3}}, [(402, 40), (402, 40), (604, 60)])], ids=str)
def test_totals(small_chart, intake, expected):
    assert _totals({"services": {"booking-intake": intake}}, small_chart) == expected


def test_optional_service_counts_when_enabled(small_chart):
    assert _totals({"assistant": {"enabled": True}}, small_chart) == [(20_202, 20), (20_202, 20), (40_404, 40)]


@pytest.mark.parametrize("defaults, expected", [
    ({"replicas": None}, [(101, 10), (101, 10), (202, 20)]),
    ({"autoscaling": {"type": "keda", "min": None, "max": None}}, [(101, 10), (10_100, 1_000), (10_302, 1_020)])], ids=str)
def test_removed_numbers_count_as_the_defaults_of_kubernetes_and_keda(small_chart, defaults, expected):
    assert _totals({"defaults": defaults}, small_chart) == expected


@pytest.mark.parametrize("values", [{}, PRODUCTION, yaml.safe_load(read("Tests/Checks/Chart/cases/everything.yaml"))],
                         ids=["default", "production", "everything"])
def test_totals_match_the_rendered_objects(values):
    objects = chart.render(values=values)
    pods = {found["metadata"]["labels"]["app.kubernetes.io/component"]: _pods(found, objects)
            for found in objects if found["kind"] == "Deployment"}
    assert _totals(values) == [
        tuple(sum(counts[state] * SERVICES[name]["connections"].get(server, 0) for name, counts in pods.items()) for server in SERVERS)
        for state in range(len(STATES))]


@pytest.mark.parametrize("replicas, postgresql, warns", [
    (8, {}, False), (9, {}, True), (9, {"urlSecret": "own"}, False), (9, {"bundled": False, "urlSecret": "own"}, False)], ids=str)
def test_warning_above_the_limit_of_the_bundled_postgresql(small_chart, replicas, postgresql, warns):
    values = {"services": {"booking-intake": {"replicas": replicas}}, "postgresql": postgresql}
    assert (WARNING in _section(values, small_chart)) == warns


def test_bundled_postgresql_suffices_for_the_default_maximum():
    assert WARNING not in _section({"defaults": {"autoscaling": {"type": "hpa"}}})


def test_production_page_has_the_printed_totals():
    table = "\n".join(f"| {state} | {broker} | {database} |" for state, (broker, database) in zip(STATES, _totals(PRODUCTION)))
    rows = "\n".join(line for line in read(PRODUCTION_PAGE).splitlines() if line.startswith("| at "))
    assert rows == table, f"write these rows in {PRODUCTION_PAGE}:\n{table}"


def test_sizing_page_has_the_numbers_of_the_chart():
    page = " ".join(read(SIZING_PAGE).split())
    (reserve,) = re.findall(r"a reserve of (\d+)", _section({}))
    (limit,) = re.findall(r"allows only (\d+)", _section({"defaults": {"replicas": 100}}))
    assert f"can open up to {reserve} more" in page
    assert f"allows {limit} connections" in page
    assert f"replica needs {SERVICES['booking-intake']['connections']['postgresql']} connections" in page


def _section(values: dict, folder=chart.CHART) -> str:
    """The part of the notes about connections."""
    (section,) = re.findall(r"^Connections.*?\n\n", chart.notes(values, folder), re.DOTALL | re.MULTILINE)
    return section


def _totals(values: dict, folder=chart.CHART) -> list:
    """The connections to RabbitMQ and PostgreSQL, in the order of STATES."""
    rows = re.findall(r"^  (\S.*?) +(\d+) +(\d+)$", _section(values, folder), re.MULTILINE)
    assert tuple(state for state, _, _ in rows) == STATES
    return [(int(broker), int(database)) for _, broker, database in rows]


def _pods(deployment: dict, objects: list) -> tuple:
    """The pods of a Deployment, in the order of STATES."""
    rest = maximum = deployment["spec"].get("replicas")
    for spec in (found.get("spec", {}) for found in objects):
        if spec.get("scaleTargetRef", {}).get("name") == deployment["metadata"]["name"]:
            rest, maximum = (spec.get(f"{bound}Replicas") or spec[f"{bound}ReplicaCount"] for bound in ("min", "max"))
    starting = terminating = deployment["spec"]["strategy"]["rollingUpdate"]["maxSurge"]
    return rest, maximum, min(maximum + starting + terminating, 2 * maximum)
