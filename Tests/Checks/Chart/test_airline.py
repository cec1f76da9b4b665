"""Checks the values for the currency, the time zone, the sample destinations and the loyalty points."""

import helm_python

import chart
import jobs

SHARED = {"CURRENCY": "EUR", "REPORT_TIME_ZONE": "Europe/Madrid"}
OF_INTAKE = {"SAMPLE_DESTINATIONS": "0", "LOYALTY_POINT_AMOUNT": "2000000"}
VALUES = {"currency": "EUR", "timeZone": "Europe/Madrid", "sampleDestinations": False, "loyaltyPointAmount": 2_000_000}
ALL_PODS = {"assistant": {"enabled": True}, "doctor": {"enabled": True}, "brokerSetup": {"adminSecret": "admin"},
            "rabbitmq": {"bundled": False, "urlSecret": "broker"}}


def check(report) -> None:
    report.heading("currency and time zone are each set in one place")
    zone = {"REPORT_TIME_ZONE": "Europe/Madrid"}
    for what, values in {"the values": VALUES, "the values and an equal variable": {**VALUES, "defaults": {"env": zone}}}.items():
        found = _settings(chart.render(values={**ALL_PODS, **values}))
        report.expect({"assistant", "doctor", "broker-setup", "booking", "chaos"} < set(found), "all pods are found", list(found))
        for name, variables in found.items():
            expected = {**SHARED, **OF_INTAKE} if name == "booking-intake" else SHARED
            report.equal(variables, sorted(expected.items()), f"{name} gets {what}, each variable once")
    report.expect(not any(_settings(chart.render(values=ALL_PODS)).values()), "nothing is set by default")
    found = _settings(chart.render(values={"services": {"stats": {"env": zone}}}))
    report.equal({name: dict(variables) for name, variables in found.items() if variables}, {"stats": zone}, "a zone in env")
    report.expect(("SAMPLE_DESTINATIONS", "0") in _settings(jobs.production())["booking-intake"], "production has no samples")
    for values in ({"timeZone": "Europe/Lisbon", "defaults": {"env": zone}}, {"currency": "euro"}, {"timeZone": "+01:00"},
                   {"loyaltyPointAmount": 0}):
        try:
            chart.render(values=values)
            report.expect(False, f"{values} is refused")
        except helm_python.HelmError:
            report.expect(True, f"{values} is refused")


def _settings(objects: list) -> dict:
    """The sorted variables of this check, by the name of each container that has Caramelo's image."""
    found = {}
    for item in objects:
        spec = item.get("spec", {})
        spec = spec.get("jobTemplate", {}).get("spec", spec)
        for container in spec.get("template", {}).get("spec", spec).get("containers", []):
            if "caramelo:" in container["image"]:
                found[container["name"]] = sorted((variable["name"], variable["value"]) for variable in container["env"]
                                                  if variable["name"] in SHARED | OF_INTAKE)
    return found
