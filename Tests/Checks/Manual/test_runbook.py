"""Checks that the services write the texts for which the runbook tells operators to search."""

import re

from harness import ROOT
from Links.pages import prose
from PublishedContract import swift_sources

PROGRAMS = ("bookings", "curl", "dead-letter", "docker", "journalctl", "kubectl", "rabbitmq", "stats", "systemctl")


def test_quoted_texts_are_in_the_code():
    code = re.sub(r"(?m)^\s*//.*", "", swift_sources.text())
    texts = _quoted_texts(" ".join(prose(ROOT / "docs/operating/runbook.md")))
    assert "message failed" in texts
    assert [text for text in texts if not _begins_a_string(text, code)] == []


def _quoted_texts(page: str) -> list[str]:
    """The code spans that have several plain words and are not commands, without a final placeholder such as QUEUE."""
    spans = [" ".join(span.split()) for span in re.findall(r"`([^`]+)`", page)]
    phrases = [span for span in spans if re.fullmatch(r"[A-Za-z:]+( [A-Za-z:…]+)+", span) and not span.startswith(PROGRAMS)]
    return [re.sub(r" ([A-Z]+|…)$", " ", phrase) for phrase in phrases if not phrase.isupper()]


def _begins_a_string(text: str, code: str) -> bool:
    """The last word may be interpolated from another string, as in `waiting for PostgreSQL`."""
    start, _, last = text.rpartition(" ")
    return f'"{text}' in code or (f'"{start} \\(' in code and f'"{last}"' in code)
