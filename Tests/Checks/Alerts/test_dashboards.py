"""The dashboards' queries against a real Prometheus with the manual's configuration, compared with `bookings report`."""

import json
import re

import pika
import pytest

from harness import ROOT, Servers, eventually, output_of, require

from .deployment import Deployment, unused_port
from .prometheus import Prometheus

PANELS = {(path.stem, panel["title"]): panel for path in (ROOT / "helm/caramelo/files/dashboards").glob("*.json")
          for panel in json.loads(path.read_text())["panels"]}
VARIABLES = {"$__rate_interval": "1m", "$namespace": "", "$broker": "", "$vhost": "/"}
# The panels that are empty while nothing of their kind has happened.
MAY_BE_EMPTY = {
    "Taken ahead", "Rejected bookings in 15 min", "Unread outcomes", "Size of unread outcomes", "Consumers of outcomes", "Refusals in 15 min",
    "Tried again a second", "Quarantined", "Quarantine processes that died", "Reconnections", "Answers dropped a second",
    "Tried again, by how often it has failed", "Spans dropped a second", "Refused publishes in 15 min",
}


def queries(dashboard, title):
    return [re.sub(r"\$\w+", lambda found: VARIABLES[found[0]], target["expr"]) for target in PANELS[dashboard, title]["targets"]]


def bookings(system, *arguments):
    return output_of(system.binaries / "bookings", *arguments, "--timeout", "300", env={"AMQP_URL": system.amqp_url("operator")})


def sell(system, order, destination):
    bookings(system, "request", "--id", order, "--name", "Ana Gómez", "--age", "34", "--with", "Luis Gómez, 9",
             "--email", "ana@example.com", "--destination", destination)


@pytest.fixture(scope="module")
def system(scratch, binaries):
    """All events precede the first scrape."""
    require("prometheus")
    with (Servers.started(scratch, "dashboards", CARAMELO_BROKER_METRICS_PORT=str(unused_port())) as servers,
          Deployment(servers, binaries) as system):
        system.install()
        system.wait_for_health("All is well.")
        for number, destination in enumerate(["Cali", "Cali", "Medellín", "Cartagena"]):
            sell(system, f"order-{number}", destination)
        bookings(system, "cancel", "--group", "order-0")
        with pika.BlockingConnection(pika.URLParameters(system.amqp_url("upstream") + "%2F")) as connection:
            connection.channel().basic_publish("bookings", "booking.request", b"{")
        system.wait_for_health("1 dead letter is open")
        yield system


@pytest.fixture(scope="module")
def prometheus(system):
    example = re.search(r"```yaml\n(.*?)```", (ROOT / "docs/operating/monitoring.md").read_text(), re.DOTALL)[1]
    example = re.sub(r"127.0.0.1:\d+(?='\], labels: \{service: ([\w-]+))", lambda found: system.replicas[found[1]].url.removeprefix("http://"), example)
    example = example.replace(":15692", f":{system.metrics_port}").replace("/usr/share/caramelo/", "")
    return Prometheus(system, "manual", scrapes_broker=True, configuration=example)


def test_totals_equal_the_report(system, prometheus):
    def are_equal():
        report = json.loads(bookings(system, "report", "--json"))
        sold = report["bookings_confirmed"] + report["bookings_cancelled"]
        expected = {
            ("business", "Outcomes in 24 h"): 8, ("business", "Confirmed in 24 h"): sold, ("business", "Candies in 24 h"): 12,
            ("business", "Takings in 24 h"): report["total_collected"] / 100, ("business", "Dead letters in 24 h"): 1,
            ("reliability", "Dead letters in 15 min"): 1,
        }
        assert (sold, report["bookings_cancelled"]) == (8, 2)
        assert {panel: prometheus.total(queries(*panel)[0]) for panel in expected} == expected
        return True

    eventually(are_equal, "the panels show the report's totals", interval=2)


@pytest.mark.parametrize("dashboard, title", sorted(PANELS))
def test_panel_has_data(prometheus, dashboard, title):
    eventually(lambda: any([prometheus.query(query) for query in queries(dashboard, title)]) or title in MAY_BE_EMPTY, "the panel has data")


def test_groups_count_as_requests(system, prometheus):
    sell(system, "later", "Cali")
    eventually(lambda: prometheus.total(queries("business", "Requests and cancellations a second")[0]) > 0, "the group is counted")


def test_every_number_has_its_own_thresholds():
    """Grafana's default would turn any number from 80 red."""
    for panel in PANELS.values():
        assert panel["type"] != "stat" or panel["fieldConfig"]["defaults"]["thresholds"]["steps"], panel["title"]
