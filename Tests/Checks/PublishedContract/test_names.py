"""Compares the lists of reasons, codes and other values in the schemas and the manual with the Swift sources."""

import re

from contract import ROOT

TEXTS = "docs/integrating/texts.md"
# Customers never see these codes, so the page of texts names them without a text.
OPERATOR_CODES = {"seats_below_taken", "seats_taken", "wrong_state"}
# A quote's `reason` is about the flight. It can be any reason for a rejection except these.
NOT_ABOUT_THE_FLIGHT = {"invalid_request", "expired", "unknown_destination", "price_changed", "group"}
# The cases of SaleRefusal that only refuse commands.
NOT_REJECTIONS = {"wrong_origin", "too_many_holds"}
# Other enumerations: the Swift file in Shared/Contract, the enum, the schema, and the field or definition.
ENUMERATIONS = [
    ("Commands/Comments", "Sentiment", "query.comments", "sentiment"),
    ("Commands/Comments", "Sentiment", "query.comments.answer", "sentiment"),
    ("Commands/Comments", "CommentTopic", "query.comments.answer", "topics"),
    ("Commands/Comments", "CommentTopic", "query.opinions.answer", "complaints"),
    ("DeadLetters/LetterSelection", "LetterStatus", "common", "letter_status"),
    ("Queries/Advice", "Kind", "query.advice.answer", "advice"),
    ("Queries/Health", "HealthReporter", "common", "service"),
    ("Queries/History", "Kind", "query.history.answer", "step"),
    ("Queries/Lists", "Status", "common", "booking_status"),
    ("Queries/Flight", "Status", "common", "status"),
    ("Queries/ReportUnit", "ReportUnit", "query.report", "by"),
]


def check(contract, report) -> None:
    def same(listed, expected, place):
        listed = set(listed)
        report.expect(listed == expected, place, f"add {sorted(expected - listed)}, remove {sorted(listed - expected)}")

    def schema(name, field):
        return set(_values(contract.files[f"schemas/{name}.json"], field))

    sources = "\n".join(file.read_text(encoding="utf-8")
                        for folder in ("Shared", "Services") for file in (ROOT / folder).rglob("*.swift"))
    definitions = contract.files["schemas/common.json"]["$defs"]
    texts = (ROOT / TEXTS).read_text(encoding="utf-8")

    # A public enum gets no new case, so newer codes and reasons are cases of SaleRefusal, or string literals. The
    # schemas say which list each literal belongs to.
    sale_refusals = cases("Values/SaleRefusal", "SaleRefusal")
    new_codes = set(re.findall(r'(?<!case )rawCode(?::| =) "(\w+)"', sources))
    new_reasons = set(re.findall(r'(?<!case )rawReason(?::| =) "(\w+)"', sources))
    new_changes = new_reasons & schema("booking.changed", "reason")
    new_problems = new_codes & set(_values(definitions["problem"], "code"))

    rejections = cases("Events/BookingOutcome", "Reason") | (new_reasons - new_changes) | (sale_refusals - NOT_REJECTIONS)
    for name in ("common", "booking.rejected"):
        same(schema(name, "reason"), rejections, f"the reasons in {name}.json")
    same(schema("query.quote.answer", "reason"), rejections - NOT_ABOUT_THE_FLIGHT, "the reasons in query.quote.answer.json")
    request = contract.document["operations"]["receiveBookingRequest"]["description"]
    same(_first_column(request), rejections, "the reasons in the route of booking.request")
    same(_first_column(texts, "## Why a booking was rejected"), rejections, f"the reasons for rejections in {TEXTS}")

    changes = cases("Commands/BookingChange", "Reason") | new_changes
    same(schema("booking.changed", "reason"), changes, "the reasons in booking.changed.json")
    same(_first_column(texts, "## Why a booking was changed"), changes, f"the reasons for changes in {TEXTS}")

    problems = cases("Validation/Problems", "Code") | new_problems
    same(_values(definitions["problem"], "code"), problems, "the problem codes in common.json")
    same(_first_column(texts, "## What is wrong with a field"), problems, f"the problem codes in {TEXTS}")

    codes = cases("Commands/Commands", "Code") | (new_codes - new_problems) | sale_refusals
    replies = [name for name in contract.schema_names if name.endswith(".answer")]
    same(definitions["code"]["enum"], codes, "the refusal codes in common.json")
    same((code for name in replies for code in schema(name, "code")), codes, "the refusal codes in the replies' schemas")
    same(_first_column(contract.document["info"]["description"]), codes, "`codes` in .dev/generate/asyncapi_parts/base.yaml")
    same(_first_column(texts, "## Why a command or query"), codes - OPERATOR_CODES, f"the refusal codes in {TEXTS}")

    for file, enum, name, field in ENUMERATIONS:
        same(schema(name, field), cases(file, enum), f"the values of {field} in {name}.json")
    for file, enum, name in (("DeadLetters/LetterAnswers", "ReplayState", "replay"), ("Internal/TripMember", "State", "trip")):
        same(_values(definitions[name], "state"), cases(file, enum), f"the states of a {name} in common.json")

    # The list of reasons for dead letters is open, so the schema has it in a description.
    header = contract.files["schemas/dead-letter.headers.json"]["properties"]["caramelo-reason"]["description"]
    constants = re.findall(r'= "(\w+)"', _body(sources, "DeadLetterReason"))
    for reason in sorted(cases("Validation/Problems", "Reason").union(constants)):
        report.expect(reason in re.findall(r"\w+", header), f"caramelo-reason in dead-letter.headers.json names {reason}")


def cases(file: str, enum: str) -> set:
    """The raw values of an enum in a file of Shared/Contract."""
    body = _body((ROOT / "Shared" / "Contract" / f"{file}.swift").read_text(encoding="utf-8"), enum)
    declarations = re.findall(r"\bcase ((?:.*,\n)*.*)", body)
    return {value or name for line in declarations for name, value in re.findall(r'(\w+)(?: = "(.*?)")?', line)}


def _body(source: str, enum: str) -> str:
    """An enum's body up to the next brace, without comments."""
    return re.search(rf"enum {enum}\b[^{{]*{{([^{{}}]*)", re.sub(r"//.*", "", source))[1]


def _values(node, field: str):
    """The values that a schema enumerates for all fields or definitions of this name."""
    if isinstance(node, list):
        for item in node:
            yield from _values(item, field)
    elif isinstance(node, dict):
        if isinstance(declared := node.get(field), dict):
            yield from filter(None, declared.get("items", declared).get("enum", []))
        yield from _values(list(node.values()), field)


def _first_column(markdown: str, heading: str = "") -> list:
    """The names in the first column of the table under a heading."""
    section = markdown.partition(heading)[2].partition("\n## ")[0] if heading else markdown
    return re.findall(r"^\| `(\w+)` \|", section, re.MULTILINE)
