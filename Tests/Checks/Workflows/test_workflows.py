"""The GitHub workflows are valid, as far as that can be checked without running them."""

import tools
from harness import ROOT, output_of


def test_actionlint_finds_nothing():
    workflows = sorted(ROOT.glob(".github/workflows/*.yml"))
    assert workflows
    assert output_of(tools.from_conda_forge("actionlint", "actionlint=1.7"), *workflows, cwd=ROOT) == ""
