"""Checks which routing keys the broker's users may publish with: by the table of routes, and against each release."""

import json
import re
import subprocess

import definitions
import history
import routes
from tools import HANG, ROOT

DEFINITIONS = "helm/caramelo/files/definitions.json"
PUBLISHER = "shop-7"
# Keys without a route, which a pattern that is too wide would allow.
UNKNOWN = {"query.unknown", "booking.unknown", "dead-letter.unknown", "queryXbooking", "xquery.booking", "query.bookingx"}


def check(report) -> None:
    today = _patterns(json.loads(definitions.FILE.read_text(encoding="utf-8")))
    _check_table(report, {**today, "publisher": _publisher_pattern()})
    if history.is_present("the permissions of earlier releases"):
        for version in history.RELEASES:
            _check_release(report, version, today)


def _check_table(report, patterns: dict) -> None:
    report.heading("permissions allow the keys of the table of routes, and no others")
    endings = ("", f".{PUBLISHER}", ".other", ".", f".{PUBLISHER}.more")
    candidates = UNKNOWN | {route.key + ending for route in routes.ROUTES for ending in endings}
    for sender in ("publisher", "upstream", "operator"):
        names = [PUBLISHER] if sender == "publisher" else [PUBLISHER, "other"]
        expected = {f"{route.key}.{name}" if route.is_named else route.key
                    for route in routes.ROUTES if sender in route.senders for name in names}
        wrong = _allowed(patterns[sender], candidates) ^ expected
        report.expect(not wrong, sender, f"wrong for {sorted(wrong)}")


def _check_release(report, version: str, today: dict) -> None:
    report.heading(f"upstream and operator keep the keys of {version}")
    released = json.loads(history.read(version, DEFINITIONS))
    before = _patterns(released)
    bound = {binding["routing_key"].replace("*", PUBLISHER)
             for binding in released["bindings"] if binding["source"] == "bookings"}
    report.expect("booking.request" in bound, "the release's keys are found")
    for user in ("upstream", "operator"):
        lost = _allowed(before[user], bound) - _allowed(today[user], bound)
        report.expect(not lost, f"{user} loses no key", sorted(lost))
        # New keys may be granted. A key that the last release refused stays refused.
        if version == list(history.RELEASES)[-1]:
            gained = _allowed(today[user], bound) - _allowed(before[user], bound)
            report.expect(not gained, f"{user} gains no key that it was refused", sorted(gained))


def _patterns(imported: dict) -> dict:
    """Each user's topic permission on the exchange `bookings`."""
    return {item["user"]: item["write"] for item in imported["topic_permissions"] if item["exchange"] == "bookings"}


def _publisher_pattern() -> str:
    done = subprocess.run([ROOT / "helm" / "publishers", "--keep-password", PUBLISHER],
                          capture_output=True, text=True, check=True, timeout=HANG)
    return _patterns(json.loads(done.stdout))[PUBLISHER]


def _allowed(pattern: str, keys: set) -> set:
    # Like the broker, this searches: only the pattern's own anchors make it match a whole key.
    return {key for key in keys if re.search(pattern, key)}
