#!/usr/bin/python3
"""Checks the alerts and `bookings health` against running services, with a real Prometheus.

Starts its own servers. CARAMELO_TEST_BINARIES names the folder of the programs; logs are kept in CARAMELO_TEST_FOLDER.
"""

import argparse
import contextlib
import pathlib
import shutil
import signal
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path += [str(pathlib.Path(__file__).resolve().parents[3] / path) for path in ("Tests/Checks/Releases", ".dev/generate")]

import outages  # noqa: E402
from deployment import Deployment  # noqa: E402
from installation import setting  # noqa: E402
from prometheus import Prometheus  # noqa: E402
from releases import wait_until  # noqa: E402

# The latency alerts are right to fire on a slow machine, and after an outage.
ALERTS = 'ALERTS{alertname!~"CarameloOutcomesSlow.*",%s}'
QUIET_SECONDS = 15


def expect_silence(prometheus, situation):
    """Waits for a period without any alert. On a slow machine, a scrape that times out starts the period again."""
    time.sleep(QUIET_SECONDS)
    recent = f"max_over_time({ALERTS % ''}[{QUIET_SECONDS}s])"
    if alerts := prometheus.query(recent):
        print(f"        waiting for the end of {alerts}", flush=True)
    wait_until(f"no alert is pending {situation}", lambda: not prometheus.query(recent))
    if errors := prometheus.rule_errors():
        raise SystemExit(f"FAILED  rules can't be evaluated: {errors}")
    print(f"ok      no alert is pending {situation}", flush=True)


def check_healthy(system):
    prometheus = Prometheus(system, "with-broker", scrapes_broker=True)
    for series in ("count(caramelo_ready) == count(up{job='caramelo'})", "rabbitmq_alarms_memory_used_watermark",
                   "rabbitmq_detailed_queue_consumers > 0"):
        wait_until(f"Prometheus has {series}", lambda: prometheus.query(series))
    expect_silence(prometheus, "while idle")
    with system.bookings(per_second=50):
        wait_until("bookings are confirmed", lambda: prometheus.query("caramelo_booking_duration_seconds_count > 0"))
        expect_silence(prometheus, "under load")
    prometheus.process.terminate()


def check_outage(system, prometheus, outage):
    name = outage.__name__
    with contextlib.contextmanager(outage)(system) as (labels, diagnosis), system.bookings(per_second=2):
        firing = ALERTS % f'severity="critical",alertstate="firing",{labels}'
        wait_until(f"{name}: {firing}", lambda: prometheus.query(firing))
        wait_until(f"{name}: health says {diagnosis!r}", lambda: diagnosis in system.health())
    wait_until(f"{name}: the alerts end", lambda: not prometheus.query(ALERTS % 'severity="critical"'))
    wait_until(f"{name}: all is well again", lambda: "All is well." in system.health())
    print(f"ok      {name}: a critical alert, a diagnosis, and recovery", flush=True)


def main():
    by_name = {outage.__name__: outage for outage in outages.ALL}
    parser = argparse.ArgumentParser(prog="check", description=__doc__)
    parser.add_argument("--all", action="store_true", help="cause all outages instead of the first four")
    parser.add_argument("--only", nargs="+", choices=by_name, help="cause these outages, and skip the healthy system")
    arguments = parser.parse_args()
    if not shutil.which("prometheus"):
        print("skipped: the alerts of a running system: prometheus is missing")
        return
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    folder = pathlib.Path(tempfile.mkdtemp(prefix="alerts-", dir=setting("CARAMELO_TEST_FOLDER"))).resolve()
    # PostgreSQL runs as another user if the check runs as root.
    folder.chmod(0o755)
    with Deployment(folder) as system:
        system.install()
        wait_until("all is well", lambda: "All is well." in system.health())
        prometheus = Prometheus(system, "without-broker", scrapes_broker=False, speed=20)
        if arguments.only:
            chosen = [by_name[name] for name in arguments.only]
        else:
            chosen = outages.ALL if arguments.all else outages.QUICK
            check_healthy(system)
        wait_until("the missing broker metrics are noticed", lambda: prometheus.query(ALERTS % 'alertname="CarameloBrokerNotScraped"'))
        for outage in chosen:
            check_outage(system, prometheus, outage)


if __name__ == "__main__":
    main()
