"""Importing a file again books nothing twice, whatever spelling of its destination is registered by then."""

import json

import pytest

from harness import Installation, output_of, psql

# The id that releases 1.1 and 1.2 derived from the row with the spelling Cali.
FORMER_ID = "history-3bf763afe8c8e70e1fe7c1b150943396"
ROW = {"passenger_name": "Ana", "passenger_age": 9, "email": "a@example.com", "confirmed_at": "2025-12-01T10:00:00Z", "total_price": 20800050}


@pytest.fixture
def installation(servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        installation.start_all(["booking-intake"])
        yield installation


def bookings(installation, *arguments):
    return output_of("bookings", *arguments, "--timeout", "300", env=installation.env)


def stored_after_import(installation, destination):
    path = installation.folder / "history.jsonl"
    path.write_text(json.dumps(ROW | {"destination": destination}))
    # With --doubles, only the id prevents a second sale.
    bookings(installation, "import", "--history", "--doubles", path)
    return psql(installation.env["DATABASE_URL"], "SELECT request_id, destination FROM bookings").split()


def test_destination_is_registered_between_two_imports(installation):
    first = stored_after_import(installation, "Gdansk")
    bookings(installation, "destination", "set", "Gdańsk", "--base-fare", "200000", "--tax", "0", "--pet-tax", "0")
    assert stored_after_import(installation, "Gdansk") == first


def test_id_of_an_earlier_release_is_recognised(installation):
    assert stored_after_import(installation, "Cali") == [f"{FORMER_ID}|Cali"]
    assert stored_after_import(installation, "CALI") == [f"{FORMER_ID}|Cali"]


def test_new_id_does_not_depend_on_the_registered_spelling(installation):
    (stored,) = stored_after_import(installation, "CALI")
    assert stored.endswith("|Cali") and FORMER_ID not in stored
    assert stored_after_import(installation, "CALI") == [stored]
