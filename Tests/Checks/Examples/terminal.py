"""A reader's terminal, for the test that follows the guide."""

import contextlib
import os
import re
import signal
import subprocess

import pytest

from harness import eventually, output_of, run

SAVE_STATE = '{ export -p; declare -f; echo "cd ${PWD@Q}"; } >"$0"'


class Terminal:
    """Runs commands in Bash. The current folder, exported variables and functions last from one call to the next."""

    def __init__(self, state, folder, env):
        self.state, self.options = state, {"cwd": folder, "env": env, "stderr": subprocess.STDOUT}
        state.touch()

    def paste(self, commands):
        """Returns the output of the commands, which must all succeed."""
        return output_of(*self._bash(f"{commands}\n{SAVE_STATE}"), **self.options)

    def attempt(self, command):
        """Runs a command that may fail."""
        return run(*self._bash(command), **self.options)

    @contextlib.contextmanager
    def listening(self, command, *patterns):
        """Starts a command that never ends, and waits until it has printed a line for each pattern."""
        def has_printed():
            status, printed = process.poll(), log.read_text(errors="replace")
            if status is not None:
                pytest.fail(f"{command} has exited with status {status}:\n{printed}")
            assert all(re.search(pattern, printed, re.MULTILINE) for pattern in patterns), printed
            return True

        log = self.state.with_suffix(".log")
        options = self.options | {"stdin": subprocess.DEVNULL, "start_new_session": True}
        with log.open("wb") as output, subprocess.Popen(self._bash(command), stdout=output, **options) as process:
            try:
                eventually(has_printed, f"{command} prints {patterns}")
                yield
            finally:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)

    def _bash(self, commands):
        return "bash", "-ec", f'source "$0"\n{commands}', self.state
