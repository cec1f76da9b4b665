"""Checks that the chart takes the values of every release, by `helm upgrade --reuse-values` and by `-f`."""

import json

import pytest
import yaml

import chart

from . import history
from .support import by_key, difference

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


class Release:
    """An installation of an earlier release that is upgraded to today's chart."""

    def __init__(self, version, chart_copy):
        self.version, self.chart_copy = version, chart_copy
        self.defaults = yaml.safe_load(history.read(version, VALUES))
        self.images = {server: {"image": self.defaults[server]["image"]} for server in SERVERS}
        self.lacks_tolerations = version in WITHOUT_TOLERATIONS

    def reuse(self, installed, added):
        """Renders as --reuse-values does: the chart's values become the old defaults, merged with the user's."""
        (self.chart_copy / "values.yaml").write_text(json.dumps(_merged(self.defaults, installed)), encoding="utf-8")
        return chart.render(values=installed | added, folder=self.chart_copy)

    def assert_like_new(self, objects, given):
        """Compares with a new installation that is given these values and the release's images."""
        expected = chart.render(values=given | {server: self.images[server] | given.get(server, {}) for server in SERVERS})
        different = difference(by_key(objects), by_key(expected))
        assert not different, f"{different}, with {given}"


@pytest.fixture(params=history.RELEASES)
def release(request, chart_copy):
    return Release(request.param, chart_copy)


def test_falsy_values_win_over_the_defaults():
    objects = by_key(chart.render(values=FALSY))
    spec = objects["Deployment", "caramelo-dead-letter"]["spec"]
    pod = spec["template"]["spec"]
    variables = {variable["name"]: variable.get("value") for variable in pod["containers"][0]["env"]}
    assert (spec["replicas"], variables["OTEL_TRACES_SAMPLER_ARG"]) == (0, "0")
    assert ("NetworkPolicy", "caramelo-pricing") not in objects
    assert "helm/README.md#" not in json.dumps(objects["PrometheusRule", "caramelo"])
    assert [pod.get("tolerations"), variables.get("LOG_FORMAT"), pod["containers"][0]["resources"].get("limits")] == [None] * 3
    assert _tolerations(chart.render(values=NO_TOLERATIONS)) == 0


def test_values_files_of_the_release(release):
    cases = [path for folder in CASE_FOLDERS for path in history.paths(release.version, folder)]
    assert cases
    for path in ["helm/caramelo/values-production.yaml", *cases]:
        given = yaml.safe_load(history.read(release.version, path)) or {}
        release.assert_like_new(release.reuse(given, {}), given)
        release.assert_like_new(chart.render(values=_merged(release.images, given)), given)


@pytest.mark.parametrize("installed, added", [(FALSY, {}), (ZONE_IN_ENV, {}), ({}, LATER)], ids=["falsy", "zone", "later"])
def test_reused_values(release, installed, added):
    release.assert_like_new(release.reuse(installed, added), installed | added)


def test_reused_values_get_the_default_tolerations(release):
    assert _tolerations(release.reuse({}, {})) == 12
    assert ("get today's: defaults.tolerations." in chart.notes({}, release.chart_copy)) == release.lacks_tolerations
    release.assert_like_new(release.reuse({}, {"defaults": {"tolerations": None}}), NO_TOLERATIONS)
    # With --reuse-values a user's [] can't be told from the default [].
    release.assert_like_new(release.reuse(NO_TOLERATIONS, {}), {} if release.lacks_tolerations else NO_TOLERATIONS)


def test_old_defaults_in_a_file_are_the_users_choice(release):
    release.assert_like_new(chart.render(values=release.defaults), NO_TOLERATIONS if release.lacks_tolerations else {})
    assert ("defaults.tolerations is empty" in chart.notes(release.defaults)) == release.lacks_tolerations


def _merged(defaults: dict, given: dict) -> dict:
    """Merges as Helm does: null removes a key."""
    result = dict(defaults)
    for name, value in given.items():
        result[name] = _merged(result.get(name, {}), value) if isinstance(value, dict) else value
    return {name: value for name, value in result.items() if value is not None}


def _tolerations(objects: list) -> int:
    return sum(len(found["spec"]["template"]["spec"].get("tolerations", [])) for found in objects if found["kind"] == "Deployment")
