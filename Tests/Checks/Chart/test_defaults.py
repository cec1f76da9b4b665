"""Checks helm/caramelo/files/defaults.yaml: the defaults of every revision of values.yaml, which templates can't read themselves."""

import yaml

import chart

from .support import read


def test_history_has_the_current_defaults():
    today = yaml.safe_load(read(chart.CHART / "values.yaml"))
    revision = str(today.pop("defaultsRevision"))
    history = yaml.safe_load(read(chart.CHART / "files" / "defaults.yaml"))
    assert history["current"] == revision, "run ./dev generate"
    assert history[revision] == today, "after a change of defaults, raise defaultsRevision and run ./dev generate"


def test_every_template_loads_the_defaults_first():
    for path in sorted((chart.CHART / "templates").rglob("[!_]*.*")):
        assert read(path).startswith('{{- include "caramelo.values" . }}\n'), path
