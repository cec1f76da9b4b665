"""The fixtures that all checks share, and the summary of skipped tests that ./dev reads."""

import os
import signal
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from harness import ROOT, Installation, Servers, psql


@pytest.fixture(scope="session")
def binaries() -> Path:
    """The folder of the programs under test."""
    folder = Path(os.environ.get("CARAMELO_TEST_BINARIES") or ROOT / ".build/debug").resolve()
    assert folder.is_dir(), "run ./dev build, or set CARAMELO_TEST_BINARIES"
    return folder


@pytest.fixture(scope="session")
def scratch() -> Iterator[Path]:
    """The folder for servers and logs. The logs outlast the run only in CARAMELO_TEST_FOLDER."""
    if folder := os.environ.get("CARAMELO_TEST_FOLDER"):
        os.makedirs(folder, exist_ok=True)
        yield Path(folder).resolve()
    else:
        with tempfile.TemporaryDirectory(prefix="caramelo-checks-") as folder:
            os.chmod(folder, 0o755)
            yield Path(folder)


@pytest.fixture(scope="session")
def servers(scratch: Path) -> Iterator[Servers]:
    """Servers that tests share. A test that stops or reconfigures a server starts its own."""
    with Servers.started(scratch, "shared") as servers:
        yield servers


@pytest.fixture(scope="session")
def running(binaries: Path, servers: Servers) -> Iterator[Installation]:
    """All services, ready and with short retry delays. `servers.postgres_log` has the plan of each of their statements."""
    with Installation.isolated(servers, binaries, "contract") as installation:
        # Without autovacuum, because PostgreSQL scans a whole table once it knows that the table is small.
        psql(servers.env["DATABASE_URL"], """
            ALTER SYSTEM SET autovacuum = off;
            SELECT pg_reload_conf();
            ALTER DATABASE contract SET session_preload_libraries = auto_explain;
            ALTER DATABASE contract SET auto_explain.log_min_duration = 0;
            ALTER DATABASE contract SET auto_explain.log_format = json""")
        installation.start_all()
        yield installation


def pytest_configure() -> None:
    # Fixtures are then torn down after SIGTERM, as they are after Ctrl-C.
    signal.signal(signal.SIGTERM, signal.default_int_handler)


def pytest_sessionfinish(session: pytest.Session) -> None:
    """Treats a run whose modules were all skipped as skipped, not as empty."""
    reporter: Any = session.config.pluginmanager.get_plugin("terminalreporter")
    if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED and reporter.stats.get("skipped"):
        session.exitstatus = pytest.ExitCode.OK


def pytest_terminal_summary(terminalreporter: Any) -> None:
    """Prints `skipped: WHAT: WHY`, or `unsupported: WHAT: WHY` for a reason that starts with that word."""
    for report in terminalreporter.stats.get("skipped", []):
        for reason in report.longrepr[2].removeprefix("Skipped: ").splitlines():
            kind = "unsupported" if reason.startswith("unsupported: ") else "skipped"
            terminalreporter.write_line(f"{kind}: {report.nodeid}: {reason.removeprefix('unsupported: ')}")
