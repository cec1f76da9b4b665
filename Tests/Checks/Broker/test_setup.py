"""`bookings broker setup`"""

import json
import re

import pytest

from Chart import history
from harness import ROOT, eventually

from .broker import SETUP, SHIPPED, USERS, VHOST


def test_creates_the_shipped_definitions(rabbitmq):
    rabbitmq.reset()
    before = rabbitmq.snapshot()
    planned = rabbitmq.bookings(*SETUP, "--dry-run", **rabbitmq.logins)
    assert rabbitmq.snapshot() == before
    assert rabbitmq.bookings(*SETUP, **rabbitmq.logins) == planned
    assert rabbitmq.snapshot() >= before
    for section in ("exchanges", "queues", "bindings", "policies", "permissions", "topic_permissions"):
        actual = rabbitmq.api("GET", section.replace("_", "-"))
        wanted = [item | {"vhost": VHOST} | ({"user": USERS[item["user"]]} if "user" in item else {}) for item in SHIPPED[section]]
        assert [item for item in wanted if not any(item.items() <= other.items() for other in actual)] == [], f"missing {section}"
    assert [user for user in USERS.values() if not rabbitmq.logs_in(user)] == []
    assert rabbitmq.bookings(*SETUP, **rabbitmq.logins) == []


@pytest.fixture
def log(broker):
    """The broker's log, at the level at which it records each change of permissions."""
    broker.servers.control("rabbitmqctl", "set_log_level", "info")
    yield next((broker.servers.folder / "rabbitmq/log").glob("*@localhost.log"))
    broker.servers.control("rabbitmqctl", "set_log_level", "warning")


def test_writes_only_the_permissions_that_differ(broker, log):
    """RabbitMQ 4.3.9 disconnects a user whose permissions change."""
    def changed_users():
        return re.findall(r"Successfully set (?:topic )?permissions .*?for (?:user )?'(.*?)'", log.read_text("utf-8", "replace"))

    broker.bookings("publisher", "add", "shop-7")
    broker.bookings("clerk", "add", "maria")
    broker.api("PUT", "permissions", VHOST, "admin", configure="", write="", read="")
    for logins in broker.logins, {}:
        broker.bookings(*SETUP, **logins)
    broker.bookings("publisher", "resume", "shop-7")
    broker.api("DELETE", "queues", VHOST, "assistant.questions")
    broker.api("DELETE", "topic-permissions", VHOST, "pricing", "dead-letters")
    broker.bookings(*SETUP, **broker.logins)
    broker.api("PUT", "permissions", VHOST, "admin", configure="", write="^$", read="")
    eventually(lambda: changed_users().count("admin") == 2, "the broker has logged both changes of admin")
    users = changed_users()
    assert users[users.index("admin"):] == ["admin", "pricing", "admin"]


def test_repairs_its_objects_and_keeps_other_objects_and_passwords(broker):
    before = broker.snapshot()
    broker.api("DELETE", "queues", VHOST, "assistant.questions")
    broker.api("DELETE", "exchanges", VHOST, "booking_outcomes")
    broker.api("PUT", "policies", VHOST, "caramelo-letters", pattern="^old$", definition={"max-length": 5})
    broker.api("PUT", "permissions", VHOST, "notifier", configure="", write="", read="")
    # This administrator has no permissions in the virtual host.
    done = broker.run("bookings", *SETUP, AMQP_URL_NOTIFIER=broker.url("notifier", "another"),
                      BROKER_ADMIN_URL=broker.admin_url("admin:secret"))
    assert done.returncode == 0, done.stderr
    assert "notifier keeps its existing password" in done.stderr
    assert broker.snapshot() == before


def test_sets_the_password_of_a_user_imported_without_one(broker):
    broker.api("POST", "definitions", users=[{"name": "pricing", "password_hash": "", "tags": []}])
    broker.bookings(*SETUP, **broker.logins)
    assert broker.logs_in("pricing")


def test_shipped_files_can_be_imported_over_an_installation(broker):
    def load(name):
        sections = json.loads((ROOT / "helm/caramelo/files" / name).read_bytes())
        broker.api("POST", "definitions", **{section: [item | {"vhost": VHOST} for item in items if item.get("user") != "stats"]
                                             for section, items in sections.items()})

    before = broker.snapshot()
    load("permissions.json")
    assert broker.snapshot() == before
    # Most installations lack some of the users.
    broker.api("DELETE", "users", "chaos")
    load("definitions.json")
    assert [user for user in USERS.values() if not broker.logs_in(user)] == ["chaos"]


@pytest.mark.parametrize("release", history.RELEASES)
def test_updates_the_permissions_of_a_release_without_logins(broker, release):
    before = broker.snapshot()
    released = history.broker_definitions(release)
    for section in ("permissions", "topic_permissions"):
        broker.api("POST", "definitions", **{section: [item | {"vhost": VHOST} for item in released[section] if item["user"] != "stats"]})
    broker.bookings(*SETUP)
    assert broker.snapshot() >= before


@pytest.mark.parametrize("user", ["upstream", "operator", "pricing", "chaos"])
@pytest.mark.parametrize("method, section, fields", [
    ("DELETE", "permissions", {}),
    ("PUT", "permissions", {"configure": "^$", "write": "^$", "read": "^$"}),
    ("PUT", "topic-permissions", {"exchange": "bookings", "write": r"^query\.flights$", "read": "^$"})], ids=["cleared", "emptied", "narrowed"])
def test_restores_removed_access_only_with_the_login(broker, user, method, section, fields):
    before = broker.snapshot()
    broker.api(method, section, VHOST, user, **fields)
    restricted = broker.snapshot()
    assert f"set AMQP_URL_{user.upper()}" in broker.run("bookings", *SETUP).stderr
    assert broker.snapshot() == restricted
    broker.bookings(*SETUP, **broker.logins)
    assert broker.snapshot() == before


@pytest.mark.parametrize("pattern, priority, kind, is_named", [
    (".*", 0, "all", True), (r"\.outcomes$", 1, "queues", True), ("store", 7, "queues", True),
    (".*", -1, "all", False), (".*", 1, "exchanges", False), ("^invoices", 1, "all", False)])
def test_names_a_policy_that_displaces_its_own(broker, pattern, priority, kind, is_named):
    broker.bookings("publisher", "add", "shop-7")
    broker.api("PUT", "policies", VHOST, "provider", pattern=pattern, priority=priority, definition={"max-length": 8}, **{"apply-to": kind})
    for options in ["--dry-run"], []:
        warnings = broker.run("bookings", *SETUP, *options).stderr
        assert ("provider" in warnings and f"--policy-priority {priority + 1}" in warnings) == is_named, warnings
    assert broker.run("bookings", *SETUP, "--policy-priority", str(priority + 1)).stderr == ""
