#!/usr/bin/python3
"""Checks that the data which each release has stored opens whole: today's services answer scripts/questions.txt as that release
did, and then go on with scripts/afterwards.txt. docs/internals/release-checks.md says what it needs.
"""

import importlib.util
import sys

from answers import value_differences
from installation import TOOLS, Installation, todays_programs
from releases import Verdict, read_json_lines, recordings, require, versions
from script import compare, run_script
from stores import figures_control, load_postgres, load_redis

require("the data of the releases", *TOOLS)
if not importlib.util.find_spec("pika"):
    print("skipped: the data of the releases: python3-pika is not installed")
    sys.exit(0)
from letters import load_letters

verdict = Verdict()
for version in versions():
    folder = recordings(version)
    with Installation(todays_programs()) as installation:
        for load in load_postgres, load_redis, load_letters:
            load(installation, folder)
        before = figures_control(installation)
        installation.start()
        results = run_script("questions.txt", installation, version)
        recorded = read_json_lines(folder / "answers.jsonl")
        differences = list(compare(recorded, results, lambda entry, values: value_differences(entry["answer"], values)))
        # Counting again from PostgreSQL would hide that the keys in Redis were not understood. `zone` names their format.
        after = figures_control(installation)
        if after["zone"] == before.get("zone") and after["base"] != before["base"]:
            differences.append("the figures were counted from nothing, although their format is the same")
        verdict.judge(version, "data", len(recorded), differences)
        run_script("afterwards.txt", installation)
        print(f"ok      {version} | data | new bookings, cancellations and replays work", flush=True)
verdict.exit()
