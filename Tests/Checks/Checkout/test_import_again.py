"""What an import reports and books if the passengers, or their bookings, have changed since an earlier import."""

import pytest

from harness import Installation, run

from .office import Office

BY_NUMBER = ("--columns", "Localizador=request_id")


@pytest.fixture(scope="module")
def installation(servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        installation.start_all(["booking-intake", "pricing"])
        yield installation


@pytest.fixture
def office(installation):
    office = Office(installation)
    office.register("Cali")
    return office


def people(office, flight, *names_and_ages, **values):
    return [office.row("Cali", passenger_name=name, passenger_age=age, flight_id=flight, **values) for name, age in names_and_ages]


def test_twins_namesakes_and_other_flights_are_booked(office):
    out, back = office.flight("out"), office.flight("back")
    first = people(office, out, ("Mario Ruiz", 9), ("Iván Ruiz", 43))
    office.imports(first)
    office.imports(people(office, out, ("María Ruiz", 9), ("Iván Ruiz", 38)) + first)
    office.imports(people(office, out, ("Iván Ruiz", 12)) + people(office, back, ("Mario Ruiz", 9)))
    assert len(office.booked()) == 6


def test_row_that_may_be_somebody_else_is_booked_with_doubles(office):
    flight = office.flight("A")
    office.imports(people(office, flight, ("Mario Ruiz", 9)))
    twin = people(office, flight, ("María Ruiz", 9))
    done = office.attempt(twin)
    assert done.returncode == 1 and "'Mario Ruiz' (9), which differs in name" in done.stdout and "--doubles" in done.stdout
    assert [office.statuses(twin, *options) for options in (["--doubles"], ["--doubles"], [])] == [["confirmed"]] * 3
    assert len(office.booked()) == 2


@pytest.mark.parametrize("order", [1, -1])
def test_passenger_who_is_listed_twice_has_one_seat(office, order):
    flight = office.flight("A")
    rows = [office.row("Cali", flight_id=flight, email=f"{name}@example.com", request_id=name + office.tag) for name in "ab"]
    assert office.statuses(rows, status=1) == ["confirmed", "double"]
    assert office.statuses(rows[::order], status=1) == ["confirmed", "double"][::order]
    assert len(office.booked()) == 1


@pytest.mark.parametrize("options", [(), BY_NUMBER, ("--doubles",)])
def test_moved_booking_is_neither_confirmed_nor_booked_again(office, options):
    first, second = office.flight("A"), office.flight("B")
    row = office.row("Cali", flight_id=first, Localizador=office.tag)
    office.command("change", office.imports([row], *options)[0]["request_id"], "--by", "request", "--flight", second, "--yes")
    [result] = office.imports([row], *options, status=1)
    assert result["status"] == "changed" and second in result["problem"]
    assert office.statuses([row | {"flight_id": second}], *options) == ["confirmed"]
    assert len(office.booked()) == 1


@pytest.mark.parametrize("command", [["change", "--flight"], ["trip", "exchange", "--to"]], ids=" ".join)
def test_row_follows_its_booking_to_other_flights(office, command):
    flights = [office.flight(name) for name in "ABC"]
    [row] = people(office, flights[0], ("Ana Gil", 30), status="paid")
    office.imports([row])
    for flight in flights[1:]:
        [booking] = office.seats()
        office.command(*command, flight, booking["request_id"], "--yes")
    [booking] = office.seats()
    edits = [({}, "changed"), ({"flight_id": flights[1]}, "changed"), ({"passenger_name": "Anna Gil"}, "double"),
             ({"email": "b@example.com"}, "double"), ({"status": "cancelled"}, "left_out"),
             ({"status": "cancelled", "passenger_name": "Anna Gil"}, "left_out")]
    for edit, status in edits:
        [result] = office.imports([row | edit], "--batch", "again" if edit else "", status=1)
        assert (result["status"], result["booking_number"]) == (status, booking["number"]) and flights[2] in result["problem"]
    assert office.statuses([row | {"flight_id": flights[2]}]) == ["confirmed"]
    assert office.seats() == [booking]


def test_row_without_flight_follows_its_booking_to_other_addresses(office):
    row = office.row("Cali", passenger_age=30)
    [booking] = office.imports([row])
    for name in "bc":
        office.command("change", booking["request_id"], "--email", f"{name}@example.com", "--yes")
    edits = [({}, "changed"), ({"email": "b@example.com"}, "changed"), ({"passenger_name": "Anna Gómez"}, "double"),
             ({"email": "b@example.com", "passenger_age": 31}, "double")]
    for edit, status in edits:
        [result] = office.imports([row | edit], status=1)
        assert (result["status"], result["booking_number"]) == (status, booking["booking_number"])
    assert office.statuses([row | {"passenger_name": "Leo Paz", "passenger_age": 50}]) == ["confirmed"]
    assert len(office.booked()) == 2


def test_flight_at_the_same_time_is_booked_only_with_doubles(office):
    flights = [office.flight(name, day=9) for name in "AB"]
    rows = [office.row("Cali", flight_id=flight) for flight in flights]
    assert "line 2, whose flight overlaps" in office.imports(rows, status=1)[1]["problem"]
    assert f"'{flights[0]}' at the same time" in office.imports(rows[1:], status=1)[0]["problem"]
    office.imports([rows[1] | {"email": "namesake@example.com", "passenger_name": "Anna Gómez"}])
    office.imports(rows[1:], "--doubles")
    assert office.statuses(rows) == ["confirmed"] * 2
    assert len(office.booked()) == 3


def test_corrected_or_added_contact_details_are_named(office):
    row = office.row("Cali", flight_id=office.flight("A"), phone="300 555 0111")
    office.imports([row])
    office.imports([row | {"phone": "300-5550111"}])
    [result] = office.imports([row | {"phone": "300 555 0122", "language": "en"}], status=1)
    assert result["status"] == "changed" and "differs in phone number and language" in result["problem"]


@pytest.mark.parametrize("options", [("--columns", "group_id="), ("--groups",)], ids=["singly", "in groups"])
def test_seat_that_is_taken_during_the_import_makes_a_double(office, options):
    flight = office.flight("A")
    rows = (people(office, flight, ("Ana Gil", 30), ("Leo Gil", 7), group_id=f"a{office.tag}")
            + people(office, flight, ("GIL/ANA", 30), ("Eva Paz", 50), group_id=f"b{office.tag}"))
    report = office.installation.folder / f"{office.tag}.csv"
    results = office.imports(rows, *options, "--report", report, status=1)
    assert sorted(result["status"] for result in results[::2]) == ["confirmed", "double"]
    assert ",double," in report.read_text(encoding="utf-8")
    assert office.statuses(rows, *options, status=1)[::2] == [result["status"] for result in results[::2]]
    for _ in range(2):
        assert office.statuses(rows, *options, "--doubles") == ["confirmed"] * 4
    assert len(office.booked()) == 4


def test_cancelled_booking_is_booked_again_only_as_advised(office):
    rows = people(office, office.flight("A"), ("Ana Gil", 30), ("Leo Gil", 7), Localizador=f"K{office.tag}")
    office.command("cancel", office.imports(rows, *BY_NUMBER)[0]["request_id"], "--yes")
    for options in (), BY_NUMBER, ("--doubles",):
        assert office.statuses(rows, *options, status=1) == ["cancelled", "confirmed"]
    assert "--batch" in office.attempt(rows).stdout
    for _ in range(2):
        assert office.statuses(rows, "--batch", "again") == ["confirmed"] * 2
    assert sorted(booking["status"] for booking in office.bookings()) == ["cancelled", "confirmed", "confirmed"]


def test_cancelled_row_that_still_has_its_seat_is_named(office):
    [row] = people(office, office.flight("A"), ("Ana Gil", 30), status="paid")
    request_id = office.imports([row])[0]["request_id"]
    cancelled = row | {"status": "cancelled"}
    assert office.statuses([cancelled, row]) == ["left_out", "confirmed"]
    assert "still has its seat" in office.imports([cancelled], status=1)[0]["problem"]
    office.command("cancel", request_id, "--yes")
    assert office.statuses([cancelled]) == ["left_out"]


def test_each_batch_of_a_list_without_flights_is_booked_once(office):
    office.imports([office.row("Cali")])
    done = office.attempt([office.row("Cali")])
    assert "not sent again: booked on 20" in done.stdout and "--batch" in done.stdout
    for batch in "aab":
        office.imports([office.row("Cali")], "--batch", batch)
    assert office.statuses([office.row("Cali", passenger_name="Anna Gómez")], "--batch", "b", status=1) == ["double"]
    assert len(office.booked()) == 3


@pytest.mark.parametrize("order", [1, -1])
def test_equal_tickets_without_names_are_recorded_once(office, order):
    sale = {"email": "a@example.com", "destination": f"Cali {office.tag}", "confirmed_at": "2025-03-04", "total_price": 208000}
    rows = [sale | {"Localizador": f"K{office.tag}-{number // 3}"} for number in range(60)]
    for options in [(), BY_NUMBER][::order]:
        office.imports(rows, "--history", "--set", "passenger_name=Cliente", "--set", "passenger_age=30", *options)
    assert len(office.booked()) == 60


def test_history_in_another_time_zone_is_not_recorded_again(office):
    sales = [office.row("Cali", confirmed_at=f"2025-03-0{day} 10:00", total_price=208000) for day in (4, 5)]
    for sale in sales:
        office.imports([sale], "--history")
    assert office.statuses(sales, "--history", "--time-zone", "UTC", status=1) == ["double"] * 2
    assert len(office.booked()) == 2


def test_new_member_joins_a_booked_group(office):
    family = people(office, office.flight("A"), ("Ana Gil", 30), ("Leo Gil", 7), ("Eva Gil", 4), group_id=office.tag)
    office.imports(family[:2], "--groups")
    assert office.statuses(family, "--groups") == ["confirmed"] * 3
    assert len(office.booked()) == 3


def test_list_is_corrected_while_its_requests_are_queued(office):
    flight = office.flight("A", seats=5000)
    rows = people(office, flight, *((f"Guest {number}", 30) for number in range(2000)))
    office.imports(rows, "--no-wait")
    assert office.statuses([rows[-1] | {"email": "b@example.com"}], status=1) == ["double"]


def test_request_gives_a_second_seat_only_with_doubles(office):
    command = ["request", "--flight", office.flight("A"), "--name", "Ana Gil", "--age", "30", "--email", "a@example.com"]
    for _ in range(2):
        office.command(*command, "--id", f"first-{office.tag}")
    for options in [], ["--yes"], ["--id", f"second-{office.tag}"], ["--json", "--destination", f"Cali {office.tag}"]:
        done = run("bookings", *command, *options, env=office.installation.env)
        assert done.returncode == 1 and "may already have a seat" in done.stderr and "--doubles" in done.stderr
    office.command(*command, "--doubles")
    assert len(office.booked()) == 2
    for request_id in office.booked():
        office.command("cancel", request_id, "--yes")
    office.command(*command)


@pytest.mark.parametrize("command", [["change", "--flight"], ["trip", "move", "--to"], ["trip", "exchange", "--to"]], ids=" ".join)
def test_move_gives_a_second_seat_only_with_doubles(office, command):
    flights = [office.flight(name) for name in "AB"]
    first, _ = office.imports([office.row("Cali", passenger_age=30, flight_id=flight) for flight in flights])
    command = [*command, flights[1], first["request_id"], "--yes"]
    done = run("bookings", *command, "--timeout", "300", env=office.installation.env)
    assert done.returncode == 1 and "may already have a seat" in done.stderr
    office.command(*command, "--doubles")
