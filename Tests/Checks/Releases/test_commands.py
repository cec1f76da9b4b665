#!/usr/bin/python3
"""Checks that the commands of scripts/commands.txt have the exit status and the JSON fields that each release had, and that
the released subcommands, flags and settings still exist. docs/internals/release-checks.md says what it needs.
"""

from answers import field_differences
from flags import flags_of
from installation import TOOLS, Installation, todays_programs
from releases import Verdict, lines_of, read_json_lines, recordings, require, versions
from script import compare, run_script

require("the commands of the releases", *TOOLS)
verdict = Verdict()
with Installation(todays_programs()) as installation:
    flags = set(flags_of(installation))
    installation.start()
    results = run_script("commands.txt", installation)
for version in versions():
    released = lines_of(recordings(version) / "flags.txt")
    verdict.judge(version, "flags", len(released), [f"{flag} | is gone" for flag in released if flag not in flags])
    recorded = read_json_lines(recordings(version) / "commands.jsonl")
    differences = compare(recorded, results, lambda entry, values: field_differences(entry["fields"], values))
    verdict.judge(version, "commands", len(recorded), list(differences))
verdict.exit()
