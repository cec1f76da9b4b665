"""Checks that a value under `env` reaches the service as the operator meant it, or is refused."""

import re

import pytest

import chart
from harness import ROOT

from .support import by_key

SOURCES = "".join(path.read_text(encoding="utf-8") for folder in ("Services", "Shared/Runtime") for path in (ROOT / folder).rglob("*.swift"))
SWITCHES = sorted({*re.findall(r'\bflag\(\s*"([A-Z_]+)", default', SOURCES), *re.findall(r'"([A-Z_]+)", \["0", "1"\]', SOURCES)}
                  # booking-intake reads this former setting only to refuse it.
                  - {"PUBLISH_BOOKING_CHANGED"})
INTEGERS = sorted(set(re.findall(r'\binteger\(\s*"([A-Z_]+)",\s+default', SOURCES)))


@pytest.mark.parametrize("values, digit, word", [((True, 1, "1", "true"), "1", "true"), ((False, 0, "0", "false"), "0", "false")])
def test_switches(values, digit, word):
    assert {"REQUIRE_FLIGHT", "FAST_RETRY"} < set(SWITCHES)
    for value in values:
        found = _variables_of_pricing(dict.fromkeys([*SWITCHES, "OTEL_SDK_DISABLED"], value))
        assert {found[name] for name in SWITCHES} == {digit}
        assert found["OTEL_SDK_DISABLED"] == word


def test_numbers_and_texts_keep_their_form():
    values = [0, -3, 1_500_000, 10**15, 2**53 - 1, 0.25, 0.00001, 1234567.5, "", "007", "1e3", "1.10", "no", "null", "a: {b} #\n\"ñ\\"]
    texts = ["0", "-3", "1500000", "1000000000000000", "9007199254740991", "0.25", "0.00001", "1234567.5", *values[8:]]
    names = [f"OTHER_{index}" for index in range(len(values))]
    found = _variables_of_pricing(dict(zip(names, values)) | {"ON": True, "CANDY_COST": 1_500_000})
    assert [found[name] for name in [*names, "ON", "CANDY_COST"]] == [*texts, "true", "1500000"]


def test_false_and_zero_override_the_default():
    found = _variables_of_pricing({"FAST_RETRY": False, "HOLD_MAX_SEATS": 0}, defaults={"FAST_RETRY": True, "HOLD_MAX_SEATS": 9, "OTHER": 10**6})
    assert [found[name] for name in ("FAST_RETRY", "HOLD_MAX_SEATS", "OTHER")] == ["0", "0", "1000000"]


def test_uncertain_values_are_refused(helm):
    assert {"CANDY_COST", "LOYALTY_POINT_AMOUNT", "BROKER_FAILOVER_SECONDS"} < set(INTEGERS)
    cases = [(name, "yes") for name in SWITCHES] + [(name, 12.5) for name in INTEGERS] + [
        ("REQUIRE_FLIGHT", 2), ("CANDY_COST", True), ("CANDY_COST", "1.5e6"), ("CANDY_COST", 2**53 + 1), ("OTHER", 2**53 + 1),
        ("MAIL_CONTACT", 34911234567), ("LLM_MODEL", 3.1), ("NOTIFY_LOCALE", False)]
    for name, value in cases:
        with pytest.raises(helm.HelmError, match=name):
            _variables_of_pricing({name: value})


def test_other_templates_read_the_same_text():
    env = {"REQUIRE_FLIGHT": True, "FAST_RETRY": True, "SAMPLE_DESTINATIONS": False, "LOYALTY_POINT_AMOUNT": 2_000_000}
    objects = by_key(chart.render(values={"defaults": {"env": env}, "sampleDestinations": False, "loyaltyPointAmount": 2_000_000,
                                          "doctor": {"enabled": True}}))
    assert _variables(objects["CronJob", "caramelo-doctor"]["spec"]["jobTemplate"])["FAST_RETRY"] == "1"


def test_large_numbers_outside_env():
    objects = by_key(chart.render(values={"defaults": {"autoscaling": {"type": "keda", "messagesPerReplica": 10**6}},
                                          "postgresql": {"storage": 10**10}}))
    assert objects["ScaledObject", "caramelo-pricing"]["spec"]["triggers"][0]["metadata"]["value"] == "1000000"
    (claim,) = objects["StatefulSet", "caramelo-postgresql"]["spec"]["volumeClaimTemplates"]
    assert claim["spec"]["resources"]["requests"]["storage"] == 10**10


def _variables_of_pricing(env: dict, defaults: dict | None = None) -> dict:
    objects = chart.render(values={"services": {"pricing": {"env": env}}, "defaults": {"env": defaults or {}}})
    return _variables(by_key(objects)["Deployment", "caramelo-pricing"])


def _variables(workload: dict) -> dict:
    return {variable["name"]: variable.get("value") for variable in workload["spec"]["template"]["spec"]["containers"][0]["env"]}
