"""Checks the chart under the versions that Flux gives it, which end in a digest or a commit."""

import re

import pytest
import yaml

import chart

from .support import read, write_yaml

LABEL_VALUE = re.compile(r"[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?")
# In the last three, the label would end in punctuation when it is cut to 63 characters.
VERSIONS = ["1.2.3+0a1b2c3d4e5f", "1.2.3-rc.1+" + "f" * 64, *(f"1.2.3-{'a' * 47}{sign}1" for sign in "+.-")]


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.parametrize("field, unchanged", [("version", {"Deployment", "StatefulSet"}), ("appVersion", {"StatefulSet"})])
def test_version_gives_valid_labels_and_restarts_no_other_pods(chart_copy, field, unchanged, version):
    write_yaml(chart_copy / "Chart.yaml", yaml.safe_load(read(chart.CHART / "Chart.yaml")) | {field: version})
    objects = chart.render(folder=chart_copy)
    assert not {value for found in objects for value in found["metadata"]["labels"].values() if not LABEL_VALUE.fullmatch(value)}
    assert _pods(objects, unchanged) == _pods(chart.render(), unchanged)


def _pods(objects: list, kinds: set) -> list:
    return [found["spec"]["template"] for found in objects if found["kind"] in kinds]
