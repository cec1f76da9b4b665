"""The names, reasons and codes in the schemas and the manual are those of the Swift sources."""

import re

import pytest

from harness import ROOT

from .contract import CONTRACT
from .swift_sources import cases, constants, enum_body, text

TEXTS = (ROOT / "docs/integrating/texts.md").read_text(encoding="utf-8")
COMMON = CONTRACT.files["schemas/common.json"]["$defs"]
LETTER_HEADERS = CONTRACT.files["schemas/dead-letter.headers.json"]["properties"]
# Customers never see these codes, so the page of texts names them without a text.
OPERATOR_CODES = {"seats_below_taken", "seats_taken", "flight_changed", "tariff_changed", "wrong_state"}
# A quote's `reason` can be any reason for a rejection except these.
NOT_IN_A_QUOTE = {"invalid_request", "expired", "unknown_destination", "already_seated", "hold_used", "price_changed", "group"}
# Other enumerations: the Swift file in Shared/Contract, the type, the schema, and the field or definition.
ENUMERATIONS = [
    ("Commands/Comments", "Sentiment", "query.comments.answer", "sentiment"),
    ("Commands/Comments", "CommentTopic", "query.comments.answer", "topics"),
    ("Commands/Comments", "CommentTopic", "query.opinions.answer", "complaints"),
    ("DeadLetters/LetterSelection", "LetterStatus", "common", "letter_status"),
    ("Queries/Advice", "Kind", "query.advice.answer", "advice"),
    ("Queries/Health", "HealthReporter", "common", "service"),
    ("Queries/History", "Kind", "query.history.answer", "step"),
    ("Queries/Lists", "Status", "common", "booking_status"),
    ("Queries/Flight", "Status", "common", "status"),
]


def test_exchanges():
    assert CONTRACT.exchanges() - {"retry.{delay}"} == constants("Exchange")


def test_queues():
    queues = {channel["address"] for channel in CONTRACT.channels.values() if "x-queue" in channel and "{" not in channel["address"]}
    assert queues == constants("QueueName") | {f"{service}.health" for service in cases("Queries/Health", "HealthReporter")}


def test_routing_keys():
    letters = {f"dead-letter.{case}" for case in cases("DeadLetters/LetterOperation", "LetterOperation")}
    health = {f"query.health.{service}" for service in cases("Queries/Health", "HealthReporter")}
    types = {message["name"] for message in CONTRACT.messages().values() if not message["name"].endswith(".answer")}
    assert types - {"dead.letter", "bundle"} == constants("RoutingKey") | letters | health


def test_headers_of_dead_letters():
    assert set(LETTER_HEADERS) == constants("FailureHeader")


def test_reasons_for_dead_letters():
    """The list is open, so the schema has it in a description."""
    reasons = cases("Validation/Problems", "Reason").union(re.findall(r'= "(\w+)"', enum_body(text(), "DeadLetterReason")))
    assert reasons - set(re.findall(r"\w+", LETTER_HEADERS["caramelo-reason"]["description"])) == set()


def test_reasons_for_rejections():
    reasons = cases("Events/BookingOutcome+Reason", "Reason") - {"exchanged"}
    assert _listed("common", "reason") == reasons
    assert _listed("booking.rejected", "reason") == reasons
    assert _listed("query.quote.answer", "reason") == reasons - NOT_IN_A_QUOTE
    assert _first_column(CONTRACT.document["operations"]["receiveBookingRequest"]["description"]) == reasons
    assert _first_column(TEXTS, "## Why a booking was rejected") == reasons


def test_reasons_for_changes():
    listed = _listed("booking.changed", "reason")
    assert listed == cases("Events/BookingChanged", "Reason")
    assert _first_column(TEXTS, "## Why a booking was changed") == listed


def test_problem_codes():
    listed = set(_values(COMMON["problem"], "code"))
    assert listed == cases("Validation/Problems", "Code")
    assert _first_column(TEXTS, "## What is wrong with a field") == listed


def test_refusal_codes():
    codes = cases("Commands/CommandReply+Code", "Code")
    assert set(COMMON["code"]["enum"]) == codes
    assert {code for name in CONTRACT.schema_names if name.endswith(".answer") for code in _listed(name, "code")} == codes
    assert _first_column(CONTRACT.document["info"]["description"]) == codes, "see .dev/generate/asyncapi_parts/base.yaml"
    shared_with_reasons = _first_column(TEXTS, "## Why a booking was rejected") & codes
    assert _first_column(TEXTS, "## Why a command or query") | shared_with_reasons == codes - OPERATOR_CODES


@pytest.mark.parametrize("file, enum, schema, field", ENUMERATIONS)
def test_enumeration(file, enum, schema, field):
    assert _listed(schema, field) == cases(file, enum)


def test_states():
    assert set(_values(COMMON["replay"], "state")) == cases("DeadLetters/LetterAnswers", "ReplayState")
    assert set(_values(COMMON["trip"], "state")) == cases("Internal/TripMember", "State")


def _listed(schema: str, field: str) -> set:
    return set(_values(CONTRACT.files[f"schemas/{schema}.json"], field))


def _values(node, field: str):
    """The values that a schema enumerates for all fields or definitions of this name."""
    if isinstance(node, list):
        for item in node:
            yield from _values(item, field)
    elif isinstance(node, dict):
        if isinstance(declared := node.get(field), dict):
            yield from filter(None, declared.get("items", declared).get("enum", []))
        yield from _values(list(node.values()), field)


def _first_column(markdown: str, heading: str = "") -> set:
    """The names in the first column of the table under a heading."""
    section = markdown.partition(heading)[2].partition("\n## ")[0] if heading else markdown
    return set(re.findall(r"^\| `(\w+)` \|", section, re.MULTILINE))
