"""The programs keep their released subcommands, flags and settings, and the exit statuses and JSON fields of their commands."""

import pytest

from harness import require

from .answers import field_differences
from .flags import flags_of
from .installation import installation_for_scripts
from .releases import HERE, assert_intended, lines_of, read_json_lines
from .script import COMMAND_SCRIPTS, TOOLS, compare, run_script, versions_of


def test_released_flags_exist(servers, binaries):
    with installation_for_scripts(servers, binaries) as installation:
        gone = set(lines_of(HERE / "flags.txt")) - flags_of(installation)
    assert_intended("flags", {"all": [f"{flag} | is gone" for flag in gone]})


@pytest.mark.parametrize("script", COMMAND_SCRIPTS)
def test_statuses_and_fields_are_as_recorded(servers, binaries, script):
    require(*TOOLS)
    with installation_for_scripts(servers, binaries) as installation:
        installation.start_all()
        results = run_script(script, installation)
    assert_intended(script, {
        version: compare(read_json_lines(HERE / version / f"{script}.jsonl"), results, "fields", field_differences)
        for version in versions_of(script)})
