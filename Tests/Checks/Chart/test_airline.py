"""Checks the values for the currency, the time zone, the loyalty points, and the defaults of a trial."""

import pytest

import chart

from .support import production_page

SHARED = {"CURRENCY": "EUR", "REPORT_TIME_ZONE": "Europe/Madrid"}
OF_INTAKE = {"SAMPLE_DESTINATIONS": "0", "LOYALTY_POINT_AMOUNT": "2000000"}
TRIAL = {"SAMPLE_DESTINATIONS": "1", "MAIL_WITHOUT_SERVER": "log"}
VALUES = {"currency": "EUR", "timeZone": "Europe/Madrid", "sampleDestinations": False, "loyaltyPointAmount": 2_000_000}
ALL_PODS = {"assistant": {"enabled": True}, "doctor": {"enabled": True}, "brokerSetup": {"adminSecret": "admin"},
            "rabbitmq": {"bundled": False, "urlSecret": "broker"}}
ZONE = {"REPORT_TIME_ZONE": "Europe/Madrid"}


@pytest.mark.parametrize("more", [{}, {"defaults": {"env": ZONE}}], ids=str)
def test_every_pod_gets_each_variable_once(more):
    found = _settings(chart.render(values=ALL_PODS | VALUES | more))
    assert {"assistant", "doctor", "broker-setup", "booking", "chaos"} < set(found)
    for name, variables in found.items():
        assert variables == sorted((SHARED | OF_INTAKE if name == "booking-intake" else SHARED).items()), name


def test_nothing_is_set_by_default():
    assert not any(_settings(chart.render(values=ALL_PODS)).values())


def test_zone_of_one_service():
    found = _settings(chart.render(values=ALL_PODS | {"services": {"stats": {"env": ZONE}}}))
    assert {name: dict(variables) for name, variables in found.items() if variables} == {"stats": ZONE}


@pytest.mark.parametrize("values, expected", [
    ({}, TRIAL),
    ({"smtp": {"urlSecret": "mail", "from": "bookings@example.com"}}, {"SAMPLE_DESTINATIONS": "1"}),
    ({"sampleDestinations": False, "defaults": {"env": {"MAIL_WITHOUT_SERVER": "wait"}}},
     {"SAMPLE_DESTINATIONS": "0", "MAIL_WITHOUT_SERVER": "wait"}),
    ({"postgresql": {"urlSecret": "database"}}, {}),
    ({"rabbitmq": {"bundled": False, "urlSecret": "broker"}}, {})], ids=str)
def test_only_a_trial_has_samples_and_logs_mails(values: dict, expected: dict) -> None:
    found = _settings(chart.render(values=values))
    assert dict(found["booking-intake"] + found["notifier"]) == expected
    assert ("has no destinations" in chart.notes(values)) == (expected.get("SAMPLE_DESTINATIONS") != "1")
    assert ("will never be sent" in chart.notes(values)) == (expected == TRIAL)


def test_production_is_no_trial() -> None:
    assert not TRIAL.keys() & {name for variables in _settings(production_page()).values() for name, _ in variables}


@pytest.mark.parametrize("values", [{"timeZone": "Europe/Lisbon", "defaults": {"env": ZONE}}, {"currency": "euro"},
                                    {"timeZone": "+01:00"}, {"loyaltyPointAmount": 0}], ids=str)
def test_wrong_values_are_refused(helm, values):
    with pytest.raises(helm.HelmError):
        chart.render(values=values)


def _settings(objects: list) -> dict:
    """The sorted variables of this check, by the name of each container that runs a Caramelo program."""
    found = {}
    for item in objects:
        spec = item.get("spec", {})
        spec = spec.get("jobTemplate", {}).get("spec", spec)
        for container in spec.get("template", {}).get("spec", spec).get("containers", []):
            if "caramelo:" in container["image"] and container["name"] != "report":
                found[container["name"]] = sorted((variable["name"], variable["value"]) for variable in container["env"]
                                                  if variable["name"] in SHARED | OF_INTAKE | TRIAL)
    return found
