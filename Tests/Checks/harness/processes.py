"""Runs programs, and waits for conditions."""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, TypeVar

import pytest

ROOT = Path(__file__).resolve().parents[3]
# The only time limit, in seconds. Its purpose is to end a test that hangs.
HANG = 900

T = TypeVar("T")


def eventually(condition: Callable[[], T | None], what: str = "the condition holds", interval: float = 0.1) -> T:
    """Returns the first true result of the condition. A failed `assert` in it counts as false, and explains a timeout.

    The pause is longer after a slow check, because many checks start programs, which compete with the services.
    """
    deadline = time.monotonic() + HANG
    while True:
        cause, start = None, time.monotonic()
        try:
            if result := condition():
                return result
        except AssertionError as error:
            cause = error
        if time.monotonic() > deadline:
            raise AssertionError(f"waited {HANG} s until {what}") from cause
        time.sleep(max(interval, min(3 * (time.monotonic() - start), 1)))


def require(*programs: str) -> None:
    """Skips the test unless all the programs are installed."""
    for program in programs:
        if not shutil.which(program):
            pytest.skip(f"{program} is not installed")


def run(*command: str | Path, input: str | None = None, timeout: float | None = HANG, **options: Any) -> subprocess.CompletedProcess[str]:
    """Runs a program and captures its output. A timeout or an interrupt also ends its children. The options are Popen's."""
    streams = {"stdin": subprocess.DEVNULL if input is None else subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    options = streams | options
    with subprocess.Popen(command, start_new_session=True, encoding="utf-8", errors="replace", **options) as process:
        try:
            output, errors = process.communicate(input, timeout)
        except BaseException:
            for number in signal.SIGTERM, signal.SIGKILL:
                with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
                    os.killpg(process.pid, number)
                    process.wait(10)
            raise
    return subprocess.CompletedProcess(command, process.returncode, output, errors)


def output_of(*command: str | Path, **options: Any) -> str:
    """Runs a program that must succeed, and returns its standard output."""
    done = run(*command, **options)
    assert done.returncode == 0, f"{' '.join(map(str, command))}: status {done.returncode}\n{done.stdout}{done.stderr or ''}"
    return done.stdout


def run_check(*command: str | Path, env: Mapping[str, str] | None = None) -> None:
    """Runs a Bash check, which limits its own steps, with `env` added to the environment. Reports its skips as the test's."""
    output = output_of(*command, env={**os.environ, **(env or {})}, cwd=ROOT, stderr=subprocess.STDOUT, timeout=None)
    print(output)
    if skips := re.findall(r"^(?:skipped|unsupported): .*", output, re.MULTILINE):
        pytest.skip("\n".join(line.removeprefix("skipped: ") for line in dict.fromkeys(skips)))
