"""The alerts and `bookings health` against running services, with a real Prometheus."""

import time

import pytest

from harness import Servers, redis, require

from . import outages
from .deployment import Deployment, unused_port
from .prometheus import Prometheus

# The latency alerts are right to fire on a slow machine, and after an outage.
ALERTS = 'ALERTS{alertname!~"CarameloOutcomesSlow.*",%s}'
QUIET_SECONDS = 15


@pytest.fixture(scope="module")
def system(scratch, binaries):
    require("prometheus")
    with (Servers.started(scratch, "alerts", CARAMELO_BROKER_METRICS_PORT=str(unused_port())) as servers,
          Deployment(servers, binaries) as system):
        system.install()
        system.wait_for_health("All is well.")
        yield system


@pytest.fixture(scope="module", autouse=True)
def accelerated(system):
    """Starts before the first test, because some rules need a history."""
    return Prometheus(system, "without-broker", scrapes_broker=False, speed=20)


def assert_silence(prometheus):
    """Waits for a period without any alert. On a slow machine, a scrape that times out starts the period again."""
    time.sleep(QUIET_SECONDS)
    prometheus.wait_for_none(f"max_over_time({ALERTS % ''}[{QUIET_SECONDS}s])")
    assert prometheus.rule_errors() == []


def test_healthy_system_raises_no_alert(system, request):
    prometheus = Prometheus(system, "with-broker", scrapes_broker=True)
    request.addfinalizer(prometheus.process.terminate)
    prometheus.wait_for("count(caramelo_ready) == count(up{job='caramelo'})")
    prometheus.wait_for("rabbitmq_alarms_memory_used_watermark")
    prometheus.wait_for("rabbitmq_detailed_queue_consumers > 0")
    assert_silence(prometheus)
    with system.bookings(per_second=50):
        prometheus.wait_for("caramelo_booking_duration_seconds_count > 0")
        assert_silence(prometheus)


def test_warning_is_reported_until_it_is_corrected(system, accelerated):
    warning = ALERTS % 'alertname="CarameloReplicaWarning",alertstate="firing",part="Redis evictions"'
    redis(system.env["REDIS_URL"], "CONFIG", "SET", "maxmemory-policy", "allkeys-lru")
    accelerated.wait_for(warning)
    redis(system.env["REDIS_URL"], "CONFIG", "SET", "maxmemory-policy", "noeviction")
    accelerated.wait_for_none(warning)


@pytest.mark.parametrize("outage", [*outages.QUICK, *(pytest.param(outage, marks=pytest.mark.long) for outage in outages.LONG)])
def test_outage_is_reported_until_it_is_repaired(system, accelerated, outage):
    accelerated.wait_for(ALERTS % 'alertname="CarameloBrokerNotScraped"')
    steps = outage(system)
    labels, diagnosis = next(steps)
    try:
        with system.bookings(per_second=2):
            accelerated.wait_for(ALERTS % f'severity="critical",alertstate="firing",{labels}')
            system.wait_for_health(diagnosis)
    finally:
        next(steps, None)
    accelerated.wait_for_none(ALERTS % 'severity="critical"')
    system.wait_for_health("All is well.")
