"""Follows docs/integrating from its first page to its last, in the order of the manual's index, on one installation.

The commands run as they are written, apart from the publisher's name, the servers' addresses and the booking number.
Nothing is installed or compiled. Where a page offers a choice, the reader takes Python; `check` runs Java and Go.
"""

import json
import os
import re
import secrets
import shlex

import pytest

from Checkout.shop import request
from harness import HANG, ROOT, eventually, psql
from Manual.shell import blocks

from .rehearsals import Rehearsals
from .terminal import Terminal

INDEX = (ROOT / "docs/README.md").read_text(encoding="utf-8")
PAGES = list(dict.fromkeys(re.findall(r"\(integrating/([\w-]+)\.md", INDEX)))
# `bookings publisher` uses the management API, and has no such option.
PATIENT_BOOKINGS = f'bookings() {{ [[ $1 == publisher ]] || set -- "$@" --timeout {HANG}; command bookings "$@"; }}'
COMPILED_SWIFT = 'swift() { [[ "$1 $2" == "run booking" && -e Package.swift ]] && "$SWIFT_EXAMPLE" "${@:3}"; }'


class Reader:
    """Uses a terminal with the operator's login, and a terminal for the examples.

    A page's method receives the page's text and shell blocks. The blocks whose names begin with `_` are not run.
    """

    def __init__(self, installation, database, swift_example, folder):
        self.installation, self.database, self.swift_example = installation, database, swift_example
        self.name, env = f"shop-{secrets.token_hex(4)}", os.environ | installation.env
        self.operator = Terminal(folder / "operator", ROOT, env)
        self.publisher = Terminal(folder / "publisher", ROOT / "Shared/Examples", env)
        self.operator.paste(PATIENT_BOOKINGS)
        self.publisher.paste("apt-get() { :; }")

    def follow(self, page):
        path = ROOT / f"docs/integrating/{page}.md"
        commands = [block.replace("shop-7", self.name) for block in blocks(path)]
        if method := getattr(self, page.replace("-", "_"), None):
            method(path.read_text(encoding="utf-8").replace("shop-7", self.name), *commands)
        else:
            assert not commands, f"no method follows {page}.md"

    def first_booking(self, _text, schedule, python, _java, _go):
        self.operator.paste(schedule)
        assert re.fullmatch(r"confirmed: booking \d+\n", self.publisher.paste(python))
        self.first_flight = re.search(r"flight schedule (\S+)", schedule)[1]

    def shop(self, text, *preparations):
        printed = self.operator.paste(inline(text, r': "\$\{ADMIN_URL'))
        password = re.search(rf"(?m)^{self.name}: (\w+)$", printed)[1]
        url = self.installation.env["AMQP_URL"].replace("guest:guest", f"{self.name}:{password}")
        self.publisher.paste(f"export AMQP_URL={shlex.quote(url)}")
        self.operator.paste("".join(preparations))
        section = text.partition("\n## Rehearse failures\n")[2].partition("\n## ")[0]
        Rehearsals(self.installation, self.operator, self.name, url).run(section, self.first_flight)
        self.reconcile = inline(text, r"\S*python3 python/bulk\.py check")

    def checkout(self, _text, python, _java, _go, sale):
        self.publisher.paste(python)
        found, sold = self.publisher.paste(re.sub(r"postgres://[^']+", self.database, sale)).splitlines()
        assert re.fullmatch(r"CM201 2041-03-15T15:00\S+ 140.00 COP 47 free", found)
        assert sold == f"booked {self.name}.1001: charged 280.00 COP, refunded 0.00 COP"

    def trips(self, _text, schedule, manage):
        number = re.search(r"(?i)\bbooking (\d+)", self.operator.paste(schedule))[1]
        *shown, changed, cancelled = self.publisher.paste(manage.replace(" 42 ", f" {number} ")).splitlines()
        assert [line.split()[1:3] for line in shown] == [["confirmed", "CM201"]] * 2
        assert changed == f"booked {self.name}.change.2001: charged 40.00 COP, refunded 0.00 COP"
        assert cancelled == f"cancelled {self.name}.cancel.2002: charged 0.00 COP, refunded 320.00 COP"

    def listening(self, text, _add_user):
        events = [r"^cancelled \S+ flight_cancelled$", f"^cancelled {self.name}.1001.1 exchanged$",
                  f"^cancelled {self.name}.change.2001.1 $"]
        with self.publisher.listening(inline(text, "checkout listen"), *events):
            pass

    def publishing(self, _text, bulk, _generate_types):
        publish, listen = bulk.splitlines()
        order = request(f"{self.name}.bulk", destination="Lisbon", flight_id=self.first_flight)
        psql(self.database, f"INSERT INTO orders VALUES ('{order['request_id']}', '{json.dumps(order)}')")
        assert self.publisher.paste(publish) == "published: 1\n"
        with self.publisher.listening(listen, f"^confirmed {order['request_id']}"):
            eventually(self._is_reconciled, "the listener and the statistics have caught up")

    def swift(self, _text, example):
        if not self.swift_example.exists():
            pytest.skip("the Swift example was not built")
        *book, listen = example.splitlines()
        self.publisher.paste(f"export SWIFT_EXAMPLE={shlex.quote(str(self.swift_example))}\n{COMPILED_SWIFT}")
        printed = self.publisher.paste("\n".join(book))
        assert re.search(r"\nprice: 180.00 COP\nconfirmed: booking \d+, 180.00 COP\n.*\ncancelled\n$", printed)
        with self.publisher.listening(listen, "^listening$"):
            pass

    def _is_reconciled(self):
        done = self.publisher.attempt(self.reconcile)
        assert done.returncode == 0, done.stdout
        return done.stdout.endswith(" 0 differences\n")


def inline(text, start):
    """The command in the running text or a table whose start matches the pattern."""
    return re.search(rf"`({start}[^`]*)`", text)[1]


@pytest.fixture
def reader(running, shop_database, scripts, swift_example, tmp_path):
    # A rehearsal stops pricing, which the scripts need. This module's name sorts last, so that no other test waits too.
    scripts.wait()
    reader = Reader(running, shop_database, swift_example, tmp_path)
    yield reader
    if any(user["name"] == reader.name for user in running.servers.api("GET", "users")):
        running.servers.api("DELETE", "users", reader.name)
        for kind in "exchanges", "queues":
            running.servers.api("DELETE", kind, running.name, f"{reader.name}.outcomes")


def test_guide_can_be_followed_from_its_first_page_to_its_last(reader):
    assert sorted(PAGES) == sorted(path.stem for path in (ROOT / "docs/integrating").glob("*.md"))
    for page in PAGES:
        reader.follow(page)
