"""An office that imports passenger lists."""

import csv
import itertools
import json
import os
import secrets

from harness import output_of, psql, run

SEED = int(os.environ.get("CARAMELO_TEST_SEED", "1"))
ANA = {"passenger_name": "Ana Gómez", "passenger_age": 9, "email": "a@example.com"}
MONTHS = (f"{2041 + number // 12}-{number % 12 + 1:02}" for number in itertools.count())


class Office:
    """The tag and the month keep the destinations and flights of a test apart from those of other tests."""

    def __init__(self, installation):
        self.installation, self.tag = installation, str(secrets.randbelow(10**9))
        self.month, self.days = next(MONTHS), itertools.count(1)

    def command(self, *arguments):
        return output_of("bookings", *arguments, "--timeout", "300", env=self.installation.env)

    def register(self, name):
        self.command("destination", "set", f"{name} {self.tag}", "--base-fare", "200000", "--tax", "0", "--pet-tax", "0",
                     "--yes")

    def flight(self, name, destination="Cali", seats=500, day=None):
        """Without a day, each flight has its own."""
        self.command("flight", "schedule", f"{name}-{self.tag}", "--destination", f"{destination} {self.tag}",
                     "--departs", f"{self.month}-{day or next(self.days):02}T10:00:00Z", "--seats", str(seats), "--yes")
        return f"{name}-{self.tag}"

    def row(self, destination, **values):
        return ANA | {"destination": f"{destination} {self.tag}"} | values

    def save(self, rows):
        path = self.installation.folder / "list.csv"
        with path.open("w", newline="", encoding="utf-8") as file:
            writer = csv.DictWriter(file, list(rows[0]))
            writer.writeheader()
            writer.writerows(rows)
        return path

    def attempt(self, rows, *options):
        return run("bookings", "import", self.save(rows), "--timeout", "300", *options, env=self.installation.env)

    def imports(self, rows, *options, status=0):
        """Returns the result of each row."""
        done = self.attempt(rows, "--json", *options)
        assert done.returncode == status, done.stdout + done.stderr
        return results_of(done)

    def statuses(self, rows, *options, status=0):
        return [row["status"] for row in self.imports(rows, *options, status=status)]

    def bookings(self):
        """The bookings that are not rejected."""
        query = f"""SELECT coalesce(json_agg(b ORDER BY request_id COLLATE "C"), '[]') FROM bookings b
                    WHERE status <> 'rejected' AND destination LIKE '%{self.tag}%'"""
        return json.loads(psql(self.installation.env["DATABASE_URL"], query))

    def seats(self):
        return [booking for booking in self.bookings() if booking["status"] != "cancelled"]

    def booked(self):
        return [booking["request_id"] for booking in self.bookings()]


def results_of(done):
    return sorted((json.loads(line) for line in done.stdout.splitlines()[:-1]), key=lambda row: row["line"])
