"""A clerk edits a list at random and imports it again and again, sometimes together with a colleague, while bookings are
moved and exchanged. Everybody has at most one seat for each leg, and no row is lost."""

import collections
import concurrent.futures
import random
import subprocess

import pytest

from harness import HANG, Installation, run

from .office import SEED, Office, results_of

FIRST_NAMES = ["Ana", "Luis", "Inés", "Óscar", "Noemí", "Gonzalo", "Federica", "Ximena", "Bo", "Tadeusz"]
SURNAMES = ["Gil", "Muñoz", "Beltrán", "Oyelaran", "Dvořák", "Hurtado", "Quintero", "Paz", "Escobar", "Wang", "Trujillo"]
TWINS = [("Mario", "María"), ("Daniel", "Daniela"), ("Sara", "Lara")]


@pytest.fixture(scope="module")
def installation(servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        installation.start_all(["booking-intake", "booking-intake", "pricing"])
        yield installation


class Passenger:
    """A person, and the row that the list has for her.

    All versions of a row must be recognisable as one person. So either only the age varies, or the address, one letter
    of the surname and the birthday. Either her bookings move to other days, or her rows alternate between flights at the
    same time, and then keep their address.
    """

    def __init__(self, first_name, surname, age, family, chance):
        self.first_name, self.surname, self.age, self.family = first_name, surname, age, family
        self.letter, self.has_wrong_age = chance.randrange(len(surname)), chance.random() < 0.3
        self.values = {"passenger_name": f"{first_name} {surname}", "passenger_age": age, "email": f"f{family}@example.com"}
        self.versions = {self.key}
        self.has_wrong_flight = chance.random() < 0.3
        # For each leg, the position of the flight that her row names.
        self.listed = collections.defaultdict(int)

    @property
    def key(self):
        return self.values["passenger_name"], self.values["passenger_age"]

    def correct(self, chance, may_change_address):
        if self.has_wrong_age:
            self.values["passenger_age"] = self.age + chance.randrange(10)
        else:
            surname = self.surname[:self.letter] + chance.choice("kxy") + self.surname[self.letter + 1:]
            changes = [{"passenger_name": f"{self.first_name} {surname}"}, {"passenger_age": self.age + chance.randrange(2)}]
            self.values |= chance.choice(changes + [{"email": f"other{chance.randrange(99)}@example.com"}] * may_change_address)
        self.versions.add(self.key)


class Clerk:
    def __init__(self, office, kind, chance):
        self.office, self.kind, self.chance = office, kind, chance
        office.register("Cali")
        # The first two flights of a leg depart at the same time.
        self.legs = [(None,)]
        if kind == "flights":
            self.legs = [tuple(office.flight(f"{name}{position}", day=first + days) for position, days in enumerate([0, 0, 1, 2]))
                         for name, first in (("A", 1), ("B", 11))]
        self.surnames = chance.sample(SURNAMES, len(SURNAMES))
        self.people, self.entries = [], []
        # Without flights, another batch is another sale.
        self.batches = [[], ["--batch", "a"], ["--batch", "b"]] if kind == "flights" else [chance.choice([[], ["--batch", "a"]])]
        for _ in range(4):
            self.add_family()

    def add_family(self):
        if not self.surnames:
            return
        surname, chance = self.surnames.pop(), self.chance
        parent, other = chance.sample(FIRST_NAMES, 2)
        members = [(parent, 50), *chance.sample([(other, 48), (parent, 20), *((name, 8) for name in chance.choice(TWINS))], 3)]
        for first_name, age in members:
            person = Passenger(first_name, surname, age, len(self.surnames), chance)
            self.people.append(person)
            self.entries += [(person, leg) for leg in self.legs if leg == self.legs[0] or chance.random() < 0.5]

    def edit(self):
        chance = self.chance
        match chance.choice(["sort", "add", "remove", "restore", "correct", "correct", "correct"] + ["move", "move", "flight"] * (self.kind == "flights")):
            case "sort":
                chance.shuffle(self.entries)
            case "add":
                self.add_family()
            case "remove" if len(self.entries) > 5:
                self.entries.pop(chance.randrange(len(self.entries)))
            case "restore":
                entry = (chance.choice(self.people), chance.choice(self.legs))
                self.entries += [entry] * (entry not in self.entries)
            case "correct":
                person = chance.choice(self.people)
                person.correct(chance, may_change_address=self.kind == "flights" and not person.has_wrong_flight)
            case "move":
                self.move()
            case "flight":
                for person, leg in chance.sample(self.entries, 3):
                    person.listed[leg] ^= person.has_wrong_flight

    def move(self):
        """Moves or exchanges a booking. The list may adopt the new flight, and may have its passenger corrected."""
        chance, seats = self.chance, self.seats()
        movable = [entry for entry in self.entries if seats[entry] and not entry[0].has_wrong_flight]
        if not movable or any(booking["status"] == "pending" for bookings in seats.values() for booking in bookings):
            return
        person, leg = chance.choice(movable)
        [booking] = seats[person, leg]
        target = chance.choice([flight for flight in leg[2:] if flight != booking["flight_id"]])
        exchange = ["trip", "exchange", "--passenger", str(booking["number"]), "--leg", booking["flight_id"], "--to"]
        self.office.command(*chance.choice([["change", "--flight"], exchange]), target, booking["request_id"], "--by", "request",
                            "--doubles", "--yes")
        if chance.random() < 0.3:
            person.listed[leg] = leg.index(target)
        if chance.random() < 0.5:
            person.correct(chance, may_change_address=True)

    def rows(self):
        rows = []
        for person, leg in self.entries:
            row = self.office.row("Cali", **person.values, Localizador=f"K{self.office.tag}-{person.family}")
            if self.kind == "history":
                rows.append(row | {"confirmed_at": "2025-03-04", "total_price": 208000})
            else:
                rows.append(row | {"flight_id": leg[person.listed[leg]], "Grupo": f"{self.office.tag}-{person.family}"})
        return rows

    def options(self, publishers=([], ["--publisher", "agency"])):
        choices = [self.batches, [[], ["--columns", "Localizador=request_id"]], publishers]
        if self.kind == "history":
            choices.append([["--history"]])
        else:
            choices += [[["--groups"], ["--columns", "Grupo="]], [[], [], [], ["--no-wait"], ["--rejected"]]]
        return [option for choice in choices for option in self.chance.choice(choice)]

    def interrupt(self):
        """Kills an import after some of its rows."""
        command = ["bookings", "import", self.office.save(self.rows()), "--json", "--rate", "50", "--timeout", str(HANG)]
        with subprocess.Popen(command + self.options(), env=self.office.installation.env, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL) as process:
            for _ in range(self.chance.randrange(len(self.entries))):
                process.stdout.readline()
            process.kill()

    def seats(self):
        """The bookings of each passenger on each leg."""
        owners = {key: person for person in self.people for key in person.versions}
        legs = {flight: leg for leg in self.legs for flight in leg}
        seats = collections.defaultdict(list)
        for booking in self.office.seats():
            seats[owners[booking["passenger_name"], booking["passenger_age"]], legs[booking["flight_id"]]].append(booking)
        return seats

    def check_two_imports_at_once(self):
        """Without flights, only equal ids keep the imports from booking a row twice."""
        first = self.options([[]])
        both = [first, self.options([[]]) if self.kind == "flights" else first]
        command = ["bookings", "import", self.office.save(self.rows()), "--json", "--rate", "100", "--timeout", str(HANG)]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            runs = list(pool.map(lambda options: run(*command, *options, env=self.office.installation.env), both))
        for options, done in zip(both, runs):
            self.check(options, done)

    def check_import(self, options):
        return self.check(options, self.office.attempt(self.rows(), "--json", *options))

    def check(self, options, done):
        results, seats, context = results_of(done), self.seats(), (options, done.stdout, done.stderr)
        assert [bookings for bookings in seats.values() if len(bookings) > 1] == [], context
        assert [result["line"] - 2 for result in results] == list(range(len(self.entries))), context
        for (person, leg), result in zip(self.entries, results):
            if result["status"] in ("confirmed", "recorded"):
                [booking] = seats[person, leg]
                assert booking["status"] == "confirmed" and booking["request_id"] == result["request_id"], context
                values = person.values | {"flight_id": leg[person.listed[leg]]}
                assert {field: booking[field] for field in values} == values, context
            elif result["status"] == "changed":
                assert [booking["number"] for booking in seats[person, leg]] == [result["booking_number"]], context
            elif result["status"] != "sent":
                assert result["status"] != "cancelled" and (result.get("problem") or result["reason"] == "group"), context
        if "--no-wait" not in options:
            is_booked = [result["status"] in ("confirmed", "recorded") or result.get("problem") == "already booked" for result in results]
            assert (done.returncode == 0) == all(is_booked), context
        return results


@pytest.mark.parametrize("kind", ["flights", "no flights", "history"])
@pytest.mark.parametrize("number", [0, *(pytest.param(number, marks=pytest.mark.long) for number in range(1, 10))])
def test_nobody_is_booked_twice(installation, kind, number):
    chance = random.Random(f"{SEED} {kind} {number}")
    clerk = Clerk(Office(installation), kind, chance)
    for step in range(15):
        if step == 0 or chance.random() < 0.2:
            clerk.add_family()
            clerk.check_two_imports_at_once()
        elif chance.random() < 0.3:
            clerk.interrupt()
        else:
            clerk.check_import(clerk.options())
        for _ in range(chance.randrange(4)):
            clerk.edit()

    # A row is held back only if its passenger has a booking, or a twin of hers has.
    results = clerk.check_import(clerk.batches[0] + (["--history"] if kind == "history" else ["--columns", "Grupo="]))
    seats = clerk.seats()
    for (person, leg), result in zip(clerk.entries, results):
        assert seats[person, leg] or person.age == 8 and result["status"] == "double", result
