"""The programs keep the latest release's subcommands, flags and settings, and its commands' exit statuses and JSON fields."""

import json

import pytest

from harness import output_of, psql, require

from .answers import field_differences
from .flags import flags_of
from .installation import installation_for_scripts
from .releases import HERE, LATEST, assert_intended, lines_of, read_json_lines
from .script import COMMAND_SCRIPTS, TOOLS, compare, run_script


def test_released_flags_exist(servers, binaries):
    with installation_for_scripts(servers, binaries) as installation:
        gone = set(lines_of(HERE / "flags.txt")) - flags_of(installation)
    assert_intended("flags", {LATEST: [f"{flag} | is gone" for flag in gone]})


@pytest.mark.parametrize("script", COMMAND_SCRIPTS)
def test_statuses_and_fields_are_as_recorded(servers, binaries, script):
    require(*TOOLS)
    with installation_for_scripts(servers, binaries) as installation:
        installation.start_all()
        results = run_script(script, installation)
    assert_intended(script, {LATEST: compare(read_json_lines(HERE / f"{script}.jsonl"), results, "fields", field_differences)})


def test_list_is_one_page_in_a_store_that_exceeds_one_scan(servers, binaries):
    """Scripts read only the first line."""
    with installation_for_scripts(servers, binaries) as installation:
        installation.start_all(["booking-intake", "pricing"])

        def bookings(*arguments):
            return output_of("bookings", *arguments, "--json", "--timeout", "300", env=installation.env).splitlines()

        passenger = ["--name", "Ana", "--age", "34", "--email", "ana@example.com", "--destination", "Cali"]
        bookings("request", *passenger)
        psql(installation.env["DATABASE_URL"], """
            INSERT INTO bookings OVERRIDING SYSTEM VALUE SELECT copy.* FROM bookings b, generate_series(1, 12000) n, jsonb_populate_record(
                b, jsonb_build_object('number', nextval('bookings_number_seq'), 'request_id', 'copy-' || n)) copy""")
        bookings("request", "--publisher", "shop-7", *passenger)
        for publisher, count in ("shop-7", 1), ("shop-8", 0):
            assert [len(json.loads(page)["bookings"]) for page in bookings("list", "--publisher", publisher)] == [count]
