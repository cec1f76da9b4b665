"""The tariff. Other tests share the services, so each test limits its rules to a destination of its own."""

import pytest

from PublishedContract.contract import CONTRACT

from .client import BOOKING, in_days

FARE, TAX = 20_000_000, 1_000_000


@pytest.fixture
def destination(client):
    """A destination with a flight of four seats. The tariff is emptied after the test."""
    name = f"Tariff {client.run_id}"
    client.assert_answer("destination.set", {"destination": name, "base_fare": FARE, "tax": TAX, "pet_tax": 0}, ok=True)
    client.schedule("priced", days=30, seats=4, destination=name)
    yield name
    client.assert_answer("tariff.set", {"rules": []}, ok=True)


def set_rules(client, destination, *rules) -> int:
    command = {"rules": [rule | {"destination": destination} for rule in rules]}
    return client.assert_answer("tariff.set", command, ok=True)["revision"]


def test_examples(client, destination):
    for example in CONTRACT.examples("tariff.set").values():
        revision = client.ask("query.tariff", {})["revision"]
        rules = [rule | {"destination": destination} for rule in example["rules"]]
        command = example | {"rules": rules, "replaces": revision}
        client.assert_answer("tariff.set", command, ok=True, revision=revision + 1)
        tariff = client.assert_answer("query.tariff", {}, revision=revision + 1, rules=rules, round_to=example.get("round_to", 100))
        client.assert_answer("query.tariff_revision", {"revision": revision + 1}, tariff=tariff, outdated=0)
        client.assert_refused("tariff.set", command, "tariff_changed")


def test_refusals(client):
    for rule, field in (({"percent": 901}, "percent"), ({"percent": 5, "destination": "Macondo"}, "destination")):
        command = {"rules": [{"name": "wrong"} | rule]}
        client.assert_invalid("tariff.set", command, f"rules[0].{field}")
        client.assert_invalid("query.tariff_preview", {"command": command}, f"rules[0].{field}")
    client.assert_refused("query.tariff_revision", {"revision": 10**9}, "not_found")
    client.assert_refused("query.prices", {"flights": [{"destination": "Macondo"}], "includes_future": False}, "unknown_destination")


def test_steps(client, destination):
    """Also provokes the messages from booking-intake to pricing."""
    set_rules(client, destination, {"name": "half full", "load_above": 50, "percent": 10},
              {"name": "last week", "within_days": 7, "percent": 20})
    quote = {"destination": destination, "flight_id": "priced"}
    client.assert_answer("query.quote", quote | {"seats": 2}, base_fare=FARE)
    client.assert_answer("query.quote", quote | {"seats": 3}, base_fare=22_000_000)
    query = {"flights": [{"destination": destination, "departs_at": in_days(30)}], "includes_future": True}
    (prices,) = client.ask("query.prices", query)["flights"]
    assert [[(step["base_fare"], step.get("rules", [])) for step in period["steps"]] for period in prices["periods"]] == [
        [(FARE, []), (22_000_000, ["half full"])], [(24_000_000, ["last week"]), (26_000_000, ["half full", "last week"])]]
    preview = client.assert_answer("query.tariff_preview", {"command": {"rules": []}}, changed=1)
    assert [change["flight_id"] for change in preview["largest"]] == [client.name("priced")]
    for key in ("tariff.offers", "tariff.steps", "tariff.comparison"):
        client.listener.wait(lambda: client.listener.between.get(key), key)


def test_promotions(client, destination):
    quote = {"destination": destination, "flight_id": "priced", "has_promotion": True}
    set_rules(client, destination, {"name": "sale", "promotion": 12.5})
    client.assert_answer("booking.request", BOOKING | quote | {"request_id": "sale"}, status="confirmed", discount=2_500_000)
    set_rules(client, destination, {"name": "no sale", "promotion": 0})
    client.assert_answer("query.quote", quote, discount=0, reason="no_promotion")
    answer = client.assert_answer("booking.request", BOOKING | quote | {"request_id": "late"}, status="rejected", reason="no_promotion")
    client.assert_event("booking.rejected", answer)
