"""Checks the setup hook and the scheduled doctor, with the values of the manual's production page."""

import json
import re

import pytest

import chart
import definitions
from harness import run

from .support import PRODUCTION_PAGE, RUNBOOKS, by_key, production_page, read, write_yaml

SETUP, DOCTOR = "caramelo-broker-setup", "caramelo-doctor"


@pytest.fixture(scope="module")
def objects():
    return by_key(production_page())


@pytest.mark.parametrize("text, expected", [
    ("caramelo-broker-admin", {("Job", SETUP)}),
    ('"port": 15671', {("NetworkPolicy", SETUP), ("NetworkPolicy", DOCTOR)}),
    ('"name": "SMTP_URL"', {("Deployment", "caramelo-notifier")})])
def test_access_is_given_only_where_needed(objects, text, expected):
    assert {key for key, found in objects.items() if text in json.dumps(found)} == expected


def test_page_names_every_user_that_an_installation_needs():
    users = {user["name"] for user in definitions.definitions()["users"]}
    assert set(re.search(r"for user in (.*);", read(PRODUCTION_PAGE))[1].split()) == users - {"monitor", "upstream"}


def test_setup_hook_suits_flux_and_keeps_its_log(objects):
    assert "hook-output-log-policy" not in json.dumps(list(objects.values()))
    assert objects["Job", SETUP]["metadata"]["annotations"]["helm.sh/hook-delete-policy"] == "before-hook-creation"


@pytest.mark.parametrize("statuses, status, attempts", [("0", 0, 1), ("1", 1, 1), ("440", 0, 3), ("41", 1, 2), ("4444440", 4, 6)])
def test_job_retries_only_while_the_broker_is_unreachable(objects, statuses, status, attempts):
    *shell, script = objects["CronJob", DOCTOR]["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["command"]
    stubs = f"n=0; sleep() {{ :; }}; doctor() {{ echo; n=$((n + 1)); return $(echo {statuses} | cut -c $n); }}\n"
    done = run(*shell, stubs + script.replace("dead-letter doctor", "doctor"))
    assert (done.returncode, len(done.stdout)) == (status, attempts)


@pytest.mark.parametrize("runbook", RUNBOOKS)
def test_doctors_alerts_are_in_the_runbook(objects, runbook):
    for rule in objects["PrometheusRule", DOCTOR]["spec"]["groups"][0]["rules"]:
        assert re.search(rf"# \[?{rule['alert']}\b", read(runbook))


@pytest.mark.parametrize("runs, alert", [
    ("++++", None), ("+++-", None), ("+-+-", None), ("---+", None), ("++--", "CarameloDoctorFails"),
    ("----", "CarameloDoctorFails"), ("", "CarameloDoctorUnmonitored")])
def test_failing_doctor_raises_an_alert(objects, promtool, tmp_path, runs, alert):
    test = {
        "interval": "1m",
        "input_series": _series(runs, chart.NAMESPACE) + _series("++++" if alert else "----", "other"),
        "promql_expr_test": [{
            "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
            "eval_time": "19m",
            "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": 1}] if alert else []}],
    }
    rules = write_yaml(tmp_path / "rules.yaml", objects["PrometheusRule", DOCTOR]["spec"])
    promtool("test", "rules", write_yaml(tmp_path / "test.yaml", {"rule_files": [str(rules)], "tests": [test]}))


def _series(runs: str, namespace: str) -> list:
    """What kube-state-metrics reports each minute about runs that are five minutes apart, and succeed (+) or fail (-)."""
    scheduled, succeeded, last_success = [], [], "_"
    for index, result in enumerate(runs):
        scheduled += [index * 300] * 5
        succeeded.append(last_success)
        if result == "+":
            last_success = index * 300 + 10
        succeeded += [last_success] * 4
    metrics = {"info": [1] * len(scheduled), "status_last_schedule_time": scheduled, "status_last_successful_time": succeeded}
    return [{"series": f'kube_cronjob_{name}{{namespace="{namespace}",cronjob="{DOCTOR}"}}', "values": " ".join(map(str, values))}
            for name, values in metrics.items() if values]
