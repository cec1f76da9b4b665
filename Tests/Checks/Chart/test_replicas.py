"""Checks the limit on replicas, above which RabbitMQ before 4.1.1 can lose quarantined messages, and what KEDA scales by."""

import re

import yaml

import chart
import kustomize

# Each message that a replica has fetched from a quarantine counts as a consumer.
MAX_CONSUMERS = 32
WARNING = "RabbitMQ 4.1.1"
EXAMPLE = re.compile(r"(?:replicas[=: ]+|autoscaling\.(?:min|max)=|\bmax: |maxReplica\w+: |--scale [\w-]+=)(\d+)")
EXAMPLE_FILES = ("README.md", "docker-compose.yml", "docs/**/*.md", "helm/*.md", "helm/*/values*.yaml", "k8s/**/*.*")


def check(report) -> None:
    report.heading("more replicas than the quarantine allows cause a warning")
    (batch_size,) = re.findall(r"let maxBatchSize = (\d+)", _source("Shared", "QuarantineWorker.swift"))
    surge = max(found["spec"]["strategy"]["rollingUpdate"]["maxSurge"] for found in chart.render() if found["kind"] == "Deployment")
    # Kubernetes starts the next new pod while an old pod is still terminating.
    limit = MAX_CONSUMERS // int(batch_size) - 2 * surge
    for count in (limit, limit + 1):
        for values in ({"replicas": count}, {"autoscaling": {"type": "keda", "max": count}}, {"autoscaling": {"type": "hpa", "min": count}}):
            report.equal(WARNING in chart.notes({"services": {"pricing": values}}), count > limit, f"a warning with {values}")
    production = yaml.safe_load(kustomize.PRODUCTION_FILE.read_text(encoding="utf-8"))
    for values in ({}, production, {"defaults": {"autoscaling": {"type": "hpa"}}}):
        report.expect(WARNING not in chart.notes(values), "no warning with shipped values", values)

    report.heading("the manual names the limit, and no example exceeds it")
    for path in (path for pattern in EXAMPLE_FILES for path in sorted(chart.ROOT.glob(pattern))):
        text = path.read_text(encoding="utf-8")
        for count in EXAMPLE.findall(text):
            report.expect(int(count) <= limit, f"replicas in {path.name}", count)
        for count in re.findall(r"[Mm]ore than (\d+) replicas", text):
            report.equal(int(count), limit, f"the limit in {path.name}")

    report.heading("autoscalers keep the bounds of earlier values")
    for values, expected in (({"defaults": {"autoscaling": {"type": "hpa", "min": 9}}}, 9),
                             ({"defaultsRevision": 1, "defaults": {"autoscaling": {"type": "hpa", "max": 10}}}, 10)):
        objects = {chart.key(found): found for found in chart.render(values=values)}
        report.equal(objects["HorizontalPodAutoscaler", "caramelo-pricing"]["spec"]["maxReplicas"], expected, str(values))

    report.heading("KEDA ignores queues that have a single consumer")
    (constants,) = re.findall(r"static let queues = \[(.+)\]", _source("Services", "CommandInbox.swift"))
    names = dict(re.findall(r'let (\w+) = "(.+)"', _source("Shared", "QueueNames.swift")))
    single = {names[constant.removeprefix("QueueName.")] for constant in constants.split(", ")}
    watched = {trigger["metadata"]["queueName"] for found in chart.render(values=production)
               if found["kind"] == "ScaledObject" for trigger in found["spec"]["triggers"] if trigger["type"] == "rabbitmq"}
    report.equal(watched & single, set(), "such queues among the triggers")
    _check_inbox(report)

    report.heading("the production values don't autoscale notifier")
    notifier = _production({})["ScaledObject", "caramelo-notifier"]["spec"]
    report.equal((notifier["minReplicaCount"], notifier["maxReplicaCount"]), (2, 2), "its bounds")


def _check_inbox(report) -> None:
    report.heading("KEDA can read the backlog of the inbox")
    name = "caramelo-booking-intake"

    def triggers(objects: dict) -> list:
        return [(key[1], trigger["metadata"]) for key, found in objects.items() if key[0] == "ScaledObject"
                for trigger in found["spec"]["triggers"] if trigger["type"] == "metrics-api"]

    def readers(objects: dict) -> set:
        return {peer["namespaceSelector"]["matchLabels"]["kubernetes.io/metadata.name"]
                for rule in objects["NetworkPolicy", name]["spec"]["ingress"] for peer in rule["from"]}

    objects = _production({})
    ((scaled, trigger),) = triggers(objects)
    service, pod = objects["Service", name]["spec"], objects["Deployment", name]["spec"]["template"]
    (port,) = service["ports"]
    report.equal((scaled, trigger["url"]), (name, f"http://{name}.{chart.NAMESPACE}.svc:{port['port']}/metrics"), "the trigger's URL")
    report.expect(service["selector"].items() <= pod["metadata"]["labels"].items()
                  and port["targetPort"] in [found["name"] for found in pod["spec"]["containers"][0]["ports"]], "the Service leads to the pods")
    described = re.findall(r'"([a-z._]+)":', _source("Shared", "MetricDescriptions.swift"))
    report.expect(trigger["valueLocation"] in [label.replace(".", "_") for label in described], "the metric exists", trigger["valueLocation"])
    report.equal(readers(objects), {"monitoring", "keda"}, "the namespaces that may read the metrics")
    elsewhere = {"networkPolicy": {"kedaFrom": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "system"}}}]}}
    report.equal(readers(_production(elsewhere)), {"monitoring", "system"}, "the same with KEDA in another namespace")
    for values in ({"defaults": {"autoscaling": {"inbox": False}}}, {"services": {"booking-intake": {"autoscaling": {"inbox": False}}}},
                   {"defaults": {"autoscaling": {"type": "hpa"}}}, {"networkPolicy": {"kedaFrom": []}}):
        objects = _production(values)
        report.equal((triggers(objects), ("Service", name) in objects, readers(objects)), ([], False, {"monitoring"}), str(values))
    keda = {"defaults": {"autoscaling": {"type": "keda"}}, "services": {"dead-letter": {"autoscaling": {"type": "none"}}}}
    restricted = {"metricsFrom": [{"podSelector": {}}]}
    for policy, hinted in ({}, False), (restricted, True), (restricted | {"enabled": False}, False):
        notes = chart.notes(keda | {"networkPolicy": policy})
        report.equal("set networkPolicy.kedaFrom" in notes, hinted, f"the notes ask where KEDA runs, with {policy}")


def _production(values: dict) -> dict:
    return {chart.key(found): found for found in chart.render(kustomize.PRODUCTION_FILE, values=values)}


def _source(folder: str, name: str) -> str:
    return next((chart.ROOT / folder).rglob(name)).read_text(encoding="utf-8")
