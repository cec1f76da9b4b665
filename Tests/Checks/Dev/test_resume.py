"""Which parts `./dev test --resume` repeats."""

import json

import pytest

from .conftest import commit


def test_resume_repeats_only_failed_and_skipped_parts(dev_test, checkout):
    commit(checkout)
    dev_test("faults chart")
    (checkout / "fixed.log").touch()
    assert dev_test("faults chart --resume")[2] == "Crashing Partial"
    assert dev_test("faults chart --resume")[2] == "Partial"
    (checkout / "fixed.log").unlink()
    assert dev_test("faults")[2] == "Crashing Thorough"
    assert dev_test("faults --resume")[2] == "Crashing"


def test_resume_ignores_results_of_other_files_and_builds(dev_test, checkout):
    commit(checkout)
    dev_test("faults --debug")
    assert dev_test("faults --resume")[2] == "Crashing Thorough"
    dev_test("release faults")
    (checkout / "change").touch()
    assert "uncommitted changes" in dev_test("release faults --resume")[1]
    dev_test("release faults")
    commit(checkout)
    assert dev_test("release faults --resume")[2] == "Thorough"


@pytest.mark.parametrize("path, text, repeated", [
    ("docs/page.md", "# Title\n\nA corrected sentence.\n\n```sh\ntrue\n```\n", "Reading"),
    ("README.md", "A new sentence.\n", "Reading"),
    ("docs/page.md", "# Title\n\nA sentence.\n\n```sh\nfalse\n```\n", "Passing Reading"),
    ("Package.resolved", "other versions", "Passing Reading"),
])
def test_resume_after_a_commit_repeats_only_the_affected_parts(dev_test, checkout, path, text, repeated):
    (checkout / "docs").mkdir()
    (checkout / "docs/page.md").write_text("# Title\n\nA sentence.\n\n```sh\ntrue\n```\n")
    commit(checkout)
    dev_test("")
    (checkout / path).write_text(text)
    commit(checkout)
    assert dev_test("--resume")[2] == repeated


OWN_TESTS_TABLE = r"""
prepare_parts() { :; }
noted() { echo "$part_title" >>runs.log && "$@"; }
SWIFT_TESTS=(sh -c 'cp "$5.jsonl" "$1"')
declare_parts() {
    part ci pages none - Page noted python_tests Page
    part ci examples none manual Live noted python_tests Live
    part ci kubernetes none - Cluster noted test_kubernetes
    part ci services none - Basics noted swift_tests Basics
    part ci faults none - Faults noted swift_tests Faults
    part ci faults none - Chaos noted true
    part ci quick none - Lint noted with_all_tests true
}
"""
SWIFT_FILES = {"Basics": ["OrderTests", "FlightTests"], "Faults": ["OrderTests+Kills", "AlarmTests"]}


def write(checkout, path, text):
    (checkout / path).parent.mkdir(parents=True, exist_ok=True)
    with open(checkout / path, "a") as file:
        file.write(text)
    (checkout / path).chmod(0o755)


def test_a_changed_test_repeats_only_the_parts_that_use_it(dev_test, checkout):
    (checkout / ".dev/tiers.bash").write_text(OWN_TESTS_TABLE)
    write(checkout, "Tests/Checks/pytest.ini", "[pytest]\npythonpath = .\naddopts = -p no:cacheprovider\n")
    write(checkout, "Tests/Checks/Page/test_page.py", "from Live import users\ndef test_page(): assert users\n")
    write(checkout, "Tests/Checks/Live/users.py", "from Contract import names\n")
    write(checkout, "Tests/Checks/Live/test_live.py", "def test_live(): pass\n")
    write(checkout, "Tests/Checks/Contract/names.py", "")
    write(checkout, "Tests/Checks/Kubernetes/check", "#!/bin/sh\n")
    for folder, files in SWIFT_FILES.items():
        for name in files:
            path, test = f"Tests/System/IntegrationTests/{folder}/{name}.swift", f"IntegrationTests.{name.split('+')[0]}/test()"
            write(checkout, path, "")
            for kind, payload in [("test", {"kind": "function", "id": test, "sourceLocation": {"_filePath": f"{checkout}/{path}"}}),
                                  ("event", {"kind": "testStarted", "testID": test})]:
                write(checkout, f"{folder}.jsonl", json.dumps({"kind": kind, "payload": payload}) + "\n")
    commit(checkout)
    status, output, all_parts = dev_test("ci")
    assert status == 0, output
    assert dev_test("ci --resume")[2] == ""

    for path, repeated in [
        ("Tests/Checks/Page/test_page.py", "Page Lint"),
        ("Tests/Checks/Live/test_new.py", "Live Lint"),
        ("Tests/Checks/Contract/names.py", "Page Live Lint"),
        ("Tests/Checks/Kubernetes/faults.bash", "Cluster Lint"),
        ("Tests/System/IntegrationTests/Basics/FlightTests.swift", "Basics Lint"),
        ("Tests/System/IntegrationTests/Faults/NewTests.swift", "Faults Lint"),
        ("Tests/System/IntegrationTests/Basics/OrderTests.swift", "Basics Faults Lint"),
        ("Tests/System/IntegrationTests/Faults/Helper.swift", all_parts),
        ("Services/Pricing/Fare.swift", all_parts),
    ]:
        write(checkout, path, "# changed\n")
        commit(checkout)
        assert dev_test("ci --resume")[2] == repeated, path
