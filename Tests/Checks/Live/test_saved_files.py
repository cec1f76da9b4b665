"""`bookings` saves a spreadsheet to any writable file, and leaves nothing behind if it cannot write the whole."""

import os
import subprocess

import pytest

from harness import HANG, output_of, run

EXPORTS = [["report", "--by", "month"], ["flight", "list"], ["sales", "--from", "2020-01-01", "--to", "2020-01-02"]]
# Root obeys a folder's permissions only without this capability.
UNPRIVILEGED = ["setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"] if os.geteuid() == 0 else []


def with_full_disk(running, *arguments):
    """Runs `bookings` with a file size limit of zero, at which every write to a file fails."""
    script = 'trap "" XFSZ; ulimit -f 0; exec bookings "$@"'
    return run(*UNPRIVILEGED, "sh", "-c", script, "sh", *arguments, "--timeout", str(HANG), env=running.env)


def export(running, command, path, wrapper=()):
    output_of(*wrapper, "bookings", *command, "--output", path, "--timeout", str(HANG), env=running.env)


def is_export(path):
    text = path.read_text()
    return text.startswith("\ufeff") and "earlier" not in text


@pytest.mark.parametrize("folder_mode", [0o700, 0o500], ids=["writable folder", "read-only folder"])
@pytest.mark.parametrize("name", ["saved.csv", "saved.xlsx"])
@pytest.mark.parametrize("command", EXPORTS, ids=" ".join)
def test_failed_export_keeps_the_earlier_file(running, tmp_path, command, name, folder_mode):
    (tmp_path / name).write_text("earlier")
    tmp_path.chmod(folder_mode)
    done = with_full_disk(running, *command, "--output", tmp_path / name)
    assert done.returncode == 73, done.stderr
    assert {path.name: path.read_text() for path in tmp_path.iterdir()} == {name: "earlier"}


@pytest.mark.parametrize("name", ["new.csv", "link.csv"])
def test_failed_export_creates_no_file(running, tmp_path, name):
    (tmp_path / "link.csv").symlink_to("new.csv")
    done = with_full_disk(running, *EXPORTS[1], "--output", tmp_path / name)
    assert done.returncode == 73, done.stderr
    assert [path.name for path in tmp_path.iterdir()] == ["link.csv"]


def test_failed_import_report_is_removed(running, tmp_path):
    (tmp_path / "list.csv").write_text("name,age,email,destination\nAna Gómez,34,ana@example.com,Cali\n")
    done = with_full_disk(running, "import", tmp_path / "list.csv", "--dry-run", "--report", tmp_path / "report.csv")
    assert done.returncode == 74, done.stderr
    assert not (tmp_path / "report.csv").exists()


def test_export_to_a_named_pipe(running, tmp_path):
    pipe = tmp_path / "pipe.csv"
    os.mkfifo(pipe)
    with subprocess.Popen(["timeout", str(HANG), "cat", pipe], stdout=subprocess.PIPE) as reader:
        export(running, EXPORTS[1], pipe)
        assert b"flight" in reader.stdout.readline().lower()
    assert pipe.is_fifo()


@pytest.mark.parametrize("earlier", ["earlier", "earlier" * 100_000], ids=["shorter", "longer"])
@pytest.mark.parametrize("command", EXPORTS, ids=" ".join)
def test_export_to_a_file_in_a_read_only_folder(running, tmp_path, command, earlier):
    (tmp_path / "saved.csv").write_text(earlier)
    tmp_path.chmod(0o500)
    export(running, command, tmp_path / "saved.csv", UNPRIVILEGED)
    assert is_export(tmp_path / "saved.csv")


def test_export_to_a_mounted_file(running, tmp_path):
    for name in "host.csv", "mounted.csv":
        (tmp_path / name).write_text("earlier")
    script = f'mount --bind "{tmp_path}/host.csv" "{tmp_path}/mounted.csv" && exec "$@"'
    with_mount = ["unshare", "--map-root-user", "--mount", "sh", "-c", script, "sh"]
    if run(*with_mount, "true").returncode != 0:
        pytest.skip("unsupported: an export to a mounted file: this system allows no mounts")
    export(running, EXPORTS[1], tmp_path / "mounted.csv", with_mount)
    assert is_export(tmp_path / "host.csv")
    assert {path.name for path in tmp_path.iterdir()} == {"host.csv", "mounted.csv"}


def test_export_keeps_links(running, tmp_path):
    (tmp_path / "symbolic.csv").symlink_to("new.csv")
    export(running, EXPORTS[1], tmp_path / "symbolic.csv")
    assert is_export(tmp_path / "new.csv")

    (tmp_path / "first.csv").write_text("earlier")
    (tmp_path / "second.csv").hardlink_to(tmp_path / "first.csv")
    export(running, EXPORTS[1], tmp_path / "second.csv")
    assert is_export(tmp_path / "first.csv")


def test_export_keeps_owner_and_mode(running, tmp_path):
    saved = tmp_path / "saved.csv"
    saved.write_text("earlier")
    saved.chmod(0o640)
    if os.geteuid() == 0:
        os.chown(saved, 1, 1)
    before = saved.stat()
    export(running, EXPORTS[1], saved)
    after = saved.stat()
    assert is_export(saved)
    assert (after.st_uid, after.st_gid, after.st_mode) == (before.st_uid, before.st_gid, before.st_mode)
