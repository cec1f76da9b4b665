"""Checks alert rules and dashboards: their form, their queries, and that their metrics exist."""

import json
import pathlib
import re

import pytest
import yaml

import chart
from PublishedContract import swift_sources

from .support import RUNBOOKS, read, source, write_yaml

HERE = pathlib.Path(__file__).resolve().parent
ALERTS = chart.CHART / "files" / "alerts.yaml"
RULES = [rule for group in yaml.safe_load(read(ALERTS))["groups"] for rule in group["rules"]]
DASHBOARDS = {path.stem: json.loads(read(path)) for path in sorted((chart.CHART / "files" / "dashboards").glob("*.json"))}
METRIC = re.compile(r"\b((?:caramelo|messaging|db)_[a-z_]+?)(?:_bucket|_sum|_count)?(?=[\s{\[)(]|$)")
INSTRUMENT = re.compile(r'(Counter|Gauge|Timer|observe)\(\s*(?:label: )?"([a-z._]+)"')
SUFFIX = {"Counter": "_total", "Gauge": "", "Timer": "_seconds", "observe": ""}
SELECTOR = re.compile(r"\b((?:caramelo|messaging|db|rabbitmq)_\w+|up\b)(\{.*?\})?")
LABELS = {"messaging_destination_name", "db_system_name", "db_operation_name"}
SCRAPE_CONFIGURATIONS = ("helm/caramelo/templates/monitoring.yaml", "docker-compose.yml", "docs/operating/monitoring.md")
# The metrics rabbitmq_detailed_queue_… that RabbitMQ 3.10 to 4.3 report for quorum queues, as far as they are used.
FAMILIES = {
    "queue_coarse_metrics": {"messages", "messages_ready", "messages_unacked"},
    "queue_consumer_count": {"consumers"},
    "queue_metrics": {"consumers", "messages_ready_bytes"},
}


@pytest.fixture(scope="module")
def queries():
    """The queries of all rules and dashboards, by their places."""
    found = {f"alert {rule.get('alert') or rule['record']}": rule["expr"] for rule in RULES}
    for name, dashboard in DASHBOARDS.items():
        for variable in dashboard["templating"]["list"]:
            if match := re.fullmatch(r"label_values\((.*), \w+\)|query_result\((.*)\)", variable["query"]):
                found[f"{name}: variable {variable['name']}"] = match[1] or match[2]
        for panel in dashboard["panels"]:
            for target in panel["targets"]:
                found[f"{name}: {panel['title']} {target['refId']}"] = target["expr"].replace("$__rate_interval", "1m")
    return found


@pytest.fixture(scope="module")
def instruments():
    """The labels of the metrics in the code, by their names in Prometheus."""
    return {label.replace(".", "_") + SUFFIX[kind]: label for kind, label in INSTRUMENT.findall(swift_sources.text())}


@pytest.mark.parametrize("dashboard", DASHBOARDS.values(), ids=list(DASHBOARDS))
def test_dashboard_is_valid_and_limited_to_one_namespace(dashboard):
    assert [other["uid"] for other in DASHBOARDS.values()].count(dashboard["uid"]) == 1
    assert len({panel["id"] for panel in dashboard["panels"]}) == len(dashboard["panels"])
    variables = {variable["name"] for variable in dashboard["templating"]["list"]}
    for panel in dashboard["panels"]:
        assert panel["title"] and panel["targets"], panel["id"]
        for target in panel["targets"]:
            for name, labels in SELECTOR.findall(target["expr"]):
                variable = "broker" if name.startswith("rabbitmq_") else "namespace"
                assert name in LABELS or variable in variables and f'namespace="${variable}"' in labels, target["expr"]


def test_every_queried_metric_exists(queries, instruments):
    for place, query in queries.items():
        # Names of recording rules have colons.
        assert set(METRIC.findall(re.sub(r"[a-z_]+:[a-z0-9_:]+", "", query))) - LABELS - set(instruments) == set(), place


@pytest.mark.parametrize("path", SCRAPE_CONFIGURATIONS)
def test_queried_metrics_of_rabbitmq_are_scraped(queries, path):
    queried = {name for query in queries.values() for name in re.findall(r"rabbitmq_detailed_queue_(\w+)", query)}
    (families,) = re.findall(r"family: \[(.*?)\]", read(path))
    assert queried - {name for family in families.split(", ") for name in FAMILIES[family]} == set()


def test_no_query_matches_a_bucket_or_quantile_literally(queries):
    # Prometheus 2 keeps le="5" as it is scraped, Prometheus 3 stores it as le="5.0".
    assert not [place for place, query in queries.items() if re.search(r'\b(le|quantile)\s*!?="[0-9.]+"', query)]


def test_every_metric_is_described(instruments):
    described = re.findall(r'^        "([a-z._]+)":', source("Shared", "MetricDescriptions.swift"), re.MULTILINE)
    assert set(described) == set(instruments.values())
    assert set(instruments) - set(re.findall(r"`(\w+)`", read("docs/reference/metrics.md"))) == set()


@pytest.mark.parametrize("runbook", RUNBOOKS)
def test_every_alert_is_in_the_runbook(runbook):
    headings = {re.sub(r"[^a-z0-9-]", "", line.strip("# \n").partition("](")[0].lower().replace(" ", "-"))
                for line in read(runbook).splitlines() if line.startswith("#")}
    assert {rule["annotations"]["runbook_url"].partition("#")[2] for rule in RULES if "alert" in rule} - headings == set()


def test_promtool_accepts_all_rules_and_queries(promtool, queries, tmp_path):
    rules = [{"record": "query:" + re.sub(r"[^a-z0-9]", "_", place.lower()), "expr": query} for place, query in queries.items()]
    promtool("check", "rules", ALERTS, write_yaml(tmp_path / "queries.yaml", {"groups": [{"name": "queries", "rules": rules}]}))


def test_alerts_fire_as_expected(promtool):
    promtool("test", "rules", *sorted(HERE.glob("*.test.yaml")))


def test_alerts_fire_beside_a_healthy_installation(promtool, tmp_path):
    promtool("test", "rules", write_yaml(tmp_path / "test.yaml", _beside_healthy_installation()))


def _beside_healthy_installation() -> dict:
    """The tests of alerts.test.yaml in one namespace, with the series of its first test in another namespace."""

    def moved(items: list, field: str, namespace: str) -> list:
        return [{**item, field: re.sub(r"^(\w+)\{?(.*?)\}?$", rf'\1{{namespace="{namespace}",\2}}', item[field])} for item in items]

    suite = yaml.safe_load((HERE / "alerts.test.yaml").read_text(encoding="utf-8"))
    healthy, *tests = suite["tests"]
    for test in tests:
        test["input_series"] = moved(test["input_series"], "series", "live") + moved(healthy["input_series"], "series", "other")
        for case in test.get("promql_expr_test", []):
            # The other installation's counters are new, which raises alerts for 15 minutes.
            case["expr"] += ' unless ALERTS{namespace="other"}'
            case["exp_samples"] = moved(case["exp_samples"], "labels", "live")
        for case in test.get("alert_rule_test", []):
            for alert in case["exp_alerts"]:
                alert["exp_labels"]["namespace"] = "live"
    return {**suite, "rule_files": [str(ALERTS)], "tests": tests}
