"""The three bindings that 2.0 has moved: in a new installation, during an upgrade from 1.4, and before a rollback."""

import json
import subprocess

import pytest

from harness import HANG, SERVICES, Installation, eventually, run

from .broker import SETUP, VHOST

FORMER = {("booking.cancel", "booking-intake.requests"), ("booking.group_cancel", "booking-intake.groups"),
          ("booking.resend", "booking-intake.mails")}
MOVED = {(key, "booking-intake.aftersales") for key, _ in FORMER}


def bound(api, vhost=VHOST):
    return {(binding["routing_key"], binding["destination"]) for binding in api("GET", "bindings", vhost)} & (FORMER | MOVED)


def service_of_1_4(broker):
    return broker.connect("pricing", product="rabbitmq-c", connection_name="inspection")


@pytest.fixture
def system(servers, binaries):
    with Installation.isolated(servers, binaries) as system:
        system.env["BROKER_ADMIN_URL"] = servers.env["ADMIN_URL"].replace("//", "//guest:guest@")
        yield system


@pytest.mark.parametrize("services", [["pricing"], SERVICES], ids=["one", "all at once"])
def test_services_give_a_new_installation_only_the_new_bindings(system, services):
    system.start_all(services)
    assert bound(system.servers.api, system.name) == MOVED


def test_services_declare_the_bindings_that_the_setup_has_chosen(system):
    system.start_all(["booking-intake"])
    for release, expected in ("1.4", FORMER), ("2.0", MOVED):
        done = run("bookings", *SETUP, "--bindings", release, env=system.env)
        assert (done.returncode, done.stderr) == (0, "")
        for key, queue in expected:
            system.servers.api("DELETE", "bindings", system.name, "e", "bookings", "q", queue, key)
        system.start_all(["pricing"])
        assert bound(system.servers.api, system.name) == expected
        if expected == FORMER:
            system.stop_all()


def test_setup_moves_the_bindings_only_if_all_services_are_new(broker):
    new = broker.snapshot()
    broker.bookings(*SETUP, "--bindings", "1.4")
    assert bound(broker.api) == FORMER
    former = broker.snapshot()
    # The setup starts before the broker's statistics describe the connection.
    with service_of_1_4(broker):
        done = broker.run("bookings", *SETUP)
        assert done.returncode == 0 and "services of 1.4 are connected" in done.stderr
    assert broker.snapshot() == former

    findings = [json.loads(line) for line in broker.run("dead-letter", "doctor", "--json", AMQP_TOPOLOGY="check").stdout.splitlines()]
    assert [finding["subject"] for finding in findings if finding["subject"].startswith("binding")] == ["bindings of 1.4"]

    # The services of 1.4 are stopped, and may start again.
    with broker.connect("upstream"):
        eventually(lambda: "no service is connected" in broker.run("bookings", *SETUP).stderr,
                   "the broker notices the closed connection")
    assert broker.snapshot() == former

    with broker.connect("pricing", product="rabbitmq-c", connection_name="inspection", caramelo_bindings=2):
        steps = broker.bookings(*SETUP, "--dry-run")
        assert broker.snapshot() == former
        assert broker.bookings(*SETUP) == steps
    assert [step["action"] for step in steps] == ["create"] * 4 + ["delete"] * 3
    assert broker.snapshot() == new


def test_setup_waits_until_the_services_have_been_replaced(broker):
    broker.bookings(*SETUP, "--bindings", "1.4")
    with Installation(broker.servers, broker.binaries, "replaced") as system, service_of_1_4(broker) as old:
        setup = system.launch(system.folder / "setup.log", broker.binaries / "bookings", *SETUP, "--wait", "--vhost", VHOST,
                              BROKER_ADMIN_URL=broker.admin_url("guest:guest"))
        system.start("pricing", AMQP_URL=broker.url("pricing"), AMQP_TOPOLOGY="check").wait_until_ready()
        with pytest.raises(subprocess.TimeoutExpired):
            setup.wait(8)
        assert bound(broker.api) == FORMER
        old.close()
        assert setup.wait(HANG) == 0
    assert bound(broker.api) == MOVED
