"""Runs the lists of commands in the folder `scripts`. A line is `[RELEASE] VERB COMMAND`; see README.md."""

import json
import shutil
import subprocess
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from harness import Installation, eventually, run

from .releases import HERE, LATEST, VERSIONS, lines_of

SCRIPTS = HERE / "scripts"
# The scripts whose exit statuses and JSON fields are recorded.
COMMAND_SCRIPTS = ["commands", "chaos"]
TOOLS = ["amqp-publish", "jq"]
Result = subprocess.CompletedProcess[str]


def run_script(script: str, installation: Installation, version: str = LATEST) -> dict[str, Result]:
    """Runs the lines that apply to a release. Returns the result of each `check`, by its command."""
    def shell(command: str) -> Result:
        return run("bash", "-o", "pipefail", "-c", f'source "$0"; {command}', SCRIPTS / "functions.bash",
                   cwd=installation.folder, env=installation.env)

    shutil.copytree(SCRIPTS / "files", installation.folder, dirs_exist_ok=True)
    results = {}
    for line in lines_of(SCRIPTS / f"{script}.txt"):
        since, verb, command = line.split(None, 2) if line[0].isdigit() else (version, *line.split(None, 1))
        if VERSIONS.index(since) > VERSIONS.index(version):
            continue
        if verb == "check" and command not in results:
            results[command] = shell(command)
        elif verb == "do":
            result = shell(command)
            assert result.returncode == 0, result
        elif verb == "until":
            eventually(lambda: shell(command).returncode == 0, command)
        elif verb == "stop":
            for service in installation.services:
                if service.name in command.split():
                    service.stop()
        else:
            raise ValueError(f"{script}.txt: an unknown verb, or the same check twice: {line}")
    return results


def json_in(result: Result) -> list[Any]:
    """The values that a command printed, one a line; none if it printed anything else."""
    try:
        return [json.loads(line) for line in result.stdout.split("\n") if line]
    except ValueError:
        return []


def compare(recorded: list[Any], results: dict[str, Result], key: str, differences: Callable[[Any, Any], Iterable[str]]) -> Iterator[str]:
    """Yields how today's results differ from the recorded ones: in their status, or in what is recorded under the key."""
    for entry in recorded:
        command = entry["command"]
        result = results.get(command)
        if not result:
            yield f"{command} | is recorded, but no longer in the script"
        elif result.returncode != entry["status"]:
            yield f"{command} | status {result.returncode} instead of {entry['status']}"
        else:
            yield from (f"{command} | {difference}" for difference in differences(entry[key], json_in(result)))
