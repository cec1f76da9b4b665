"""Provokes dead letters, and works on them."""

import pytest

from PublishedContract.contract import CONTRACT

from .client import BOOKING


@pytest.mark.parametrize("key, body, reason, queue", [
    ("booking.request", b'{"request_id":"\xff"}', "not_utf8", "requests"),
    ("booking.request", [], "not_json_object", "requests"),
    ("booking.cancel", {}, "no_request_id", "aftersales"),
    ("destination.set", {"destination": "Unregistered"}, "invalid_request", "changes"),
    ("flight.schedule", {}, "invalid_request", "changes")])
def test_unusable_message_without_reply_to(client, key, body, reason, queue):
    client.assert_dead_letter(key, body, reason, f"booking-intake.{queue}")


def test_operations(client):
    """Tries every operation on dead letters, and every error."""
    client.assert_dead_letter("booking.request", {**BOOKING, "request_id": client.name("large"), "padding": "x" * 65536}, "too_large")
    operator = {"by": "contract-check"}
    chosen = {"contains": client.name("large"), "queue": "booking-intake.requests"}
    letters = client.listener.wait(lambda: client.ask("dead-letter.list", chosen).get("letters") or None, "the dead letters")
    letter = {"id": letters[0]["id"]}
    for name in ("list", "summary", "export"):
        for path, body in CONTRACT.examples(f"dead-letter.{name}").items():
            answer = client.ask(f"dead-letter.{name}", body)
            assert answer and "ok" not in answer, path
    client.assert_answer("dead-letter.show", letter, problems=[
        {"field": "body", "problem": letters[0]["detail"], "code": "too_long"}])
    client.assert_refused("dead-letter.show", {"id": "0" * 16}, "not_found")
    client.assert_invalid("dead-letter.show", {}, "id")
    client.assert_answer("dead-letter.edit", {**letter, **operator, "body": "{}", "anyway": True}, ok=True)
    client.assert_answer("dead-letter.undo", {**letter, **operator}, ok=True, letters=1)
    client.assert_refused("dead-letter.undo", {**letter, **operator}, "wrong_state")
    client.assert_invalid("dead-letter.edit", {**letter, **operator, "body": "{}"}, "request_id")
    ids = {"ids": [letter["id"]]}
    client.assert_answer("dead-letter.replay", {**ids, "dry_run": True}, letters=1)
    replay = client.assert_answer("dead-letter.replay", {**ids, **operator}, letters=1)
    client.assert_invalid("dead-letter.replay", ids, "by")
    client.assert_invalid("dead-letter.replay", operator, "body")
    named = {"replay": replay["replay"]}
    stopped = client.listener.wait(
        lambda: next((known for known in client.ask("dead-letter.replays", named)["replays"]
                      if known["state"] == "stopped"), None), "the replay is stopped")
    assert stopped["failed"] == 1
    client.assert_answer("dead-letter.pause", {**named, **operator}, state="stopped")
    client.assert_answer("dead-letter.resume", {**named, **operator}, state="finished")
    client.assert_refused("dead-letter.resume", {**named, **operator}, "wrong_state")
    client.assert_refused("dead-letter.pause", {"replay": "none", **operator}, "not_found")
    done = client.assert_answer("dead-letter.discard", {**ids, **operator, "why": "a check"}, letters=1)
    client.assert_answer("dead-letter.undo", {"action": done["action"], **operator}, letters=1)
    client.assert_invalid("dead-letter.discard", {**ids, **operator}, "why")
