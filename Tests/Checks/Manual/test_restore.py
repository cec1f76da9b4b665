"""Pastes the dump and both restores of docs/operating/backups.md into a shell, with a real PostgreSQL."""

import os
import shlex
import socket
import subprocess

import pytest

from harness import ROOT, Servers, eventually, psql, require, run
from harness.servers import SCRIPT

from .shell import SHELLS, blocks, paste

pytestmark = pytest.mark.long

PAGE = "docs/operating/backups.md"
(DUMP,) = blocks(PAGE, "Dump")
RESTORES = dict(zip(("second database", "single database"), blocks(PAGE, "Restore"), strict=True))
ADMINISTRATORS_OBJECTS = """
    CREATE EXTENSION pg_stat_statements;
    CREATE PUBLICATION everything FOR ALL TABLES;
    ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO reader;
    ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT SELECT ON TABLES TO reader;
    GRANT SELECT ON bookings TO reader;"""
STATE = """
    SELECT count(*), count(*) FILTER (WHERE passenger_name = 'Later'), to_regclass('later'),
        has_table_privilege('reader', 'bookings', 'SELECT'), (SELECT count(*) FROM pg_extension),
        (SELECT count(*) FROM pg_publication), (SELECT count(*) FROM pg_default_acl),
        (SELECT string_agg(DISTINCT tableowner, ' ') FROM pg_tables WHERE schemaname = 'public')
    FROM bookings"""
each_restore = pytest.mark.parametrize("restore", RESTORES.values(), ids=RESTORES)


class Operator:
    """The operator of an own server, who has a dump that is older than the database."""

    def __init__(self, servers, folder):
        self.folder, self.port = folder, servers.env["DATABASE_URL"].rpartition(":")[2].partition("/")[0]
        self.url = f"postgres://caramelo@127.0.0.1:{self.port}/bookings"
        self.variables = {
            **{name: value for name, value in os.environ.items() if name.startswith("CARAMELO_") or name == "PATH"},
            "PGHOST": "127.0.0.1", "PGPORT": self.port, "PGUSER": "postgres", "DATABASE_URL": self.url, "owner": "caramelo"}
        tool = shlex.join([str(SCRIPT), "postgres", str(servers.folder)])
        self.definitions = blocks(PAGE, "Choose your installation")[-1] + f"""
            pg() {{ "$@"; }}
            pg_dump() {{ {tool} pg_dump "$@"; }}
            pg_restore() {{ {tool} pg_restore "$@"; }}
            stop_intake() {{ echo stop >>steps; }}
            start_intake() {{ echo start >>steps; }}\n"""
        self.administer("postgres", "DROP DATABASE IF EXISTS bookings; CREATE DATABASE bookings OWNER caramelo")
        psql(self.url, (ROOT / "Tests/Checks/Releases/1.2/postgres.sql").read_text(encoding="utf-8"))
        self.administer("bookings", ADMINISTRATORS_OBJECTS)
        self.paste(DUMP)
        self.dumped = self.state()
        psql(self.url, "UPDATE bookings SET passenger_name = 'Later'; CREATE TABLE later (id serial PRIMARY KEY)")
        self.current = self.state()

    def administer(self, database, script):
        return psql(f"postgres://postgres@127.0.0.1:{self.port}/{database}", script)

    def state(self):
        return psql(self.url, STATE)

    def paste(self, commands, shell="bash"):
        """Returns how booking-intake was stopped and started."""
        (self.folder / "steps").write_text("")
        self.errors = paste(shell, self.definitions + commands, self.folder, self.variables).stderr
        print(self.errors)
        return (self.folder / "steps").read_text().split()


@pytest.fixture(scope="module")
def postgres(scratch):
    with Servers.started(scratch, "restore", only="postgres") as servers:
        psql(servers.env["DATABASE_URL"], "CREATE USER caramelo; CREATE USER reader")
        yield servers


@pytest.fixture
def operator(postgres, tmp_path):
    operator = Operator(postgres, tmp_path)
    yield operator
    operator.administer("postgres", r"SELECT 'DROP DATABASE ' || datname FROM pg_database WHERE datname ~ '^bookings_' \gexec")


@each_restore
@pytest.mark.parametrize("shell", SHELLS)
def test_database_with_the_administrators_objects_is_restored(operator, restore, shell):
    assert operator.paste(restore, shell) == ["stop", "start"]
    assert operator.state() == operator.dumped != operator.current


def test_only_the_owner_reads_the_dumps(operator):
    """The restore's last step fails, so that its intermediate files stay."""
    for name in "bookings.dump.new", "dump.sql":
        (operator.folder / name).touch()
        (operator.folder / name).chmod(0o644)
    operator.paste("umask 022; rm() { false; }\n" + DUMP + RESTORES["single database"])
    files = [*operator.folder.glob("*.dump"), *operator.folder.glob("*.sql")]
    assert [file.stat().st_mode & 0o777 for file in files] == [0o600] * 4


