#!/usr/bin/python3
"""Checks that every statement of the services finds what it needs by an index, so that it stays quick when tables have grown.

Reads the plans that PostgreSQL has logged (auto_explain, as JSON) while the services worked. Their sessions have `enable_seqscan = off`,
so a table is read whole only where no index fits. Usage: check LOG, with DATABASE_URL.
"""

import collections
import json
import os
import re
import subprocess
import sys
from typing import Any, Iterator

# Those that stay small, or are read whole once an hour; see docs/operating/growth.md.
SMALL_TABLES = {"announcements", "checkpoints", "destinations", "drains", "forgotten", "group_askers", "leases",
                "epochs", "heartbeat", "inbox_number_seq", "installation", "lineage", "logins", "refused_keys", "schema_versions", "unannounced"}

Plan = dict[str, Any]


def logged_plans(path: str) -> Iterator[tuple[str, Plan]]:
    """The statements with their plans. An entry of the log goes on in lines that begin with a tab."""
    entry: list[str] = []
    with open(path, encoding="utf-8", errors="replace") as log:
        for line in [*log, ""]:
            if line.startswith("\t"):
                entry.append(line[1:])
                continue
            if entry and entry[0].startswith("{"):
                plan = json.loads("".join(entry), strict=False)
                yield plan["Query Text"], plan["Plan"]
            entry = [] if re.search(r"  plan:$", line) else ["no plan"]


def faults(node: Plan, partial: set[str], is_limited: bool = False, parent: str = "") -> Iterator[str]:
    """What a plan reads whole. A limited scan may follow an index without a condition, but not filter what it finds there."""
    kind, table = node["Node Type"], node.get("Relation Name", parent)
    is_limited = is_limited or kind == "Limit"
    if kind == "Seq Scan" and table not in SMALL_TABLES:
        yield f"reads all of {table}"
    is_scan = kind in ("Index Scan", "Index Only Scan", "Bitmap Index Scan")
    if is_scan and "Index Cond" not in node and node["Index Name"] not in partial and table not in SMALL_TABLES:
        if not is_limited or "Filter" in node:
            yield f"reads all of the index {node['Index Name']}"
    for child in node.get("Plans", []):
        # What is sorted, grouped or joined is read to its end first.
        yield from faults(child, partial, is_limited and kind in ("Limit", "LockRows", "Subquery Scan", "Result"), table)


def main() -> None:
    question = "SELECT indexrelid::regclass FROM pg_index WHERE indpred IS NOT NULL"
    partial = set(subprocess.run(["psql", "-XAtq", "-d", os.environ["DATABASE_URL"], "-c", question],
                                 check=True, capture_output=True, text=True).stdout.split())
    found: dict[str, set[str]] = collections.defaultdict(set)
    statements: set[str] = set()
    for text, plan in logged_plans(sys.argv[1]):
        statement = " ".join(text.split())
        if "pg_" in statement:  # PostgreSQL's own tables
            continue
        statements.add(statement)
        found[statement].update(faults(plan, partial))
    wrong = {statement: problems for statement, problems in found.items() if problems}
    for statement, problems in wrong.items():
        print(f"FAILED  {', '.join(sorted(problems))}: {statement[:1500]}")
    print(f"{len(statements)} statements, {len(wrong)} without an index")
    if wrong or not statements:
        sys.exit(1)


main()
