"""Checks alert rules and dashboards: their form, their queries, and that their metrics exist."""

import json
import pathlib
import re
import shutil
import subprocess
import tempfile

import yaml

import chart
import tools

HERE = pathlib.Path(__file__).resolve().parent
ALERTS = chart.CHART / "files" / "alerts.yaml"
DASHBOARDS = sorted((chart.CHART / "files" / "dashboards").glob("*.json"))
# Alerts link to the first, which leads on to the second.
RUNBOOKS = ("helm/README.md", "docs/operating/runbook.md")
METRIC = re.compile(r"\b((?:caramelo|messaging|db)_[a-z_]+?)(?:_bucket|_sum|_count)?(?=[\s{\[)(]|$)")
INSTRUMENT = re.compile(r'(Counter|Gauge|Timer|observe)\(\s*(?:label: )?"([a-z._]+)"')
SUFFIX = {"Counter": "_total", "Gauge": "", "Timer": "_seconds", "observe": ""}
DESCRIPTIONS = next((chart.ROOT / "Shared").rglob("MetricDescriptions.swift"))
SELECTOR = re.compile(r"\b((?:caramelo|messaging|db|rabbitmq)_\w+|up\b)(\{.*?\})?")
LABELS = {"messaging_destination_name", "db_system_name", "db_operation_name"}
SCRAPE_CONFIGURATIONS = ("helm/caramelo/templates/monitoring.yaml", "docker-compose.yml", "docs/operating/monitoring.md")
# The metrics rabbitmq_detailed_queue_… that RabbitMQ 3.10 to 4.3 report for quorum queues, as far as they are used.
FAMILIES = {
    "queue_coarse_metrics": {"messages", "messages_ready", "messages_unacked"},
    "queue_consumer_count": {"consumers"},
    "queue_metrics": {"consumers", "messages_ready_bytes"},
}


def check(report) -> None:
    groups = yaml.safe_load(ALERTS.read_text(encoding="utf-8"))["groups"]
    rules = [rule for group in groups for rule in group["rules"]]
    queries = {f"alert {rule.get('alert') or rule['record']}": rule["expr"] for rule in rules}

    report.heading("dashboards are valid for Grafana")
    uids = set()
    for path in DASHBOARDS:
        dashboard = json.loads(path.read_text(encoding="utf-8"))
        report.expect(dashboard["uid"] not in uids, f"{path.name} has a uid of its own")
        uids.add(dashboard["uid"])
        variables = {variable["name"]: variable["query"] for variable in dashboard["templating"]["list"]}
        for name, query in variables.items():
            if found := re.fullmatch(r"label_values\((.*), \w+\)|query_result\((.*)\)", query):
                queries[f"{path.stem}: variable {name}"] = found[1] or found[2]
        ids = [panel["id"] for panel in dashboard["panels"]]
        report.equal(len(ids), len(set(ids)), f"{path.name}: panels with ids of their own")
        for panel in dashboard["panels"]:
            report.expect(panel["title"] and panel["targets"], f"{path.name}: a title and queries", panel["id"])
            for target in panel["targets"]:
                queries[f"{path.stem}: {panel['title']} {target['refId']}"] = target["expr"].replace("$__rate_interval", "1m")
                for name, labels in SELECTOR.findall(target["expr"]):
                    variable = "broker" if name.startswith("rabbitmq_") else "namespace"
                    report.expect(name in LABELS or variable in variables and f'namespace="${variable}"' in labels,
                                  f"{path.name}: {name} is limited to one namespace", target["expr"])

    report.heading("every queried metric exists")
    made = {
        (kind, label) for folder in ("Shared", "Services") for file in (chart.ROOT / folder).rglob("*.swift")
        for kind, label in INSTRUMENT.findall(file.read_text(encoding="utf-8"))
    }
    instruments = {label.replace(".", "_") + SUFFIX[kind] for kind, label in made}
    for what, query in queries.items():
        # Names of recording rules have colons.
        for name in METRIC.findall(re.sub(r"[a-z_]+:[a-z0-9_:]+", "", query)):
            report.expect(name in LABELS or name in instruments, f"{what}: {name}", "no instrument has this name")

    report.heading("the chart, Compose and the manual scrape the families of RabbitMQ's metrics that are queried")
    queried = {name for query in queries.values() for name in re.findall(r"rabbitmq_detailed_queue_(\w+)", query)}
    for path in SCRAPE_CONFIGURATIONS:
        (families,) = re.findall(r"family: \[(.*?)\]", (chart.ROOT / path).read_text(encoding="utf-8"))
        report.equal(queried - {name for family in families.split(", ") for name in FAMILIES[family]}, set(), f"missing in {path}")

    report.heading("queries find buckets and quantiles as Prometheus 2 and 3 store them")
    for what, query in queries.items():
        # Prometheus 2 keeps le="5" as it is scraped, Prometheus 3 stores it as le="5.0".
        report.expect(not re.search(r'\b(le|quantile)\s*!?="[0-9.]+"', query), what, query)

    report.heading("the metrics' descriptions are complete")
    described = set(re.findall(r'^        "([a-z._]+)":', DESCRIPTIONS.read_text(encoding="utf-8"), re.MULTILINE))
    report.equal(described, {label for _, label in made}, DESCRIPTIONS.name)

    manual = (chart.ROOT / "docs" / "reference" / "metrics.md").read_text(encoding="utf-8")
    for name in sorted(instruments):
        report.expect(f"`{name}`" in manual, name, "docs/reference/metrics.md does not mention it")

    report.heading("every alert is in the runbook")
    for runbook in RUNBOOKS:
        headings = {re.sub(r"[^a-z0-9-]", "", line.strip("# \n").lower().replace(" ", "-"))
                    for line in (chart.ROOT / runbook).read_text(encoding="utf-8").splitlines() if line.startswith("#")}
        for rule in rules:
            if "alert" in rule:
                anchor = rule["annotations"]["runbook_url"].partition("#")[2]
                report.expect(anchor in headings, rule["alert"], f"{runbook} has no #{anchor}")

    if not shutil.which("promtool"):
        print("skipped: the alerts' rules and the dashboards' queries: promtool is missing (Debian's package prometheus)")
        return
    report.heading("promtool accepts all rules and queries")
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder) / "queries.yaml"
        file.write_text(yaml.safe_dump({"groups": [{"name": "queries", "rules": [
            {"record": "query:" + re.sub(r"[^a-z0-9]", "_", what.lower()), "expr": query}
            for what, query in queries.items()]}]}), encoding="utf-8")
        _promtool(report, "check", "rules", str(file))
        file = pathlib.Path(folder) / "two-installations.test.yaml"
        file.write_text(yaml.safe_dump(_beside_healthy_installation()), encoding="utf-8")
        _promtool(report, "test", "rules", str(file))
    _promtool(report, "check", "rules", str(ALERTS))
    _promtool(report, "test", "rules", *map(str, sorted(HERE.glob("*.test.yaml"))))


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


def _promtool(report, *arguments: str) -> None:
    done = subprocess.run(["promtool", *arguments], capture_output=True, text=True, timeout=tools.HANG)
    report.expect(done.returncode == 0, "promtool " + " ".join(arguments), done.stdout + done.stderr)
