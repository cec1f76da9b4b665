"""Checks that the chart takes the values of every release, by `helm upgrade --reuse-values` and by `-f`."""

import json
import pathlib
import shutil
import tempfile

import helm_python
import yaml

import chart
import history
import kustomize

VALUES = "helm/caramelo/values.yaml"
# Releases up to 0.3 have their test cases in the first folder.
CASE_FOLDERS = ("Tests/Chart/cases", "Tests/Checks/Chart/cases")
SERVERS = ("rabbitmq", "postgresql", "redis")
# The releases whose default was `tolerations: []`.
WITHOUT_TOLERATIONS = ("0.1", "0.2")
# What users of every release may have set, and what must win over a default.
FALSY = {
    "defaults": {"replicas": 0, "tolerations": None, "env": {"LOG_FORMAT": None}, "resources": {"limits": None}},
    "services": {"dead-letter": {"replicas": None}},
    "networkPolicy": {"enabled": False},
    "monitoring": {"enabled": True, "runbookURL": ""},
    "tracing": {"endpoint": "http://collector:4318", "ratio": 0},
    "caSecret": None,
}
# Given at the upgrade: parts of sections that earlier releases lack.
LATER = {"assistant": {"enabled": True, "model": {"url": "https://llm.example.com/v1", "name": "some"}}, "chaos": {"rate": 5},
         "figuresPage": {"tokenSecret": "page"}, "figuresIngress": {"enabled": True, "host": "figures.example.com"},
         "rabbitmq": {"bundled": False, "urlSecret": "broker"}, "brokerSetup": {"adminSecret": "admin"}, "doctor": {"enabled": True},
         "defaults": {"podLabels": {"team": "bookings"}}, "timeZone": "Europe/Madrid", "sampleDestinations": False}
ZONE_IN_ENV = {"defaults": {"env": {"REPORT_TIME_ZONE": "Europe/Madrid"}}}
NO_TOLERATIONS = {"defaults": {"tolerations": []}}


def check(report) -> None:
    report.heading("false, 0, \"\" and null win over the defaults")
    objects = {chart.key(found): found for found in chart.render(values=FALSY)}
    spec = objects["Deployment", "caramelo-dead-letter"]["spec"]
    pod = spec["template"]["spec"]
    variables = {variable["name"]: variable.get("value") for variable in pod["containers"][0]["env"]}
    report.equal((spec["replicas"], variables["OTEL_TRACES_SAMPLER_ARG"]), (0, "0"), "0")
    report.expect(("NetworkPolicy", "caramelo-pricing") not in objects, "false")
    report.expect("helm/README.md#" not in json.dumps(objects["PrometheusRule", "caramelo"]), '""')
    report.equal((pod.get("tolerations"), variables.get("LOG_FORMAT"), pod["containers"][0]["resources"].get("limits")),
                 (None, None, None), "null")
    report.equal(_tolerations(chart.render(values=NO_TOLERATIONS)), 0, "[]")
    if history.is_present("the chart with the values of earlier releases"):
        for version in history.RELEASES:
            with tempfile.TemporaryDirectory() as folder:
                _check_release(report, version, shutil.copytree(chart.CHART, pathlib.Path(folder, "caramelo")))


def _check_release(report, version: str, copy: pathlib.Path) -> None:
    report.heading(f"the values of {version} get today's defaults, and keep their servers")
    defaults = yaml.safe_load(history.read(version, VALUES))
    images = {server: {"image": defaults[server]["image"]} for server in SERVERS}
    test_cases = [path for folder in CASE_FOLDERS for path in history.paths(version, folder)]
    report.expect(test_cases, "the release has test cases", CASE_FOLDERS)
    files = ["helm/caramelo/values-production.yaml", *test_cases]
    cases = {path: yaml.safe_load(history.read(version, path)) or {} for path in files}

    def expect_same(what: str, render, given: dict) -> None:
        """Compares with a new installation that is given these values and the release's images."""
        expected = chart.render(values={**given, **{server: {**images[server], **given.get(server, {})} for server in SERVERS}})
        try:
            different = kustomize.difference(*({" ".join(chart.key(found)): found for found in side} for side in (render(), expected)))
        except helm_python.HelmError as error:
            different = str(error)
        report.expect(not different, what, different)

    def reuse(installed: dict, added: dict) -> list:
        return chart.render(values={**installed, **added}, folder=_reusing(copy, defaults, installed))

    for name, given in {**cases, "falsy values": FALSY, "a zone in env": ZONE_IN_ENV}.items():
        expect_same(f"--reuse-values after {name}", lambda: reuse(given, {}), given)
    for name, given in cases.items():
        expect_same(f"-f {name}, with the images", lambda: chart.render(values=_merged(images, given)), given)
    expect_same("--reuse-values with new values", lambda: reuse({}, LATER), LATER)
    expect_same("--reuse-values with null for the tolerations", lambda: reuse({}, {"defaults": {"tolerations": None}}), NO_TOLERATIONS)
    # With --reuse-values a user's [] can't be told from the default [].
    renewed = version in WITHOUT_TOLERATIONS
    expect_same("--reuse-values after tolerations: []", lambda: reuse(NO_TOLERATIONS, {}), {} if renewed else NO_TOLERATIONS)
    # Whatever a file has is the user's choice.
    expect_same("-f values.yaml", lambda: chart.render(values=defaults), NO_TOLERATIONS if renewed else {})
    report.equal("defaults.tolerations is empty" in chart.notes(defaults), renewed, "the notes say that tolerations are missing")
    try:
        report.equal(_tolerations(reuse({}, {})), 12, "tolerations of the six services")
        report.equal("get today's: defaults.tolerations." in chart.notes({}, copy), renewed, "the notes name a changed default")
    except helm_python.HelmError as error:
        report.expect(False, "--reuse-values", error)


def _reusing(copy: pathlib.Path, defaults: dict, installed: dict) -> pathlib.Path:
    """Does to a copy of the chart what --reuse-values does: its values become the old defaults, merged with the user's."""
    (copy / "values.yaml").write_text(json.dumps(_merged(defaults, installed)), encoding="utf-8")
    return copy


def _merged(defaults: dict, given: dict) -> dict:
    """Merges as Helm does: null removes a key."""
    result = dict(defaults)
    for name, value in given.items():
        result[name] = _merged(result.get(name, {}), value) if isinstance(value, dict) else value
    return {name: value for name, value in result.items() if value is not None}


def _tolerations(objects: list) -> int:
    return sum(len(found["spec"]["template"]["spec"].get("tolerations", [])) for found in objects if found["kind"] == "Deployment")
