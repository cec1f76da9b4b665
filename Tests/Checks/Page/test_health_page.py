"""An operator keeps the health page open while replicas are killed, frozen and added."""

import json
import signal

import pytest

from Live.users import connect

SERVICE = "stats"


def replicas(running, name):
    return [service for service in running.services if service.name == name and service.process.poll() is None]


def shows(browser, selector, text):
    browser.until(f"document.querySelector({json.dumps(selector)}).innerText.includes({json.dumps(text)})")


@pytest.fixture
def page(browser, token):
    browser.call("Network.setExtraHTTPHeaders", headers={"Authorization": f"Bearer {token}"})
    browser.open("/health?lang=en")
    shows(browser, ".findings", "All is well")
    yield browser
    browser.call("Network.setExtraHTTPHeaders", headers={})


def test_shows_a_killed_service_and_its_recovery(page, running):
    running.start("pricing").wait_until_ready()
    shows(page, ".incidents", "pricing gained a replica (1 → 2)")
    replicas(running, "pricing")[0].process.kill()
    shows(page, ".card.pricing", "replica lost")
    page.assert_readable("health-degraded", "pricing lost a replica (2 → 1)", "needs attention", "✕ lost")
    replicas(running, "pricing")[0].process.kill()
    shows(page, ".card.pricing", "stopped")
    page.assert_readable("health-stopped", "pricing is not consuming", "not recovered")
    assert page.run("document.querySelector('.replicas').innerText").count("✕ lost") == 2
    running.start("pricing")
    second = running.start("pricing")
    page.assert_readable("health-recovered", "All is well", "recovered after", "replaced")
    second.stop()


def test_shows_a_frozen_replica_in_spanish(page, running):
    page.open("/health?lang=es")
    frozen = running.start("notifier").wait_until_ready()
    shows(page, ".incidents", "notifier ganó una réplica")
    frozen.process.send_signal(signal.SIGSTOP)
    page.assert_readable("health-frozen", "notifier: una réplica dejó de responder", "sin respuesta")
    shows(page, ".incidents", "notifier perdió una réplica")
    with connect(running.env["AMQP_URL"]) as connection:
        consumers = connection.channel().queue_declare("notifier.health", passive=True).method.consumer_count
    assert consumers == 1, "the replica counts as lost before the broker has disconnected it"
    frozen.process.send_signal(signal.SIGCONT)
    shows(page, ".card.mails", "recuperado")
    frozen.stop()


def test_turns_stale_while_stats_does_not_respond(page, running):
    stats = next(service for service in replicas(running, "stats") if service.url == page.url)
    stats.process.send_signal(signal.SIGSTOP)
    try:
        shows(page, ".checked", "Out of date")
        assert "All is well" not in page.text()
    finally:
        stats.process.send_signal(signal.SIGCONT)
    shows(page, ".checked", "Checked at")


def test_turns_stale_while_the_broker_does_not_respond(page, servers):
    servers.control("pause", "rabbitmq")
    try:
        shows(page, ".checked", "no replies arrive")
    finally:
        servers.control("resume", "rabbitmq")
    shows(page, ".findings", "All is well")


def test_keeps_naming_a_frozen_database(page, servers):
    servers.control("pause", "postgres")
    try:
        # Long enough for health queries to pile up, if each query waited for the database.
        lasting = r"/PostgreSQL failed . not recovered for (1[2-9]|[2-9]\d) s/"
        page.until(f"{lasting}.test(document.querySelector('.incidents').textContent)")
        shows(page, ".findings", "can't use PostgreSQL")
    finally:
        servers.control("resume", "postgres")
    shows(page, ".findings", "All is well")
