"""Checks helm/caramelo/files/check-volume.sh, which keeps a server from using the volume of an incompatible version.

Small programs replace the servers and print their version lines. The files are like those of real servers.
"""

import os

import pytest

import chart
from harness import run

SCRIPT = chart.CHART / "files" / "check-volume.sh"
PROGRAMS = {
    "postgres": "postgres (PostgreSQL) {}.4 (Debian {}.4-1)",
    "rabbitmqctl": "{}.6",
    "redis-server": "Redis server v={}.0.15 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=1",
}
BASE = "appendonlydir/appendonly.aof.1.base.rdb"
FLAGS = "mnesia/rabbit@rabbitmq-feature_flags"
OLD = b"[implicit_default_bindings,quorum_queue,\n stream_queue]."
LAST_3 = b"[message_containers,quorum_queue]."
NEW = b"[message_containers,quorum_queue,\n 'rabbitmq_4.0.0']."


def redis_log(field: bytes, version: bytes) -> bytes:
    return b"REDIS0010\xfa\x09" + field + bytes([len(version)]) + version + b"\xfa\x0aredis-bits\xc0\x40\xfa\x05ctime\xc2\x01\x80\x41\x6a"


# The server, its version, the files in the volume, and the image that the error message suggests if the server must not start.
CASES: list[tuple[str, str, dict[str, bytes], str | None]] = [
    ("postgresql", "18", {}, None),
    ("postgresql", "18", {"PG_VERSION": b"18\n"}, None),
    ("postgresql", "15", {"PG_VERSION": b"15\n"}, None),
    ("postgresql", "18", {"PG_VERSION": b"15\n"}, "postgres:15"),
    ("rabbitmq", "4.3", {}, None),
    ("rabbitmq", "4.3", {FLAGS: NEW}, None),
    ("rabbitmq", "4.2", {FLAGS: LAST_3}, None),
    ("rabbitmq", "3.13", {FLAGS: OLD}, None),
    ("rabbitmq", "4.3", {FLAGS: OLD}, "rabbitmq:3.10-management"),
    ("rabbitmq", "3.10", {FLAGS: NEW}, "rabbitmq:4.3-management"),
    ("redis", "8", {}, None),
    ("redis", "8", {BASE: redis_log(b"redis-ver", b"8.0.6")}, None),
    ("redis", "8", {BASE: redis_log(b"redis-ver", b"7.0.15")}, "redis:7"),
    ("redis", "7", {BASE: redis_log(b"redis-ver", b"8.10.1")}, "redis:8"),
    ("redis", "8", {BASE: redis_log(b"valkey-ver", b"8.1.3")}, None),
]


@pytest.mark.parametrize("server, version, files, image", CASES)
def test_server_starts_only_on_a_compatible_volume(tmp_path, server, version, files, image):
    volume, programs = tmp_path / "volume", tmp_path / "programs"
    for path, content in files.items():
        (volume / path).parent.mkdir(parents=True, exist_ok=True)
        (volume / path).write_bytes(content)
    programs.mkdir()
    for name, line in PROGRAMS.items():
        (programs / name).write_text(f"#!/bin/sh\necho '{line.replace('{}', version)}'\n", encoding="utf-8")
        (programs / name).chmod(0o755)
    done = run("sh", SCRIPT, server, volume, "THE_IMAGE", "echo", "started", env={"PATH": f"{programs}:{os.environ['PATH']}"})
    if image is None:
        assert (done.returncode, done.stdout, done.stderr) == (0, "started\n", "")
    else:
        assert (done.returncode, done.stdout) == (1, "")
        assert f"set THE_IMAGE to the image that it had, such as {image}" in done.stderr
        assert {path: (volume / path).read_bytes() for path in files} == files
