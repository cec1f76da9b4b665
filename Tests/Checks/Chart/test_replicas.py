"""Checks the limit on replicas, above which RabbitMQ before 4.1.1 can lose quarantined messages, and what KEDA scales by."""

import re

import pytest
import yaml

import chart
import kustomize

from .support import by_key, read, source

# Each message that a replica has fetched from a quarantine counts as a consumer.
MAX_CONSUMERS = 32
WARNING = "RabbitMQ 4.1.1"
EXAMPLE = re.compile(r"(?:replicas[=: ]+|autoscaling\.(?:min|max)=|\bmax: |maxReplica\w+: |--scale [\w-]+=)(\d+)")
EXAMPLE_FILES = ("README.md", "docker-compose.yml", "docs/**/*.md", "helm/*.md", "helm/*/values*.yaml", "k8s/**/*.*")
INTAKE = "caramelo-booking-intake"


@pytest.fixture(scope="module")
def limit():
    (batch_size,) = re.findall(r"let maxBatchSize = (\d+)", source("Shared", "QuarantineWorker.swift"))
    surge = max(found["spec"]["strategy"]["rollingUpdate"]["maxSurge"] for found in chart.render() if found["kind"] == "Deployment")
    # Kubernetes starts the next new pod while an old pod is still terminating.
    return MAX_CONSUMERS // int(batch_size) - 2 * surge


def test_too_many_replicas_cause_a_warning(limit):
    for count in (limit, limit + 1):
        for values in ({"replicas": count}, {"autoscaling": {"type": "keda", "max": count}},
                       {"autoscaling": {"type": "hpa", "min": count}}):
            assert (WARNING in chart.notes({"services": {"pricing": values}})) == (count > limit), values


def test_shipped_values_cause_no_warning():
    for values in ({}, yaml.safe_load(read(kustomize.PRODUCTION_FILE)), {"defaults": {"autoscaling": {"type": "hpa"}}}):
        assert WARNING not in chart.notes(values)


def test_manual_and_examples_keep_to_the_limit(limit):
    for path in (path for pattern in EXAMPLE_FILES for path in sorted(chart.ROOT.glob(pattern))):
        assert not [count for count in EXAMPLE.findall(read(path)) if int(count) > limit], path
        assert set(re.findall(r"[Mm]ore than (\d+) replicas", read(path))) <= {str(limit)}, path


@pytest.mark.parametrize("values, expected", [
    ({"defaults": {"autoscaling": {"type": "hpa", "min": 9}}}, 9),
    ({"defaultsRevision": 1, "defaults": {"autoscaling": {"type": "hpa", "max": 10}}}, 10)])
def test_autoscalers_keep_the_bounds_of_earlier_values(values, expected):
    assert by_key(chart.render(values=values))["HorizontalPodAutoscaler", "caramelo-pricing"]["spec"]["maxReplicas"] == expected


def test_production_does_not_autoscale_notifier():
    notifier = _production({})["ScaledObject", "caramelo-notifier"]["spec"]
    assert (notifier["minReplicaCount"], notifier["maxReplicaCount"]) == (2, 2)


def test_keda_ignores_queues_with_a_single_consumer():
    (constants,) = re.findall(r"static let queues = \[(.+)\]", source("Services", "CommandInbox.swift"))
    names = dict(re.findall(r'let (\w+) = "(.+)"', source("Shared", "QueueNames.swift")))
    single = {names[constant.removeprefix("QueueName.")] for constant in constants.split(", ")}
    assert not single & {trigger["queueName"] for _, trigger in _triggers(_production({}), "rabbitmq")}


def test_keda_accepts_the_longest_names():
    objects = chart.render(kustomize.PRODUCTION_FILE, release="caramelo-" + "x" * 40)
    for found in (found for found in objects if found["kind"] == "ScaledObject"):
        assert len(found["spec"]["advanced"]["horizontalPodAutoscalerConfig"].get("name", "keda-hpa-" + found["metadata"]["name"])) <= 63


@pytest.mark.parametrize("metric", ["caramelo_inbox_ready_subjects", "caramelo_read_ahead_queries"])
def test_keda_can_read_the_backlogs_inside_booking_intake(metric):
    objects = _production({})
    ((scaled, trigger),) = [found for found in _triggers(objects, "metrics-api") if found[1]["valueLocation"] == metric]
    service, pod = objects["Service", INTAKE]["spec"], objects["Deployment", INTAKE]["spec"]["template"]
    (port,) = service["ports"]
    assert (scaled, trigger["url"]) == (INTAKE, f"http://{INTAKE}.{chart.NAMESPACE}.svc:{port['port']}/metrics")
    assert service["selector"].items() <= pod["metadata"]["labels"].items()
    assert port["targetPort"] in [found["name"] for found in pod["spec"]["containers"][0]["ports"]]
    described = re.findall(r'"([a-z._]+)":', source("Shared", "MetricDescriptions.swift"))
    assert trigger["valueLocation"] in [label.replace(".", "_") for label in described]
    assert _readers(objects) == {"monitoring", "keda"}
    elsewhere = {"networkPolicy": {"kedaFrom": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "system"}}}]}}
    assert _readers(_production(elsewhere)) == {"monitoring", "system"}


@pytest.mark.parametrize("values", [
    {"defaults": {"autoscaling": {"inbox": False}}}, {"services": {"booking-intake": {"autoscaling": {"inbox": False}}}},
    {"defaults": {"autoscaling": {"type": "hpa"}}}, {"networkPolicy": {"kedaFrom": []}}], ids=str)
def test_scaling_by_the_inbox_can_be_turned_off(values):
    objects = _production(values)
    assert not _triggers(objects, "metrics-api") and ("Service", INTAKE) not in objects
    assert _readers(objects) == {"monitoring"}


def test_notes_ask_where_keda_runs():
    keda = {"defaults": {"autoscaling": {"type": "keda"}}, "services": {"dead-letter": {"autoscaling": {"type": "none"}}}}
    restricted = {"metricsFrom": [{"podSelector": {}}]}
    for policy, hinted in ({}, False), (restricted, True), (restricted | {"enabled": False}, False):
        assert ("set networkPolicy.kedaFrom" in chart.notes(keda | {"networkPolicy": policy})) == hinted, policy


def _production(values: dict) -> dict:
    return by_key(chart.render(kustomize.PRODUCTION_FILE, values=values))


def _triggers(objects: dict, kind: str) -> list:
    return [(key[1], trigger["metadata"]) for key, found in objects.items() if key[0] == "ScaledObject"
            for trigger in found["spec"]["triggers"] if trigger["type"] == kind]


def _readers(objects: dict) -> set:
    """The namespaces that may read the metrics of booking-intake."""
    return {peer["namespaceSelector"]["matchLabels"]["kubernetes.io/metadata.name"]
            for rule in objects["NetworkPolicy", INTAKE]["spec"]["ingress"] for peer in rule["from"]}
