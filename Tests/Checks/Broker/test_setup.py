"""`bookings broker setup`"""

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


def test_repairs_its_objects_and_keeps_other_objects_and_passwords(broker):
    before = broker.snapshot()
    broker.api("DELETE", "queues", VHOST, "assistant.questions")
    broker.api("DELETE", "exchanges", VHOST, "booking_outcomes")
    broker.api("PUT", "policies", VHOST, "caramelo-letters", pattern="^old$", definition={"max-length": 5})
    broker.api("PUT", "permissions", VHOST, "pricing", configure="", write="", read="")
    # This administrator has no permissions in the virtual host.
    done = broker.run("bookings", *SETUP, AMQP_URL_NOTIFIER=broker.url("notifier", "another"),
                      BROKER_ADMIN_URL=broker.admin_url("admin:secret"))
    assert done.returncode == 0, done.stderr
    assert "notifier keeps its existing password" in done.stderr
    assert broker.snapshot() == before


def test_sets_the_password_of_a_user_imported_without_one(broker):
    broker.api("POST", "definitions", users=[user for user in SHIPPED["users"] if user["name"] == "pricing"])
    broker.bookings(*SETUP, **broker.logins)
    assert broker.logs_in("pricing")
