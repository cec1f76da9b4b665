"""A spreadsheet that `bookings` cannot write completely leaves nothing behind."""

import os
import subprocess

import pytest

from harness import HANG, output_of, run

EXPORTS = [["report", "--by", "month"], ["flight", "list"], ["sales", "--from", "2020-01-01", "--to", "2020-01-02"]]


def with_full_disk(running, *arguments):
    """Runs `bookings` with a file size limit of zero, at which every write to a file fails."""
    return run("sh", "-c", 'trap "" XFSZ; ulimit -f 0; exec bookings "$@"', "sh", *arguments, "--timeout", str(HANG), env=running.env)


@pytest.mark.parametrize("name", ["saved.csv", "saved.xlsx"])
@pytest.mark.parametrize("command", EXPORTS, ids=" ".join)
def test_failed_export_keeps_the_earlier_file(running, tmp_path, command, name):
    (tmp_path / name).write_text("earlier")
    done = with_full_disk(running, *command, "--output", tmp_path / name)
    assert done.returncode == 73, done.stderr
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {name: "earlier"}


def test_failed_import_report_is_removed(running, tmp_path):
    (tmp_path / "list.csv").write_text("name,age,email,destination\nAna Gómez,34,ana@example.com,Cali\n")
    done = with_full_disk(running, "import", tmp_path / "list.csv", "--dry-run", "--report", tmp_path / "report.csv")
    assert done.returncode == 74, done.stderr
    assert not (tmp_path / "report.csv").exists()


def test_export_to_a_named_pipe(running, tmp_path):
    pipe = tmp_path / "pipe.csv"
    os.mkfifo(pipe)
    with subprocess.Popen(["timeout", str(HANG), "cat", pipe], stdout=subprocess.PIPE) as reader:
        output_of("bookings", *EXPORTS[1], "--output", pipe, "--timeout", str(HANG), env=running.env)
        assert b"flight" in reader.stdout.readline().lower()
    assert pipe.is_fifo()
