"""Which parts of `./dev test` run at the same time."""

import signal
import subprocess

import pytest

from harness import HANG, eventually, output_of, run

# `meet NAME...` ends only when the named parts have started.
TOOLS = r"""
prepare_parts() { :; }
noted() { echo "+$part_title" >>runs.log && "$@" && sleep 0.5 && say "-$part_title" >>runs.log; }
meet() { for name; do until grep -qx "+$name" runs.log; do sleep 0.05; done; done; }
"""
# The tests themselves may run in the background of a shell, which makes them ignore SIGINT.
INTERRUPTIBLE = ["env", "--default-signal=INT"]


def declare(checkout, parts):
    (checkout / ".dev/tiers.bash").write_text(f"{TOOLS}\ndeclare_parts() {{\n{parts}\n}}\n")


def overlaps(events):
    """The set of the running parts after each event."""
    running = frozenset()
    for event in events.split():
        running ^= {event[1:]}
        yield running


def test_parts_overlap_up_to_the_limit(dev_test, checkout):
    declare(checkout, "\n".join(f"part ci faults none - {name} noted meet A B C" for name in "ABCDE"))
    status, output, events = dev_test("ci --jobs 3")
    assert (status, len(events.split())) == (0, 10), output
    assert max(map(len, overlaps(events))) == 3


def test_parts_that_need_the_machine_or_the_cluster_wait(dev_test, checkout):
    declare(checkout, """
        part edit quick none - Edit noted true
        part ci kubernetes none kubernetes Chart noted meet Other
        part ci kubernetes none kubernetes,artifacts Upgrade noted true
        part ci updates none alone Measure noted true
        part ci faults none - Other noted true
        part long fuzz none - Long noted true
    """)
    status, output, events = dev_test("edit ci long --jobs 9")
    assert (status, len(events.split())) == (0, 12), output
    for running in overlaps(events):
        assert len(running) == 1 or not running & {"Edit", "Measure", "Long"}
        assert not running >= {"Chart", "Upgrade"}


def test_a_failure_names_its_part_and_keeps_only_its_logs(dev_test, checkout):
    declare(checkout, """
        write() { echo "Error: of $1" | tee "$CARAMELO_TEST_FOLDER/$1.log" && meet A B && "$2"; }
        part ci faults none - A noted write a false
        part ci faults none - B noted write b true
    """)
    status, output, _ = dev_test("ci --jobs 2")
    assert status == 1 and "failed: faults: A\nError: of a\n" in output and "of b" not in output
    assert {path.name for path in checkout.glob(".local/failure-logs/*/*")} == {"a.log", "part.log"}


def test_later_runs_leave_the_logs_and_the_report_of_a_failure(dev_test, checkout):
    declare(checkout, """
        fuzz() {
            cp input "$CARAMELO_TEST_FOLDER/input.log" && mkdir "$part_logs" && cp input "$part_logs/report.json" &&
                grep -q harmless input
        }
        part ci fuzz none - Searching fuzz
    """)
    for text, status in ("", 1), ("another", 1), ("harmless", 0):
        (checkout / "input").write_text(text)
        assert dev_test("ci")[0] == status
    for name in "input.log", "report.json":
        assert sorted(path.read_text() for path in checkout.glob(f".local/failure-logs/*/{name}")) == ["", "another"]


def test_programs_of_a_part_can_be_interrupted(checkout):
    declare(checkout, "part ci faults none - A python3 -c 'import signal; assert signal.getsignal(2) != signal.SIG_IGN'")
    output_of(*INTERRUPTIBLE, checkout / "dev", "test", "ci")


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_an_interrupt_ends_all_parts_and_their_servers(checkout, number):
    declare(checkout, r"""
        serve() {
            "$servers" start "$CARAMELO_TEST_FOLDER/own" redis
            cut -d ' ' -f 1 "$CARAMELO_TEST_FOLDER/own/run/redis" >>pids.log
            sh -c 'echo $$ >>pids.log && exec sleep 9999'
        }
        part ci faults none - A serve
        part ci faults none - B serve
    """)
    pids = checkout / "pids.log"
    pids.touch()
    with subprocess.Popen([*INTERRUPTIBLE, checkout / "dev", "test", "ci"], stdout=subprocess.DEVNULL) as process:
        eventually(lambda: len(pids.read_text().split()) == 4)
        process.send_signal(number)
        assert process.wait(HANG) == 128 + number
    assert set(run("ps", "-o", "state=", "-p", ",".join(pids.read_text().split())).stdout.split()) <= {"Z"}
