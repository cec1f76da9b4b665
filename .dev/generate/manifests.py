#!/usr/bin/python3
"""Writes what is made from the chart: its history of defaults, k8s/, and the golden render of Tests/Checks/Chart.

The first run installs Helm's engine from PyPI into .local/chart.
"""

import json
import sys

import yaml

sys.dont_write_bytecode = True

import chart  # noqa: E402
import kustomize  # noqa: E402
import output  # noqa: E402
import tools  # noqa: E402

CHECKS = output.ROOT / "Tests" / "Checks" / "Chart"
EVERYTHING = CHECKS / "cases" / "everything.yaml"


def defaults() -> output.Files:
    """files/defaults.yaml with one more line, if values.yaml has a new defaultsRevision."""
    path = chart.CHART / "files" / "defaults.yaml"
    text = path.read_text(encoding="utf-8")
    history = yaml.safe_load(text)
    values = yaml.safe_load((chart.CHART / "values.yaml").read_text(encoding="utf-8"))
    revision = str(values.pop("defaultsRevision"))
    if revision in history:
        return {}
    history.update({"current": revision, revision: values})
    comments = [line for line in text.splitlines() if line.startswith("#")]
    lines = [f"{json.dumps(name)}: {json.dumps(value)}" for name, value in history.items()]
    return {path: "\n".join(comments + lines) + "\n"}


def rendered() -> output.Files:
    """The generated files of k8s/, and the golden render, which shows the options that k8s/ does not use."""
    title = f"The chart with {EVERYTHING.relative_to(output.ROOT)}, as it should be rendered."
    return {CHECKS / "golden" / EVERYTHING.name: chart.dump(chart.render(EVERYTHING), title), **kustomize.generated()}


if __name__ == "__main__":
    try:
        # The defaults are written first, because the templates read them.
        sys.exit(output.main(__doc__, defaults) or output.main(__doc__, rendered))
    except tools.Unavailable as error:
        sys.exit(f"Error: k8s/ can't be generated without Helm's engine: {error}")