def test_missing_database_is_restored(operator):
    operator.administer("postgres", "DROP DATABASE bookings")
    assert operator.paste(RESTORES["second database"]) == ["stop", "start"]
    assert operator.state() == operator.dumped


def test_administrator_who_is_no_superuser_restores(operator):
    """As at Azure, a group of the provider owns the schema `public` of every database."""
    operator.administer("postgres", "CREATE ROLE provider; CREATE USER administrator CREATEDB IN ROLE provider, caramelo")
    operator.administer("bookings", """
        ALTER SCHEMA public OWNER TO provider; GRANT CREATE ON SCHEMA public TO caramelo;
        DROP EXTENSION pg_stat_statements; DROP PUBLICATION everything; DROP OWNED BY reader""")
    operator.administer("template1", "ALTER SCHEMA public OWNER TO provider; REVOKE CREATE ON SCHEMA public FROM PUBLIC")
    operator.variables["PGUSER"] = "administrator"
    try:
        operator.paste(DUMP)
        dumped = operator.state()
        psql(operator.url, "DROP TABLE later")
        assert operator.paste(RESTORES["second database"]) == ["stop", "start"]
        assert operator.state() == dumped
        psql(operator.url, "CREATE TABLE next_migration ()")
    finally:
        operator.administer("postgres", "DROP DATABASE IF EXISTS bookings_restoring")
        operator.administer("template1", "DROP SCHEMA public; CREATE SCHEMA public; GRANT ALL ON SCHEMA public TO PUBLIC")


@each_restore
def test_bad_dumps_change_nothing(operator, restore):
    path = operator.folder / "bookings.dump"
    good = path.read_bytes()
    operator.paste("pg_dump -Fc postgres > bookings.dump\n")
    # The cut is at the zlib header of the last table.
    for bad in path.read_bytes(), b"", good[:good.rindex(b"x\x9c")], None:
        path.unlink() if bad is None else path.write_bytes(bad)
        assert operator.paste(restore) == []
        assert operator.state() == operator.current


def test_tables_that_booking_intake_cannot_read_are_refused(operator):
    operator.variables["owner"] = "stranger"
    operator.administer("postgres", "CREATE USER stranger")
    assert operator.paste(RESTORES["second database"]) == []
    assert operator.state() == operator.current


def test_client_of_another_version_is_named(operator):
    dump = (operator.folder / "bookings.dump").read_bytes()
    for program in "pg_dump", "pg_restore":
        operator.definitions += f"{program}() {{ echo '{program} (PostgreSQL) 99.1'; }}\n"
    major = int(psql(operator.url, "SHOW server_version_num")) // 10000
    for commands in DUMP, *RESTORES.values():
        assert operator.paste(commands) == []
        assert f"of PostgreSQL {major}." in operator.errors
    assert (operator.folder / "bookings.dump").read_bytes() == dump
    assert operator.state() == operator.current


def test_pooler_is_refused_before_its_sessions_are_changed(operator, tmp_path):
    require("/usr/sbin/pgbouncer")
    with socket.create_server(("127.0.0.1", 0)) as placeholder:
        port = placeholder.getsockname()[1]
    settings = f"""[databases]
* = host=127.0.0.1 port={operator.port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = trust
auth_file = users.txt
pool_mode = transaction
default_pool_size = 1
"""
    (tmp_path / "pgbouncer.ini").write_text(settings)
    (tmp_path / "users.txt").write_text('"postgres" ""\n"caramelo" ""\n')
    tmp_path.chmod(0o755)
    url = f"postgres://caramelo@127.0.0.1:{port}/bookings"
    operator.variables |= {"PGPORT": str(port), "DATABASE_URL": url}
    dump = (tmp_path / "bookings.dump").read_bytes()
    # PgBouncer refuses to run as root.
    with subprocess.Popen(["/usr/sbin/pgbouncer", *["-u", "nobody"] * (os.geteuid() == 0), "pgbouncer.ini"], cwd=tmp_path) as pooler:
        try:
            eventually(lambda: run("pg_isready", "-d", url).returncode == 0, "PgBouncer listens")
            for commands in DUMP, *RESTORES.values():
                assert operator.paste(commands) == []
                assert "This is a pooler." in operator.errors
            for user in "postgres", "caramelo":
                assert psql(url.replace("caramelo", user), STATE) == operator.current
        finally:
            pooler.terminate()
    assert (tmp_path / "bookings.dump").read_bytes() == dump
