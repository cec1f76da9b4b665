"""The three bindings that an upgraded broker may still have to their former queues."""

import json
from concurrent.futures import ThreadPoolExecutor

from harness import Installation

from .broker import SETUP, VHOST

MARKER = "bookings.v2"
FORMER = {("booking.cancel", "booking-intake.requests"), ("booking.group_cancel", "booking-intake.groups"),
          ("booking.resend", "booking-intake.mails")}
MOVED = {(key, "booking-intake.aftersales") for key, _ in FORMER}


def bound(api, vhost):
    return {(binding["routing_key"], binding["destination"]) for binding in api("GET", "bindings", vhost)} & (FORMER | MOVED)


def restore_former_bindings(api, vhost):
    api("DELETE", "exchanges", vhost, MARKER)
    for key, queue in FORMER:
        api("POST", "bindings", vhost, "e", "bookings", "q", queue, routing_key=key)
    for key, queue in MOVED:
        api("DELETE", "bindings", vhost, "e", "bookings", "q", queue, key)


def test_services_move_the_bindings_that_they_declare(servers, binaries):
    with Installation.isolated(servers, binaries) as system:
        system.start_all(["pricing"])
        assert bound(servers.api, system.name) == MOVED
        system.stop_all()
        restore_former_bindings(servers.api, system.name)
        system.start_all(["pricing"])
        assert bound(servers.api, system.name) == MOVED
        assert servers.api("GET", "exchanges", system.name, MARKER)["type"] == "fanout"


def test_setup_moves_the_bindings(broker):
    new = broker.snapshot()
    restore_former_bindings(broker.api, VHOST)
    former = broker.snapshot()
    findings = broker.run("dead-letter", "doctor", "--json", AMQP_TOPOLOGY="check").stdout.splitlines()
    subjects = sorted(subject for line in findings if (subject := json.loads(line)["subject"]).startswith("binding"))
    assert subjects == sorted(f"binding bookings → {queue}" for _, queue in FORMER | MOVED), findings

    steps = broker.bookings(*SETUP, "--dry-run")
    assert [step["action"] for step in steps] == ["create"] * 4 + ["delete"] * 3
    assert broker.snapshot() == former
    assert broker.bookings(*SETUP) == steps
    assert broker.snapshot() == new


def test_every_command_has_a_queue_during_the_setup(broker):
    restore_former_bindings(broker.api, VHOST)
    with broker.connect("operator") as connection, ThreadPoolExecutor() as pool:
        channel = connection.channel()
        channel.confirm_delivery()
        setup = pool.submit(broker.bookings, *SETUP)
        while not setup.done():
            for key, _ in FORMER:
                # pika raises an exception if the broker returns the message.
                channel.basic_publish("bookings", key, b"{}", mandatory=True)
        setup.result()
    assert bound(broker.api, VHOST) == MOVED
