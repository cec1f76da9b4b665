"""Checks the chart under the versions that Flux gives it, which end in a digest or a commit."""

import pathlib
import re
import shutil
import tempfile

import yaml

import chart

LABEL_VALUE = re.compile(r"[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?")
# In the last three, the label would end in punctuation when it is cut to 63 characters.
VERSIONS = ["1.2.3+0a1b2c3d4e5f", "1.2.3-rc.1+" + "f" * 64, *(f"1.2.3-{'a' * 47}{sign}1" for sign in "+.-")]


def check(report) -> None:
    report.heading("any version gives valid labels, and restarts only the pods that it changes")
    original = chart.render()
    metadata = yaml.safe_load((chart.CHART / "Chart.yaml").read_text(encoding="utf-8"))
    with tempfile.TemporaryDirectory() as folder:
        copy = shutil.copytree(chart.CHART, pathlib.Path(folder, "caramelo"))
        for field, unchanged in (("version", {"Deployment", "StatefulSet"}), ("appVersion", {"StatefulSet"})):
            for version in VERSIONS:
                (copy / "Chart.yaml").write_text(yaml.safe_dump({**metadata, field: version}), encoding="utf-8")
                objects = chart.render(folder=copy)
                values = {value for found in objects for value in found["metadata"]["labels"].values()}
                report.equal({value for value in values if not LABEL_VALUE.fullmatch(value)}, set(), f"invalid labels with {field} {version}")
                report.expect(_pods(objects, unchanged) == _pods(original, unchanged), f"the same pods with {field} {version}")


def _pods(objects: list, kinds: set) -> list:
    return [found["spec"]["template"] for found in objects if found["kind"] in kinds]
