"""`dead-letter doctor`, run as the user monitor."""

import json
import threading

import pytest

from harness import eventually

from .broker import SETUP, SHIPPED, VHOST


def doctor(broker, *arguments):
    return broker.run("dead-letter", "doctor", *arguments, AMQP_TOPOLOGY="check")


@pytest.fixture
def traffic(broker):
    """Consumes the services' queues, and sends up to 500 messages per second through a retry queue."""
    connection, stop, deliveries = broker.connect("guest", "guest"), threading.Event(), []
    channel = connection.channel()
    for queue in SHIPPED["queues"]:
        if queue["arguments"]["x-queue-type"] == "quorum" and not queue["name"].startswith("retry."):
            channel.basic_consume(queue["name"], lambda *delivery: deliveries.append(delivery[3]), auto_ack=True)

    def publish():
        sent = 0
        while not stop.is_set():
            # The window keeps a slow broker from falling behind.
            for _ in range(min(10, len(deliveries) + 500 - sent)):
                channel.basic_publish("retry.1s", "pricing.accepted", b"retried")
                sent += 1
            connection.sleep(0.02)

    thread = threading.Thread(target=publish, daemon=True)
    thread.start()
    eventually(lambda: b"retried" in deliveries, "messages return from the retry queue")
    yield
    stop.set()
    thread.join()
    connection.close()


def wait_for_findings(broker, wanted):
    """Waits for exactly these subjects, each with a part of its problem. The broker's statistics lag."""
    def matches():
        done = doctor(broker, "--json")
        found = {finding["subject"]: finding["problem"] for finding in map(json.loads, done.stdout.splitlines())}
        assert found.keys() == wanted.keys() and all(wanted[key] in found[key] for key in wanted), found
        return done.returncode == bool(wanted)

    eventually(matches, f"the findings are {wanted}", interval=0.5)


def test_is_silent_on_a_busy_broker_and_finds_faults_that_setup_repairs(broker, earlier_publishers, traffic):
    broker.bookings("publisher", "add", "shop-9")
    wait_for_findings(broker, {})
    version = [int(part) for part in broker.api("GET", "overview")["rabbitmq_version"].split(".")[:2]]
    assert ("Before RabbitMQ 3.13" in doctor(broker).stdout) == (version < [3, 13])

    for binding in broker.api("GET", "bindings", VHOST):
        if binding["source"] and binding["destination"] in ("booking_outcomes", "shop-9.outcomes"):
            broker.api("DELETE", "bindings", VHOST, "e", binding["source"], binding["destination_type"][0], binding["destination"],
                       binding["properties_key"])
    broker.api("PUT", "policies", VHOST, "default", pattern=r"\.requests$", priority=1, definition={"max-in-memory-length": 0})
    for policy in "caramelo-commands", "caramelo-outcomes-active":
        broker.api("DELETE", "policies", VHOST, policy)
    wait_for_findings(broker, {
        "binding event_bundles → booking_outcomes": "is missing", "binding booking_outcomes → shop-9.outcomes": "is missing",
        "binding event_bundles → shop-9.outcomes": "is missing", "binding shop-9.outcomes → shop-9.outcomes": "is missing",
        "queue active.outcomes": "drops the oldest outcomes",
        "policy caramelo-door": "is displaced by the policy default", "policy caramelo-commands": "is not in effect"})

    broker.bookings(*SETUP, "--policy-priority", "2")
    assert broker.bookings(*SETUP) == [], "a later setup must keep the priority"
    wait_for_findings(broker, {})

    broker.publish("retry.5s", "missing")
    wait_for_findings(broker, {"queue retry.5s": "can't be dead-lettered"})


def test_missing_outcome_queue_is_found_unless_its_publisher_was_removed(broker, traffic):
    for name in "shop-10", "shop-11", "shop-12":
        broker.bookings("publisher", "add", name)
    broker.bookings("publisher", "remove", "shop-11")
    for name in "shop-10", "shop-12":
        broker.api("DELETE", "queues", VHOST, f"{name}.outcomes")
    broker.api("DELETE", "users", "shop-12")
    wait_for_findings(broker, {"queue shop-10.outcomes": "receives no outcomes", "queue shop-12.outcomes": "receives no outcomes"})
    assert "booking-intake --publish-since" in doctor(broker).stdout
    assert {row["name"]: row["status"] for row in broker.bookings("publisher", "list")}["shop-10"] == "queue missing"

    broker.bookings(*SETUP)
    broker.bookings("publisher", "remove", "shop-12")
    wait_for_findings(broker, {})

    broker.bookings("publisher", "add", "shop-11", "--hand-over")
    broker.api("DELETE", "queues", VHOST, "shop-11.outcomes")
    wait_for_findings(broker, {"queue shop-11.outcomes": "receives no outcomes"})
    broker.bookings(*SETUP)


def test_shared_broker_fails_only_for_what_the_operator_can_repair(broker, traffic):
    broker.bookings("publisher", "add", "shop-8")
    for name in "dead-letter.store", "dead-letter.store.d803f1b1":
        broker.api("PUT", "queues", VHOST, name, durable=True, arguments={"x-queue-type": "stream"})
    broker.api("PUT", "queues", VHOST, "dead-letter.store.journal", durable=True,
               arguments={"x-queue-type": "quorum", "x-single-active-consumer": True, "x-delivery-limit": 1_000_000})
    for name in "retry.invoices", "pricing.competitors", "invoices.outcomes":
        broker.api("PUT", "queues", VHOST, name, durable=True, arguments={"x-dead-letter-exchange": "nowhere"})
    broker.api("PUT", "policies", VHOST, "provider", pattern=".*", priority=1, definition={"max-length-bytes": 1000})
    eventually(lambda: "queue shop-8.outcomes is affected by policy provider" in doctor(broker).stdout, "the outcomes' limit is found")

    broker.bookings(*SETUP, "--policy-priority", "2")
    broker.bookings("publisher", "add", "shop-9")
    broker.api("PUT", "operator-policies", VHOST, "plan", pattern=".*", definition={"max-length": 500_000})
    eventually(lambda: "Warning: The queue pricing.accepted is affected by" in doctor(broker).stdout, "the provider's limit is named")
    wait_for_findings(broker, {})
    eventually(lambda: {queue["name"] for queue in broker.api("GET", "queues", VHOST) if not str(queue.get("policy")).startswith("caramelo-")}
               <= {"theirs", "retry.invoices", "pricing.competitors", "invoices.outcomes", "booking_outcomes.unroutable"},
               "Caramelo's policies apply to all its queues")
    assert broker.api("GET", "queues", VHOST, "invoices.outcomes")["policy"] == "provider"
