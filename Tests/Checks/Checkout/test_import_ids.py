"""Importing a list again books nothing twice, however its rows are typed, and whatever is registered by then."""

import datetime
import json
import random
import unicodedata

import pytest

from harness import Installation, run

from .office import ANA, SEED, Office

NAMES = ["Inés", "Šimon", "Søren", "Łucja", "Ángel", "Zoë", "Weiß", "Muñoz", "Dvořák", "O'Neil", "Nguyễn", "Ana"]


@pytest.fixture(scope="module")
def installation(servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        installation.start_all(["booking-intake", "pricing"])
        yield installation


@pytest.fixture
def office(installation):
    return Office(installation)


def without_accents(text):
    letters = unicodedata.normalize("NFD", text).translate(str.maketrans("øłŁ", "olL"))
    return "".join(letter for letter in letters if not unicodedata.combining(letter))


def respaced(text, chance):
    return chance.choice(["", " ", "\ufeff"]) + text.replace(" ", chance.choice([" ", "  ", "\u00a0"])) + chance.choice(["", " "])


def retyped(text, chance):
    text = "".join(chance.choice([letter, without_accents(letter)]) for letter in text)
    text = chance.choice([str, str.upper, str.lower, str.title])(text)
    return respaced(unicodedata.normalize(chance.choice(["NFC", "NFD"]), text.replace(" ", chance.choice([" ", "", "-"]), 1)), chance)


def typed_list(rows, chance):
    """The rows in a random spelling, with a random order of columns."""
    def cell(column, value):
        if isinstance(value, datetime.date):
            return value.strftime(chance.choice(["%Y-%m-%d", "%d/%m/%Y", "%d.%m.%Y", "%d %b %Y", "%B %d, %Y"]))
        if column == "flight_id":
            return respaced(unicodedata.normalize(chance.choice(["NFC", "NFD"]), value), chance)
        if column == "email":
            return respaced(chance.choice([value, value.upper()]), chance)
        return retyped(value, chance) if column in ("passenger_name", "destination") else value

    columns = chance.sample(list(rows[0]), len(rows[0]))
    return [{column: cell(column, row[column]) for column in columns} for row in rows]


@pytest.mark.parametrize("options", [
    "--groups", "--history --doubles --batch a",
    *(pytest.param(options, marks=pytest.mark.long) for options in ("", "--batch week-1", "--doubles", "--no-wait", "--history")),
])
def test_retyped_list_is_booked_once(office, options):
    chance, options = random.Random(f"{SEED} {options}"), [*options.split(), "--dates", "dmy"]
    places = ["Medellín", "São Tomé", "Łódź"]
    flight = f"Ñ {office.tag}"
    office.register(places[0])
    office.command("flight", "schedule", flight, "--destination", f"{places[0]} {office.tag}", "--departs", f"{office.month}-01T10:00:00Z", "--seats", "99")
    rows = []
    for number in range(24):
        place = chance.choice(places)
        born = datetime.date(1950 + 2 * number, chance.randint(1, 12), chance.randint(1, 28))
        row = office.row(place, passenger_name=" ".join(chance.sample(NAMES, 3)), passenger_age=born)
        if "--history" in options:
            row |= {"confirmed_at": datetime.date(2025, chance.randint(1, 12), chance.randint(1, 28)), "total_price": 208000}
        else:
            row["flight_id"] = flight if place == places[0] else ""
        rows.append(row | ({"group_id": f"{office.tag}-{number // 3}"} if "--groups" in options else {}))
    if "--doubles" in options:
        rows += rows[:3]

    # A history needs no registered destination, so its destinations are registered between the imports.
    for place in [] if "--history" in options else places[1:]:
        office.register(place)
    ids = [row["request_id"] for row in office.imports(typed_list(rows, chance), *options)]
    for place in places[1:] if "--history" in options else []:
        office.register(place)
    assert [row["request_id"] for row in office.imports(typed_list(rows, chance), *options)] == ids
    if "--history" not in options:
        waiting = [option for option in options if option != "--no-wait"]
        office.imports(typed_list(rows, chance), *waiting)
        assert {row["status"] for row in office.imports(typed_list(rows, chance), *waiting, "--rejected")} == {"skipped"}
    assert sorted(office.booked()) == sorted(ids)


def former_id(row, batch="", rank=0):
    """The id that releases up to 1.3 derived from a row."""
    def text(value):
        return len(value.encode()).to_bytes(8, "little") + value.encode()

    data = text(batch) + text(row["passenger_name"]) + row["passenger_age"].to_bytes(8, "little") + text(row["email"])
    data += text(row["destination"]) + bytes(16) + b"\xff\xff" + rank.to_bytes(8, "little")
    value = 0x6C62272E07BB014262B821756295C58D
    for byte in data:
        value = (value ^ byte) * 0x1000000000000000000013B % 2**128
    return f"import-{value:032x}"


def test_former_id_matches_the_releases():
    row = {"passenger_name": "Ana", "passenger_age": 9, "email": "ana@example.com", "destination": "Cali"}
    assert former_id(row) == "import-a35f6a440f479b7d24508bca1457238c"


@pytest.mark.parametrize(("name", "hashed", "again"), [
    ("Ana Gómez", "mEdellin", "mEdellin"),  # 1.3 hashed the typed spelling.
    ("Ana Gómez", "Medellín", "mEdellin"),  # 1.1 and 1.2 hashed the registered spelling.
    ("Ana Gómez", "Medellin", "Medellín"),  # The list was corrected after the upgrade.
    ("ANA GOMEZ", "MEDELLIN", "Medellín"),
])
def test_row_of_an_earlier_release_is_recognised(office, name, hashed, again):
    office.register("Medellín")
    row = office.row(hashed, passenger_name=name)
    ids = [former_id(row, "a", rank) for rank in range(2)]
    office.imports([row | {"request_id": id} for id in ids])
    assert [row["request_id"] for row in office.imports([office.row(again)] * 2, "--batch", "a", "--doubles")] == ids
    assert len(office.booked()) == 2


def test_sale_of_an_earlier_release_is_recognised(office):
    former = "history-3bf763afe8c8e70e1fe7c1b150943396"
    sale = ANA | {"passenger_name": "Ana", "confirmed_at": "2025-12-01T10:00:00Z", "total_price": "208000.50"}
    office.imports([sale | {"destination": "Cali", "request_id": former}], "--history")
    for name in "Cali", "CALI":
        assert office.imports([sale | {"destination": name}], "--history", "--doubles")[0]["request_id"] == former


def test_spellings_that_an_earlier_release_booked_separately(office):
    office.register("Cali")
    rows = [office.row("Cali", passenger_name=name) for name in ("René", "Rene")]
    office.imports([row | {"request_id": former_id(row)} for row in rows])
    assert [row["request_id"] for row in office.imports(rows)] == [former_id(row) for row in rows]


def test_separately_registered_destinations_stay_apart(office):
    for name in "Córdoba", "Cordoba":
        office.register(name)
    first = [office.imports([office.row(name)])[0]["request_id"] for name in ("Córdoba", "Cordoba")]
    assert [row["request_id"] for row in office.imports([office.row("CÓRDOBA"), office.row("cordoba")])] == first
    assert len(office.booked()) == 2


def test_namesake_is_registered_between_two_imports(office):
    office.register("Córdoba")
    office.imports([office.row("Cordoba")])
    office.register("Cordoba")
    assert "destination" in office.imports([office.row("Cordoba")], status=1)[0]["problem"]
    assert office.imports([office.row("Córdoba")], "--doubles")[0]["booked_before"]
    assert len(office.booked()) == 1


def test_rejected_row_is_booked_once_after_its_correction(office):
    office.imports([office.row("Mitu")], status=1)
    office.register("Mitú")
    for name in "Mitú", "Mitu", "MITÚ":
        assert office.imports([office.row(name)])[0]["status"] == "confirmed"
    assert len(office.booked()) == 1


def test_flight_ids_count_exactly(office):
    office.register("Cali")
    for name in "f", "F":
        office.imports([office.row("Cali", flight_id=office.flight(name))])
    assert office.imports([office.row("Cali", flight_id=f"F {office.tag}")], status=1)[0]["reason"] == "unknown_flight"
    assert len(office.booked()) == 2


def test_passengers_who_share_a_booking_number(office):
    office.register("Cali")
    for name in "Šimon", "SIMON":
        rows = [office.row("Cali", passenger_name=passenger, Localizador=office.tag) for passenger in ("Ana", name)]
        office.imports(rows, "--columns", "Localizador=request_id")
    assert len(office.booked()) == 2


@pytest.mark.long
def test_only_no_wait_with_doubles_sends_rows_that_cannot_be_looked_up(servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        installation.start_all(["booking-intake"])
        installation.stop_all()
        command = ["bookings", "import", "-", "--timeout", "1"]
        row = json.dumps(ANA | {"destination": "Cali"})
        for options in [], ["--no-wait"], ["--doubles"]:
            done = run(*command, *options, input=row, env=installation.env)
            assert done.returncode == 2 and "can't be compared" in done.stderr
        assert "can't be compared" not in run(*command, "--no-wait", "--doubles", input=row, env=installation.env).stderr
