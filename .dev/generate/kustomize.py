"""Generates the files in k8s/ from the chart."""

import pathlib

import chart

FOLDER = chart.ROOT / "k8s"
SERVERS = {"rabbitmq", "postgresql", "redis"}
# Both overlays have the servers' addresses in Secrets, so the services are the same with bundled and with own servers.
BY_SECRET = {
    "rabbitmq": {"bundled": False, "urlSecret": "caramelo-rabbitmq"},
    "postgresql": {"bundled": False, "urlSecret": "caramelo-postgresql"},
    "redis": {"bundled": False, "urlSecret": "caramelo-redis"},
}
DEV = {
    **{name: {**values, "bundled": True} for name, values in BY_SECRET.items()},
    "bundledSecret": "caramelo-bundled",
    "defaults": {"replicas": 1},
    "services": {"booking-intake": {"env": {"SAMPLE_DESTINATIONS": "1"}}, "notifier": {"env": {"MAIL_WITHOUT_SERVER": "log"}}},
}
PRODUCTION_FILE = chart.CHART / "values-production.yaml"


def overlays() -> dict:
    """The objects that the chart installs, by overlay."""
    return {"dev": _objects(values=DEV), "production": _objects(PRODUCTION_FILE)}


def generated() -> dict:
    """The generated files of k8s/ by path."""
    base = [found for found in _objects(values=BY_SECRET) if found["kind"] != "NetworkPolicy"]
    of_base = {chart.key(found) for found in base}
    files = {"base/services.yaml": base}
    for overlay, objects in overlays().items():
        policies = [found for found in objects if found["kind"] == "NetworkPolicy"]
        rest = [found for found in objects if found not in policies and chart.key(found) not in of_base]
        files[f"{overlay}/networkpolicies.yaml"] = policies
        files[f"{overlay}/{'servers' if overlay == 'dev' else 'operation'}.yaml"] = rest
    title = "Generated from helm/caramelo by ./dev generate. Edit the chart, not this file."
    return {FOLDER / path: chart.dump(objects, title) for path, objects in files.items()}


def _objects(*files: pathlib.Path, values: dict | None = None) -> list:
    """The chart's objects without Helm's tests, labels and annotations."""
    objects = []
    for found in chart.render(*files, values=values):
        labels = found["metadata"]["labels"]
        if labels.get("app.kubernetes.io/component") == "test":
            continue
        if "caramelo/replicas" in found["metadata"].get("annotations", {}):
            del found["metadata"]["annotations"]
        _forget_helm(found)
        objects.append(found)
    return objects


def _forget_helm(node) -> None:
    if isinstance(node, dict):
        labels = node.get("labels")
        if isinstance(labels, dict):
            labels.pop("helm.sh/chart", None)
            labels.pop("app.kubernetes.io/managed-by", None)
        for value in node.values():
            _forget_helm(value)
    elif isinstance(node, list):
        for value in node:
            _forget_helm(value)
