#!/usr/bin/python3
"""Writes docs/internals/schema.md from a temporary PostgreSQL server that has applied the migrations."""

import contextlib
import json
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any

import output

SERVICE = output.ROOT / "Services/BookingIntake"
DATABASE = SERVICE / "Database"
SERVERS = output.ROOT / "Shared/Tools/Servers/servers"
INTRODUCTION = """<!-- Generated from the migrations by ./dev generate. Edit the sources, not this file. -->

# Database schema

The PostgreSQL schema of [booking-intake](booking-intake.md) at version {version}. The comments in
[the migrations](../../{folder}/Migrations) explain the columns. A `?` after a type means that
the column can be null. The schema is internal, and [can change](../reference/stability.md) in any release.
"""


@contextlib.contextmanager
def temporary_database() -> Iterator[str]:
    """Starts a private server, and yields the URL of its empty database."""
    with tempfile.TemporaryDirectory(prefix="caramelo-schema.") as folder:
        try:
            subprocess.run([SERVERS, "start", folder, "postgres"], check=True, stdout=subprocess.DEVNULL)
            lines = pathlib.Path(folder, "env").read_text(encoding="utf-8").splitlines()
            yield dict(line.split("=", 1) for line in lines)["DATABASE_URL"]
        finally:
            subprocess.run([SERVERS, "stop", folder, "--remove"], check=True, stdout=subprocess.DEVNULL)


def run_sql(url: str, script: str) -> str:
    command = ["psql", "-XqtA", "--set=ON_ERROR_STOP=1", "--single-transaction", "--file=-", url]
    return subprocess.run(command, input=script, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout


def statements_in_swift() -> tuple[str, list[str]]:
    """The statements that are in no migration file: that of the table of versions, and those of BackgroundIndex."""
    source = "\n".join(path.read_text(encoding="utf-8") for path in sorted(SERVICE.rglob("*.swift")))
    table = re.search(r'CREATE TABLE schema_versions [^"]+', source)
    indexes = re.findall(
        r'= BackgroundIndex\(\s*title: ".*?",\s+name: "(\w+)",(?:\s+table: "(\w+)",)?\s+columns: "(.+)"\s*\)', source)
    if not table or not indexes or len(indexes) != source.count("= BackgroundIndex("):
        sys.exit(f"Error: {__file__} can't read schema_versions or a BackgroundIndex in {SERVICE}")
    return table[0], [f"CREATE INDEX {name} ON {indexed or 'bookings'} {expand_fragments(columns, source)}"
                      for name, indexed, columns in indexes]


def expand_fragments(sql: str, source: str) -> str:
    """Replaces each interpolated constant or function of one column by its definition in the Swift source."""
    for name, definition in re.findall(r'static let (\w+): PostgresStatement = "(.+)"$', source, re.MULTILINE):
        sql = sql.replace(rf"\(.{name})", definition)
    for call, name, column in re.findall(r'(\\\(\.(\w+)\((?:\w+: )?"([^"]+)"\)\))', sql):
        body = re.search(rf'static func {name}\(.*?{{\s+#?"(.+)"', source)
        if not body:
            sys.exit(f"Error: {__file__} can't read the function {name} in {SERVICE}")
        sql = sql.replace(call, re.sub(r"\\#?\(\w+\)", column, body[1]))
    return sql


def section(table: dict[str, Any]) -> str:
    lines = [f"## {table['name']}", "", "```text"]
    width = max(len(name) for name, _ in table["columns"])
    lines += [f"{name:{width}}  {definition}" for name, definition in table["columns"]]
    indexes = [re.sub(r"^CREATE | ON \S+| USING btree", "", index) for index in table["indexes"]]
    if table["constraints"] or indexes:
        lines += ["", *table["constraints"], *indexes]
    return re.sub(r"timestamp(\(\d\))? with time zone", r"timestamptz\1", "\n".join([*lines, "```", ""]))


def generate() -> output.Files:
    migrations = {int(path.name[1:].split("_")[0]): path.read_text(encoding="utf-8")
                  for path in (DATABASE / "Migrations").glob("v*.sql")}
    versions, indexes = statements_in_swift()
    with temporary_database() as url:
        run_sql(url, "\n;\n".join([versions, *(script for _, script in sorted(migrations.items())), *indexes]))
        schema = json.loads(run_sql(url, pathlib.Path(__file__).with_suffix(".sql").read_text(encoding="utf-8")))
    parts = [INTRODUCTION.format(version=max(migrations), folder=DATABASE.relative_to(output.ROOT))]
    parts += map(section, schema["tables"])
    for kind in ("sequences", "functions", "triggers"):
        if schema[kind]:
            parts.append(f"## {kind.title()}\n\n" + "".join(f"- `{name}`\n" for name in schema[kind]))
    return {output.ROOT / "docs/internals/schema.md": "\n".join(parts)}


if __name__ == "__main__":
    sys.exit(output.main(__doc__, generate))
