"""Checks the setup hook and the scheduled doctor, with the values of the manual's production page."""

import json
import pathlib
import re
import shutil
import subprocess
import tempfile

import yaml

import chart
import definitions
import kustomize
import monitoring
import tools

PAGE = (chart.ROOT / "docs" / "operating" / "production.md").read_text(encoding="utf-8")
SETUP, DOCTOR = "caramelo-broker-setup", "caramelo-doctor"


def production() -> list:
    """The objects that the page installs."""
    (values,) = re.findall(r"<<'END'\n(.*?)^END$", PAGE, re.DOTALL | re.MULTILINE)
    return chart.render(kustomize.PRODUCTION_FILE, values=yaml.safe_load(values))


def check(report) -> None:
    objects = {chart.key(found): found for found in production()}

    def containing(text: str) -> set:
        return {key for key, found in objects.items() if text in json.dumps(found)}

    report.heading("the production page is complete, and only the setup hook is an administrator")
    report.equal(containing("caramelo-broker-admin"), {("Job", SETUP)}, "the administrator's Secret")
    report.equal(containing('"port": 15671'), {("NetworkPolicy", SETUP), ("NetworkPolicy", DOCTOR)}, "the management API")
    report.equal(containing('"name": "SMTP_URL"'), {("Deployment", "caramelo-notifier")}, "mail")
    users = {user["name"] for user in json.loads(definitions.FILE.read_text(encoding="utf-8"))["users"]}
    report.equal(set(re.search(r"for user in (.*);", PAGE)[1].split()), users - {"monitor"}, "the page's users")

    report.heading("a Job repeats its command only while the broker can't be reached")
    script = objects["CronJob", DOCTOR]["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["command"]
    for statuses, expected in ("0", (0, 1)), ("1", (1, 1)), ("440", (0, 3)), ("41", (1, 2)), ("4444440", (4, 6)):
        commands = f"n=0; sleep() {{ :; }}; doctor() {{ echo; n=$((n + 1)); return $(echo {statuses} | cut -c $n); }}\n"
        commands += script[-1].replace("dead-letter doctor", "doctor")
        done = subprocess.run([*script[:-1], commands], capture_output=True, timeout=tools.HANG)
        report.equal((done.returncode, len(done.stdout)), expected, f"exit status and attempts after the statuses {statuses}")

    _check_alerts(report, objects["PrometheusRule", DOCTOR]["spec"])


def _check_alerts(report, rules: dict) -> None:
    report.heading("a failing doctor raises an alert")
    for runbook in monitoring.RUNBOOKS:
        for rule in rules["groups"][0]["rules"]:
            report.expect(f"# {rule['alert']}\n" in (chart.ROOT / runbook).read_text(encoding="utf-8"), f"{rule['alert']} in {runbook}")
    if not shutil.which("promtool"):
        print("skipped: the doctor's alerts: promtool is missing (Debian's package prometheus)")
        return
    cases = {"++++": None, "+++-": None, "+-+-": None, "---+": None, "++--": "CarameloDoctorFails",
             "----": "CarameloDoctorFails", "": "CarameloDoctorUnmonitored"}
    tests = [{
        "interval": "1m",
        "input_series": _series(runs, chart.NAMESPACE) + _series("++++" if alert else "----", "other"),
        "promql_expr_test": [{
            "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
            "eval_time": "19m",
            "exp_samples": [{"labels": f'{{alertname="{alert}"}}', "value": 1}] if alert else []}],
    } for runs, alert in cases.items()]
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "rules.yaml").write_text(json.dumps(rules), encoding="utf-8")
        for runs, test in zip(cases, tests):
            pathlib.Path(folder, "test.yaml").write_text(json.dumps({"rule_files": ["rules.yaml"], "tests": [test]}), encoding="utf-8")
            done = subprocess.run(["promtool", "test", "rules", "test.yaml"], cwd=folder, capture_output=True, text=True, timeout=tools.HANG)
            report.expect(done.returncode == 0, f"the runs '{runs}'", done.stdout + done.stderr)


def _series(runs: str, namespace: str) -> list:
    """What kube-state-metrics reports each minute about runs that are five minutes apart, and succeed (+) or fail (-)."""
    scheduled, succeeded, last_success = [], [], "_"
    for index, run in enumerate(runs):
        scheduled += [index * 300] * 5
        succeeded.append(last_success)
        if run == "+":
            last_success = index * 300 + 10
        succeeded += [last_success] * 4
    metrics = {"info": [1] * len(scheduled), "status_last_schedule_time": scheduled, "status_last_successful_time": succeeded}
    return [{"series": f'kube_cronjob_{name}{{namespace="{namespace}",cronjob="{DOCTOR}"}}', "values": " ".join(map(str, values))}
            for name, values in metrics.items() if values]
