"""`dead-letter doctor`, run as the user monitor."""

import contextlib
import json
import threading

from broker import SHIPPED, VHOST, api, bookings, connect, eventually, run


def doctor(*arguments):
    return run("dead-letter", "doctor", *arguments, AMQP_TOPOLOGY="check")


@contextlib.contextmanager
def traffic():
    """Consumes the services' queues, and sends up to 500 messages per second through a retry queue. Yields the deliveries."""
    connection, stop, deliveries = connect("guest", "guest"), threading.Event(), []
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
    yield deliveries
    stop.set()
    thread.join()
    connection.close()


def expect_findings(report, wanted):
    """Waits for exactly these subjects, each with a part of its problem. The broker's statistics lag."""
    found = {}

    def matches():
        done = doctor("--json")
        found.clear()
        found.update({finding["subject"]: finding["problem"] for finding in map(json.loads, done.stdout.splitlines())})
        return done.returncode == bool(wanted) and found.keys() == wanted.keys() and all(wanted[key] in found[key] for key in wanted)

    report.expect(eventually(matches), f"the findings are {list(wanted)}", found)


def check_doctor(report):
    report.heading("the doctor is silent on a busy broker, and finds faults that setup repairs")
    version = [int(part) for part in api("GET", "overview")["rabbitmq_version"].split(".")[:2]]
    bookings("publisher", "add", "shop-9")
    with traffic() as deliveries:
        report.expect(eventually(lambda: b"retried" in deliveries), "messages return from the retry queue")
        expect_findings(report, {})
        report.equal("Before RabbitMQ 3.13" in doctor().stdout, version < [3, 13], "only an old broker causes a warning")
        for binding in api("GET", "bindings", VHOST):
            if binding["source"] and binding["destination"] in ("booking_outcomes", "shop-9.outcomes"):
                api("DELETE", "bindings", VHOST, "e", binding["source"], binding["destination_type"][0], binding["destination"],
                    binding["properties_key"])
        api("PUT", "policies", VHOST, "default", pattern=r"\.requests$", priority=1, definition={"max-in-memory-length": 0})
        api("DELETE", "policies", VHOST, "caramelo-commands")
        expect_findings(report, {
            "binding event_bundles → booking_outcomes": "is missing", "binding booking_outcomes → shop-9.outcomes": "is missing",
            "policy caramelo-door": "is displaced by the policy default", "policy caramelo-commands": "is not in effect"})
        bookings("broker", "setup", "--policy-priority", "2")
        report.equal(bookings("broker", "setup"), [], "a later setup keeps the priority")
        expect_findings(report, {})
        api("POST", "exchanges", VHOST, "retry.5s", "publish", routing_key="missing", payload="", payload_encoding="string", properties={})
        expect_findings(report, {"queue retry.5s": "can't leave"})
