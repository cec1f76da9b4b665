"""Each outage is a generator: it causes a fault, yields what must report the fault, and then repairs the fault.

It yields the labels of a critical alert, and a text in the output of `bookings health`.
"""

import json
import signal

from harness import redis


def not_ready(service):
    return f'alertname="CarameloServiceNotReady",service="{service}"'


def queue_deleted(system):
    system.servers.api("DELETE", "queues", "/", "notifier.settled")
    yield not_ready("booking-intake"), "missing: notifier.settled"
    system.import_definitions()


def publishing_denied(system):
    system.servers.api("PUT", "topic-permissions", "/", "candy-accounting", exchange="bookings", write="^$", read="^$")
    # A channel caches its permissions.
    system.deploy("candy-accounting")
    yield not_ready("candy-accounting"), "refused for user 'candy-accounting'"
    system.import_definitions()


def wrong_database(system):
    system.deploy("booking-intake", DATABASE_URL=system.env["DATABASE_URL"] + "_mistyped")
    yield not_ready("booking-intake"), "bookings_mistyped"
    system.deploy("booking-intake")


def broker_down(system):
    system.servers.control("stop", "rabbitmq")
    yield not_ready("pricing"), "the broker can't be reached"
    system.servers.control("start", "rabbitmq")


def scaled_to_zero(system):
    system.remove("pricing")
    yield 'alertname="CarameloServiceMissing",service="pricing"', "pricing is not consuming"
    system.deploy("pricing")


def offers_outdated(system):
    def set_tariff(*rules):
        message = {"routing_key": "tariff.set", "payload": json.dumps({"rules": rules}), "payload_encoding": "string", "properties": {}}
        system.servers.api("POST", "exchanges", "/", "bookings", "publish", **message)

    system.remove("pricing")
    set_tariff({"name": "Leticia", "destination": "Leticia", "percent": 5})
    yield 'alertname="CarameloOffersOutdated"', "former prices stay on sale"
    system.deploy("pricing")
    set_tariff()


def replica_frozen(system):
    system.replicas["pricing"].process.send_signal(signal.SIGSTOP)
    yield 'alertname="CarameloServiceDown",service="pricing"', "problem: pricing"
    system.replicas["pricing"].process.send_signal(signal.SIGCONT)


def exchange_deleted(system):
    system.servers.api("DELETE", "exchanges", "/", "booking_outcomes")
    yield not_ready("booking-intake"), "missing: booking_outcomes"
    system.import_definitions()


def binding_deleted(system):
    system.servers.api("DELETE", "bindings", "/", "e", "event_bundles", "q", "booking-intake.priced", "bundled.booking.priced")
    yield not_ready("pricing"), "no queue is bound for 'bundled.booking.priced'"
    system.import_definitions()


def redis_full(system):
    redis(system.env["REDIS_URL"], "CONFIG", "SET", "maxmemory", "1")
    yield not_ready("stats"), "OOM"
    redis(system.env["REDIS_URL"], "CONFIG", "SET", "maxmemory", "0")


def database_read_only(system):
    system.sql("ALTER SYSTEM SET default_transaction_read_only = on; SELECT pg_reload_conf()")
    yield not_ready("booking-intake"), "read-only"
    system.sql("ALTER SYSTEM RESET default_transaction_read_only; SELECT pg_reload_conf()")


def standby_absent(system):
    system.sql("ALTER SYSTEM SET synchronous_standby_names = 'absent'; SELECT pg_reload_conf()")
    yield not_ready("booking-intake"), "waits for its synchronous standby"
    system.sql("ALTER SYSTEM RESET synchronous_standby_names; SELECT pg_reload_conf()")


def requests_fail(system):
    system.sql("ALTER TABLE bookings ADD CONSTRAINT broken CHECK (status <> 'pending') NOT VALID")
    yield 'alertname="CarameloBookingsStalled",queue="booking-intake.requests"', 'constraint "broken"'
    system.sql("ALTER TABLE bookings DROP CONSTRAINT broken")


def queue_without_leader(system):
    member = "(quorum_queues, {'%2F_stats.forecasts', node()})."
    system.servers.control("evaluate", "ok = ra:stop_server" + member)
    yield 'alertname="CarameloWorkStalled",queue="stats.forecasts"', "stats.forecasts"
    system.servers.control("evaluate", "ok = ra:restart_server" + member)


QUICK = [queue_without_leader, queue_deleted, publishing_denied, wrong_database, broker_down]
LONG = [scaled_to_zero, offers_outdated, replica_frozen, exchange_deleted, binding_deleted, redis_full, database_read_only, standby_absent,
        requests_fail]
