"""The subcommands, flags and settings that the programs name in their --help."""

import re
from collections.abc import Iterator

from harness import SERVICES, Installation, output_of


def flags_of(installation: Installation) -> set[str]:
    """Lines such as `bookings flight show --json` and `stats $REDIS_URL`."""
    return {line for name in [*SERVICES, "bookings", "caramelo-chaos"] for line in flags_of_command(installation, [name])}


def flags_of_command(installation: Installation, words: list[str]) -> Iterator[str]:
    # A service that overlooks --help starts, so it gets the installation's servers and not its defaults.
    text = output_of(installation.binaries / words[0], *words[1:], "--help", env=installation.env | {"COLUMNS": "1000"})
    text, _, subcommands = text.partition("\nSUBCOMMANDS:\n")
    overview, _, options = text.partition("\nUSAGE: ")
    command = " ".join(words)
    yield command
    for setting in re.findall(r"^  ([A-Z][A-Z_]{3,}) ", overview, re.MULTILINE):
        yield f"{command} ${setting}"
    for fault in re.findall(r"^  ([a-z-]+): ", overview.partition("\nFaults:\n")[2], re.MULTILINE):
        yield f"{command} --faults {fault}"
    for spellings in re.findall(r"^  (-[\w-]+(?:(?:, |/)-[\w-]+)*)", options, re.MULTILINE):
        yield from (f"{command} {flag}" for flag in re.split(", |/", spellings))
    for name in re.findall(r"^  ([a-z][\w-]*)", subcommands, re.MULTILINE):
        yield from flags_of_command(installation, words + [name])
