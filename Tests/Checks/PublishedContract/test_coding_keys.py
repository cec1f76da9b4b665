"""Renaming a property or an enum case must not change what is sent or stored."""

from pathlib import Path

from .coding_keys import coded_names

RECORDING = Path(__file__).with_name("coding_keys.txt")


def test_coding_keys_and_raw_values_are_recorded():
    recorded = {line for line in RECORDING.read_text(encoding="utf-8").splitlines() if not line.startswith("#")}
    current = {f"{type}: {', '.join(sorted(names))}" for type, names in coded_names().items()}
    differences = [f"- {line}" for line in recorded - current] + [f"+ {line}" for line in current - recorded]
    assert not differences, "\n".join([
        f"the sources differ from {RECORDING.name}. Keep a released name with CodingKeys or a raw value, and record new names:",
        *sorted(differences, key=lambda line: line[2:])])
