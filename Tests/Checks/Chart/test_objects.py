"""Checks the objects that the chart renders."""

import json
import os
import pathlib

import pytest
import yaml

import chart
import definitions
import kustomize
import manifests
from harness import output_of, run

from .support import by_key, difference, production_page, read, write_yaml

HERE = pathlib.Path(__file__).resolve().parent
CASES = {path.stem: path for path in sorted((HERE / "cases").glob("*.yaml"))}
OVERLAYS = ["dev", "production"]
# Values that must be refused, and a word that the error message must contain.
REFUSED = [
    ({"imag": {"tag": "1"}}, "imag"),
    ({"services": {"pricng": {}}}, "pricng"),
    ({"services": {"pricing": {"replica": 2}}}, "replica"),
    ({"defaults": {"replicas": "two"}}, "replicas"),
    ({"defaults": {"env": {"AMQP_URL": "amqp://me:secret@host/"}}}, "AMQP_URL"),
    ({"defaults": {"env": {"log_level": "debug"}}}, "log_level"),
    ({"defaults": {"terminationGracePeriodSeconds": 10}}, "terminationGracePeriodSeconds"),
    ({"defaults": {"autoscaling": {"type": "keta"}}}, "autoscaling"),
    ({"defaults": {"autoscaling": {"min": 0}}}, "min"),
    ({"imagePullSecrets": [None]}, "imagePullSecrets"),
    ({"image": {"digest": "sha256:1"}}, "digest"),
    ({"networkPolicy": {"metricsFrom": [{"namespaceSelect": {}}]}}, "namespaceSelect"),
    ({"rabbitmq": {"bundled": False}}, "rabbitmq.urlSecret"),
    ({"postgresql": {"bundled": False}}, "postgresql.urlSecret"),
    ({"redis": {"bundled": False}}, "redis.urlSecret"),
    ({"redis": {"tls": {"host": "redis.example.com", "image": "stunnel:1"}}}, "redis.bundled"),
    ({"redis": {"bundled": False, "urlSecret": "r", "tls": {"host": "redis.example.com"}}}, "redis.tls.image"),
    ({"brokerSetup": {"adminSecret": "admin"}}, "rabbitmq.bundled"),
    ({"doctor": {"enabled": True, "schedule": ""}}, "doctor.schedule"),
    ({"defaults": {"podLabels": {"app.kubernetes.io/name": "other"}}}, "app.kubernetes.io/name"),
    ({"jobs": {"podLabels": {"app.kubernetes.io/component": "stats"}}}, "app.kubernetes.io/component"),
    ({"defaults": {"extraVolumes": [{"emptyDir": {}}]}}, "extraVolumes"),
    ({"monitoring": {"brokerTargets": ["http://broker:15692"]}}, "brokerTargets"),
    ({"smtp": {"urlSecret": "mail"}}, "smtp.from"),
    ({"tracing": {"endpoint": "https://collector:4318"}}, "endpoint"),
    ({"tracing": {"ratio": 5}}, "ratio"),
    ({"defaults": {"env": {"OTEL_EXPORTER_OTLP_ENDPOINT": "http://collector:4318"}}}, "OTEL_EXPORTER_OTLP_ENDPOINT"),
    ({"deadLetterIngress": {"enabled": True}, "deadLetterPage": {"tokenSecret": "page"}}, "deadLetterIngress.host"),
    ({"deadLetterIngress": {"enabled": True, "host": "letters.example.com"}}, "deadLetterPage.tokenSecret"),
    ({"figuresIngress": {"enabled": True, "host": "figures.example.com"}}, "figuresPage.tokenSecret"),
]


@pytest.fixture(params=[*CASES, *OVERLAYS, "manual"])
def objects(request):
    if request.param in CASES:
        return chart.render(CASES[request.param])
    return kustomize.overlays()[request.param] if request.param in OVERLAYS else production_page()


def test_helm_lint(helm):
    result = helm.lint(str(chart.CHART), {}, strict=True, namespace=chart.NAMESPACE)
    # Helm recommends an icon, which the chart doesn't have.
    assert not [message for message in result["messages"] if message["severity"] >= 2 and "icon" not in message["error"]]
    assert not result["errors"]


def test_notes_name_the_test_command():
    assert "helm test caramelo" in chart.notes({})


@pytest.mark.parametrize("values", [{}, {"defaults": {"env": {"REQUIRE_FLIGHT": "0"}}}], ids=str)
def test_helm_test_only_asks_for_a_quote(values: dict) -> None:
    *shell, script = by_key(chart.render(values=values))["Pod", "caramelo-test"]["spec"]["containers"][0]["command"]
    bookings = """bookings() { case $1 in destination) echo '"Bogotá"';; *) echo $1;; esac; }"""
    assert output_of(*shell, f"{bookings}\n{script}").split() == ["quote"]


@pytest.mark.parametrize("values, word", REFUSED)
def test_wrong_values_are_refused(helm, values, word):
    with pytest.raises(helm.HelmError) as refusal:
        chart.render(values=values)
    assert word in str(refusal.value)


def test_generated_files_are_up_to_date():
    stale = [str(path) for path, text in (manifests.rendered() | definitions.files()).items() if read(path) != text]
    assert not stale, "run ./dev generate, and review the differences"


@pytest.mark.parametrize("overlay", OVERLAYS)
def test_overlay_equals_what_the_chart_installs(kubectl, overlay):
    built = filter(None, yaml.load_all(output_of(kubectl, "kustomize", kustomize.FOLDER / overlay), yaml.CSafeLoader))
    different = difference(_comparable(built), _comparable(kustomize.overlays()[overlay]))
    assert not different, different


def test_objects_fit_the_schemas_of_kubernetes(kubernetes_validate, objects, tmp_path):
    built_in = [found for found in objects if "." not in found["apiVersion"] or "k8s.io/" in found["apiVersion"]]
    file = write_yaml(tmp_path / "objects.yaml", *built_in)
    # An unknown kind causes only a warning.
    assert output_of(kubernetes_validate, "--strict", "--quiet", "-k", "1.29", "-k", "1.32", file) == ""


@pytest.mark.long
def test_objects_follow_the_policies(checkov, objects, tmp_path):
    """Exceptions and their reasons are in checkov.yaml or at the object."""
    done = run(checkov, "-f", write_yaml(tmp_path / "objects.yaml", *objects), "--config-file", HERE / "checkov.yaml", "-o", "json",
               env=os.environ | {"LOG_LEVEL": "ERROR"})
    result = json.loads(done.stdout)
    assert result["summary"]["passed"] > 100
    assert not [(failed["resource"], failed["check_id"], failed["check_name"]) for failed in result["results"]["failed_checks"]]


def test_chart_has_the_current_queues():
    consumed = definitions.topology()[4]
    assert set(definitions.SERVICES) == set(consumed)
    for name, facts in definitions.SERVICES.items():
        assert set(facts["queues"]) <= set(consumed[name])


def _comparable(objects) -> dict:
    """The objects by key, without Secrets and with sorted variables."""
    objects = [found for found in objects if found["kind"] != "Secret"]
    for found in objects:
        for container in found.get("spec", {}).get("template", {}).get("spec", {}).get("containers", []):
            container.get("env", []).sort(key=lambda variable: variable["name"])
    return by_key(objects)
