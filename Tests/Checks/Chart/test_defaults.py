"""Checks helm/caramelo/files/defaults.yaml: the defaults of every revision of values.yaml, which templates can't read themselves."""

import yaml

import chart

FILE = chart.CHART / "files" / "defaults.yaml"
FIRST_LINE = '{{- include "caramelo.values" . }}\n'


def check(report) -> None:
    report.heading("every template sees today's defaults")
    today = yaml.safe_load((chart.CHART / "values.yaml").read_text(encoding="utf-8"))
    revision = str(today.pop("defaultsRevision"))
    history = yaml.safe_load(FILE.read_text(encoding="utf-8"))
    report.expect(history["current"] == revision and history[revision] == today, "files/defaults.yaml has the defaults of values.yaml",
                  "after a change of defaults, raise defaultsRevision there and run ./dev generate")
    for path in sorted((chart.CHART / "templates").rglob("[!_]*.*")):
        report.expect(path.read_text(encoding="utf-8").startswith(FIRST_LINE), path.name, f"must begin with {FIRST_LINE}")
