"""`bookings broker setup`"""

from broker import ADMIN_URL, SHIPPED, VHOST, api, bookings, expect_refusal, logs_in, run, snapshot, url

SETUP = ("broker", "setup")
# Another application has the user `stats`.
NAMES = {user["name"]: user["name"] for user in SHIPPED["users"]} | {"stats": "our-stats"}
LOGINS = {"AMQP_URL_" + role.upper().replace("-", "_"): url(name) for role, name in NAMES.items()}


def check_creation(report):
    report.heading("setup creates the contents of definitions.json")
    api("PUT", "users", "stats", password="theirs", tags="")
    before = snapshot()
    planned = bookings(*SETUP, "--dry-run", **LOGINS)
    report.equal(snapshot() ^ before, set(), "a dry run changes nothing")
    report.equal(bookings(*SETUP, **LOGINS), planned, "the dry run has listed the changes")
    report.equal(before - snapshot(), set(), "existing objects are unchanged")
    for section in ("exchanges", "queues", "bindings", "policies", "permissions", "topic_permissions"):
        actual = api("GET", section.replace("_", "-"))
        wanted = [item | {"vhost": VHOST} | ({"user": NAMES[item["user"]]} if "user" in item else {}) for item in SHIPPED[section]]
        report.equal([item for item in wanted if not any(item.items() <= other.items() for other in actual)], [], f"no {section} are missing")
    report.expect(all(map(logs_in, NAMES.values())), "every user can log in")
    report.equal(bookings(*SETUP, **LOGINS), [], "a second run has nothing to do")


def check_update(report):
    report.heading("setup repairs its own objects, and keeps everything else")
    api("PUT", "permissions", VHOST, "stats", configure="^theirs$", write="", read="")
    api("PUT", "queues", VHOST, "theirs", durable=True)
    api("POST", "bindings", VHOST, "e", "booking_notifications", "q", "theirs")
    api("PUT", "policies", VHOST, "theirs", pattern="^theirs$", definition={"max-length": 5})
    api("PUT", "users", "admin", password="secret", tags="administrator")
    before = snapshot()
    api("DELETE", "queues", VHOST, "assistant.questions")
    api("DELETE", "exchanges", VHOST, "booking_outcomes")
    api("PUT", "policies", VHOST, "caramelo-letters", pattern="^old$", definition={"max-length": 5})
    api("PUT", "permissions", VHOST, "pricing", configure="", write="", read="")
    done = run("bookings", *SETUP, AMQP_URL_NOTIFIER=url("notifier", "another"), BROKER_ADMIN_URL=ADMIN_URL.replace("//", "//admin:secret@"))
    report.expect(done.returncode == 0, "the administrator needs no permissions in the virtual host", done)
    report.expect("notifier keeps its existing password" in done.stderr, "a different password is reported", done)
    report.equal(snapshot() ^ before, set(), "the broker is as before, including the password hashes")
    api("POST", "definitions", users=[user for user in SHIPPED["users"] if user["name"] == "pricing"])
    bookings(*SETUP, **LOGINS)
    report.expect(logs_in("pricing"), "a user that was imported without a password gets its password")


def check_refusals(report):
    report.heading("setup refuses conflicts and wrong settings")
    for status, text, variables in [
        (1, "another application", {"AMQP_URL_STATS": url("stats")}),
        (1, "is an administrator", {"AMQP_URL_STATS": url("admin", "secret")}),
        (78, "the same user", {"AMQP_URL_STATS": url("shared"), "AMQP_URL_PRICING": url("shared")}),
        (78, "the virtual host", {**LOGINS, "AMQP_URL_STATS": url("our-stats") + "2"}),
        (78, "BROKER_ADMIN_URL", {"BROKER_ADMIN_URL": ""}),
        (69, "the tag administrator", {"BROKER_ADMIN_URL": ADMIN_URL.replace("//", "//stats:theirs@")}),
    ]:
        expect_refusal(report, status, text, *SETUP, **variables)
    api("PUT", "exchanges", "/", "bookings", type="direct", durable=True)
    expect_refusal(report, 1, "exchange bookings exists with other properties", *SETUP, "--vhost", "/")
