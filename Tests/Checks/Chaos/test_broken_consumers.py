"""Runs caramelo-faults with the broken services of Tests/Fakes/Broken. It must name each of their faults."""

import json
import os
import re
import tempfile
from pathlib import Path

import pytest

from harness import ROOT, run
from harness.servers import SCRIPT


@pytest.fixture(scope="module", params=[
    pytest.param([], id="inside"), pytest.param(["--from-outside"], id="outside", marks=pytest.mark.long)])
def find_errors(request, binaries, scratch):
    """A function that runs the command, and returns its findings as lines of the form `kind: subject: problem`."""
    def find(*options):
        folder = Path(tempfile.mkdtemp(prefix="broken-", dir=scratch))
        folder.chmod(0o755)
        env = os.environ | {"CARAMELO_TEST_FOLDER": folder, "CARAMELO_TEST_BINARIES": binaries, "CARAMELO_TEST_SERVERS": SCRIPT}
        done = run(binaries / "caramelo-faults", "--seed", "1", "--patience", "5", "--rate", "200", "--report", folder,
                   *options, *request.param, env=env, cwd=ROOT, timeout=None)
        (folder / "run.log").write_text(done.stdout + done.stderr)
        assert done.returncode == 1, done.stdout + done.stderr
        report = json.loads((folder / "report.json").read_text())
        return "\n".join("{kind}: {subject}: {problem}".format_map(finding) for finding in report["findings"])

    return find


@pytest.fixture(scope="module")
def findings(find_errors, binaries):
    return find_errors("--seconds", "15", "--faults", "gaps,kill-several",
                       "--replace", f"booking-intake={binaries}/broken-intake", "--replace", f"stats={binaries}/broken-stats")


@pytest.mark.parametrize("pattern", [
    pytest.param(r"^lost: .*: has no outcome", id="requests are acknowledged before they are stored"),
    pytest.param(r"^duplicated: report", id="events count twice"),
    pytest.param(r"^(lost: .* seats taken, not|unexpected: .* seats are taken, of) ", id="seats are taken without a lock"),
    pytest.param(r"^(oversold|dishonoured): ", id="requests ignore holds"),
    pytest.param(r"^partial: .*-t[0-9]+: ", id="trip.change leaves out half of the bookings"),
])
def test_fault_is_found(findings, pattern):
    assert re.search(pattern, findings, re.MULTILINE)


def test_swapped_changes_are_found(find_errors):
    # By itself and without faults, so that nothing else can be the cause.
    findings = find_errors("--seconds", "6", "--faults", "none", "--replace", f"booking-intake={ROOT}/Tests/Fakes/Broken/swaps_changes.py")
    assert re.search(r"^misordered: .*-k[0-9]+: ", findings, re.MULTILINE)
