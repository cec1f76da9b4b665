"""The tests in test_messages_*.py, which must run before these, provoke every message, reason and code of the contract."""

from PublishedContract.contract import CONTRACT


def test_every_answer_and_event(listener):
    names = {message["name"] for message in CONTRACT.messages().values()}
    assert {name for name in names if name.endswith(".answer") or CONTRACT.is_event(name)} - set(listener.seen) == set()


def test_every_reason_for_a_rejection(listener):
    assert set(CONTRACT.files["schemas/booking.rejected.json"]["properties"]["reason"]["enum"]) - listener.seen["booking.rejected"] == set()


def test_every_refusal_code(listener):
    # Services that are neither overloaded nor away have no reason for `unavailable`.
    codes = set(CONTRACT.files["schemas/common.json"]["$defs"]["code"]["enum"]) - {"unavailable"}
    assert codes - set().union(*listener.seen.values()) == set()
