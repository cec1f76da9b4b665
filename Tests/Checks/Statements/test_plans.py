"""Checks that every statement of the services finds what it needs by an index, so that it stays quick when tables have grown.

Reads the plans that PostgreSQL has logged (auto_explain, as JSON) while the services worked. Their sessions have `enable_seqscan = off`,
so a table is read whole only where no index fits. Run it after the tests that cause the work: pytest Live Examples Statements.
"""

import json
import re
from pathlib import Path
from typing import Any, Iterator

from harness import ROOT, psql

# Those that stay small, or are read whole once an hour; see docs/operating/sizing.md.
SMALL_TABLES = {"announcements", "checkpoints", "consumers", "destinations", "drains", "forgotten", "group_askers", "leases",
                "epochs", "expired_keys", "heartbeat", "inbox_number_seq", "installation", "lineage", "logins", "refused_keys",
                "offer_askers", "open_erasures", "outdated_offers", "publisher_terms", "schema_versions", "tariffs"}
# This filter discards only the rows of destinations for tests, whose number does not grow with the airline's business.
OMITS_TESTS = re.compile(r"\(NOT starts_with\((\w+\.)?destination, \$\d+\)\)")
# A migration runs once, and may have to visit every row.
MIGRATIONS = {path.read_text(encoding="utf-8").strip() for path in (ROOT / "Services/BookingIntake/Database/Migrations").glob("*.sql")}
# Idle services run far fewer different statements, and the tests in Live cause more.
MIN_STATEMENTS = 100

Plan = dict[str, Any]


def logged_plans(path: Path) -> Iterator[tuple[str, Plan]]:
    """The statements with their plans. An entry of the log goes on in lines that begin with a tab.

    The last entry is left out, because PostgreSQL may still be writing it.
    """
    entry: list[str] = []
    with open(path, encoding="utf-8", errors="replace") as log:
        for line in log:
            if line.startswith("\t"):
                entry.append(line[1:])
                continue
            if entry and entry[0].startswith("{"):
                plan = json.loads("".join(entry), strict=False)
                yield plan["Query Text"], plan["Plan"]
            entry = [] if line.endswith("  plan:\n") else ["no plan"]


def faults(node: Plan, partial: set[str], is_limited: bool = False, parent: str = "") -> Iterator[str]:
    """What a plan reads whole. A limited scan may follow an index without a condition, but not filter what it finds there."""
    kind, table = node["Node Type"], node.get("Relation Name", parent)
    is_limited = is_limited or kind == "Limit"
    if kind == "Seq Scan" and table not in SMALL_TABLES:
        yield f"reads all of {table}"
    is_scan = kind in ("Index Scan", "Index Only Scan", "Bitmap Index Scan")
    if is_scan and "Index Cond" not in node and node["Index Name"] not in partial and table not in SMALL_TABLES:
        if not is_limited or ("Filter" in node and not OMITS_TESTS.fullmatch(node["Filter"])):
            yield f"reads all of the index {node['Index Name']}"
    for child in node.get("Plans", []):
        # What is sorted, grouped or joined is read to its end first.
        yield from faults(child, partial, is_limited and kind in ("Limit", "LockRows", "Subquery Scan", "Result"), table)


def test_every_statement_uses_an_index(running):
    partial = set(psql(running.env["DATABASE_URL"], "SELECT indexrelid::regclass FROM pg_index WHERE indpred IS NOT NULL").split())
    found: dict[str, set[str]] = {}
    for text, plan in logged_plans(running.servers.postgres_log):
        if "pg_" not in text and text.strip() not in MIGRATIONS:  # pg_: PostgreSQL's own tables
            found.setdefault(" ".join(text.split()), set()).update(faults(plan, partial))
    wrong = [f"{', '.join(sorted(problems))}: {statement[:1500]}" for statement, problems in found.items() if problems]
    assert not wrong, "\n".join(wrong)
    count = len(found)
    assert count >= MIN_STATEMENTS, "the services have hardly worked; run Tests/Checks/Live first, in the same run"
