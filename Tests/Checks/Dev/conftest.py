import subprocess

import pytest

from harness import ROOT, output_of, run

TABLE = r"""
prepare_parts() { :; }
noted() { echo "$part_title" >>runs.log && "$@"; }
declare_parts() {
    part edit quick debug - Passing noted echo "a detail"
    part ci pages release - Skipping noted say done "skipped: a page: no browser"
    part ci faults release - Crashing noted bash -c '[[ -e fixed.log ]] || kill -KILL $$'
    part release faults release - Thorough noted printenv CARAMELO_TEST_BINARIES
    part release chart none - Partial noted say done "unsupported: a cluster: no root"
    part release kubernetes none - Impossible noted say "unsupported: a cluster: no root"
    part long fuzz none - Searching noted true
    part long keda none - Lacking noted say "unsupported: KEDA: not installed"
    part edit links none manual Reading noted true
}
"""


@pytest.fixture
def checkout(tmp_path):
    """A copy of ./dev and of the files that it reads at its start."""
    output_of("cp", "-r", "--parents", "dev", ".dev", ".gitignore", "Shared/Tools/Servers", "helm", tmp_path, cwd=ROOT)
    return tmp_path


def commit(checkout):
    output_of("git", "init", cwd=checkout)
    output_of("git", "add", ".", cwd=checkout)
    output_of("git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false",
              "commit", "--allow-empty", "--message=Test", cwd=checkout)


@pytest.fixture
def dev_test(checkout):
    """Returns the status, the output, and the titles of the parts that ran. Parts run one at a time by default."""
    (checkout / ".dev/tiers.bash").write_text(TABLE)

    def call(arguments):
        (checkout / "runs.log").write_text("")
        done = run(checkout / "dev", "test", "--jobs=1", *arguments.split(), stderr=subprocess.STDOUT)
        return done.returncode, done.stdout, " ".join((checkout / "runs.log").read_text().split())
    return call
