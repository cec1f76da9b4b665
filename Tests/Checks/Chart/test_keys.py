"""Checks which routing keys the broker's users may publish with: by the table of routes, and against each release."""

import json
import re

import pytest

import routes
from harness import ROOT, output_of

from . import history
from .support import UNKNOWN_KEYS, read

PERMISSIONS = "helm/caramelo/files/permissions.json"
PUBLISHER = "shop-7"


@pytest.mark.parametrize("sender", ["publisher", "upstream", "operator"])
def test_permissions_allow_exactly_the_keys_of_the_routes(sender):
    if sender == "publisher":
        user, names, definitions = PUBLISHER, [PUBLISHER], output_of(ROOT / "helm/publishers", "--keep-password", PUBLISHER)
    else:
        user, names, definitions = sender, [PUBLISHER, "other"], read(PERMISSIONS)
    endings = ("", f".{PUBLISHER}", ".other", ".", f".{PUBLISHER}.more")
    candidates = UNKNOWN_KEYS | {route.key + ending for route in routes.ROUTES for ending in endings}
    expected = {f"{route.key}.{name}" if route.is_named else route.key
                for route in routes.ROUTES if sender in route.senders for name in names}
    assert _allowed(json.loads(definitions), user, candidates) == expected


def test_clerks_have_only_the_keys_of_their_tasks():
    """The list is written out, so that a change of the route table cannot give clerks a right unnoticed."""
    def keys(role):
        return {route.key for route in routes.ROUTES if role in route.senders}

    assert keys("accountant") == {"query.destinations", "query.loads", "query.report", "query.revenue", "query.sales"}
    assert keys("clerk") == set("""
        booking.cancel booking.change booking.group booking.group_cancel booking.request booking.resend customer.forget
        flight.cancel flight.reschedule trip.cancel trip.change trip.exchange query.alike query.booking query.destination
        query.destinations query.find query.flight query.flights query.history query.holders query.passengers query.quote
        query.trip""".split())


def test_verifier_may_not_replace_the_tariff():
    keys, permissions = {route.key for route in routes.ROUTES}, json.loads(read(PERMISSIONS))
    assert _allowed(permissions, "operator", keys) - _allowed(permissions, "chaos", keys) == {"tariff.set"}


@pytest.mark.parametrize("user", ["upstream", "operator"])
@pytest.mark.parametrize("version", history.RELEASES)
def test_users_keep_the_keys_of_a_release(version, user):
    released = history.broker_definitions(version)
    bound = {binding["routing_key"].replace("*", PUBLISHER)
             for binding in released["bindings"] if binding["source"] == "bookings"}
    assert "booking.request" in bound
    before, today = _allowed(released, user, bound), _allowed(json.loads(read(PERMISSIONS)), user, bound)
    assert before - today == set()
    # New keys may be granted. A key that the last release refused stays refused.
    if version == list(history.RELEASES)[-1]:
        assert today == before


def _allowed(definitions: dict, user: str, keys: set) -> set:
    (pattern,) = (item["write"] for item in definitions["topic_permissions"]
                  if (item["user"], item["exchange"]) == (user, "bookings"))
    # Like the broker, this searches: only the pattern's own anchors make it match a whole key.
    return {key for key in keys if re.search(pattern, key)}
