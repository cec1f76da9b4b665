"""How `./dev test` selects parts, sums up and resumes, in a copy whose parts only print."""

import subprocess

import pytest

from harness import output_of, run

TABLE = r"""
prepare_parts() { :; }
noted() { echo "$part_title" >>runs.log && "$@"; }
declare_parts() {
    part edit quick debug - Passing noted echo "a detail"
    part ci pages release - Skipping noted say done "skipped: a page: no browser"
    part ci faults release - Crashing noted bash -c '[[ -e fixed.log ]] || kill -KILL $$'
    part release faults release - Long noted printenv CARAMELO_TEST_BINARIES
    part release chart none - Partial noted say done "unsupported: a cluster: no root"
    part release kubernetes none - Impossible noted say "unsupported: a cluster: no root"
}
"""


def commit(checkout):
    output_of("git", "init", cwd=checkout)
    output_of("git", "add", ".", cwd=checkout)
    output_of("git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false",
              "commit", "--message=Test", cwd=checkout)


@pytest.fixture
def dev_test(checkout):
    """Returns the status, the output, and the titles of the parts that ran."""
    (checkout / ".dev/tiers.bash").write_text(TABLE)

    def call(arguments):
        (checkout / "runs.log").write_text("")
        done = run(checkout / "dev", "test", *arguments.split(), stderr=subprocess.STDOUT)
        return done.returncode, done.stdout, " ".join((checkout / "runs.log").read_text().split())
    return call


@pytest.mark.parametrize("arguments, status, parts, summary", [
    ("", 0, "Passing", "The tests passed"),
    ("pages quick", 0, "Passing Skipping", "skipped: a page: no browser"),
    ("pages --no-skips", 1, "Skipping", "because some were skipped"),
    ("chart --no-skips", 0, "Partial", "some were left out"),
    ("kubernetes --no-skips", 1, "Impossible", "not run: kubernetes"),
    ("faults", 1, "Crashing Long", "failed: faults: Crashing"),
    ("ci", 1, "Skipping Crashing", "The tests failed"),
    ("release faults", 0, "Long", "The tests passed"),
    ("release chart", 1, "Partial", "unsupported: a cluster: no root"),
    ("--all", 1, "Passing Skipping Crashing Long Partial Impossible", "The tests failed"),
    ("leters", 2, "", "there is no tier or group leters"),
    ("ci kubernetes", 2, "", "has no part"),
    ("release --debug", 2, "", "leave --debug out"),
])
def test_selection_and_verdict(dev_test, arguments, status, parts, summary):
    actual_status, output, actual_parts = dev_test(arguments)
    assert (actual_status, actual_parts) == (status, parts), output
    assert summary in "\n".join(output.splitlines()[-4:])


def test_output_of_a_passing_part_is_only_in_the_log(dev_test, checkout):
    assert "a detail" not in dev_test("")[1]
    assert "a detail" in (checkout / ".local/test-logs/quick.log").read_text()
    assert "a detail" in dev_test("--verbose")[1]


def test_programs_are_release_builds_unless_debug_is_given(dev_test):
    assert ".build/release\n" in dev_test("faults --verbose")[1]
    assert ".build/debug\n" in dev_test("faults --verbose --debug")[1]


def test_resume_repeats_only_failed_and_skipped_parts(dev_test, checkout):
    commit(checkout)
    dev_test("faults chart")
    (checkout / "fixed.log").touch()
    assert dev_test("faults chart --resume")[2] == "Crashing Partial"
    assert dev_test("faults chart --resume")[2] == "Partial"
    (checkout / "fixed.log").unlink()
    assert dev_test("faults")[2] == "Crashing Long"
    assert dev_test("faults --resume")[2] == "Crashing"


def test_resume_ignores_results_of_other_files_and_builds(dev_test, checkout):
    commit(checkout)
    dev_test("faults --debug")
    assert dev_test("release faults --resume")[2] == "Long"
    (checkout / "change").touch()
    assert "uncommitted changes" in dev_test("release faults --resume")[1]
    dev_test("release faults")
    commit(checkout)
    assert dev_test("release faults --resume")[2] == "Long"
