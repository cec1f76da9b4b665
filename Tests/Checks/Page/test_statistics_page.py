#!/usr/bin/python3
"""Reads the statistics page in a real browser, by the keyboard alone, while bookings come in.

Needs Debian's chromium (else it says so), python3-websocket, python3-pika, AMQP_URL and REDIS_URL. booking-intake,
pricing, stats and assistant must be running on those servers. It also starts its own stats.

Usage: statistics STATS [FOLDER], with the stats executable and a folder for screenshots.
"""

import json
import os
import pathlib
import shutil
import sys
import time
import uuid
from typing import Any

import pika

sys.dont_write_bytecode = True

from browser import Browser  # noqa: E402
from looks import look_at  # noqa: E402
from replica import TOKEN, Replica  # noqa: E402

DAYS = 90
DESTINATION = "Isla <i>del</i> Sol"
FLIGHT = "AV<7>"
FAMILY = [("Marta <b>Ruiz</b> Peña", 34), ("Andrés Ruiz", 36), ("Eva Ruiz", 1)]


def publish(messages: list[tuple[str, dict[str, Any]]]) -> None:
    connection = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"]))
    channel = connection.channel()
    channel.confirm_delivery()
    for key, body in messages:
        properties = pika.BasicProperties(message_id=uuid.uuid4().hex, delivery_mode=2, content_type="application/json")
        channel.basic_publish("bookings", key, json.dumps(body).encode(), properties, mandatory=True)
    connection.close()


def passenger(destination: str) -> dict[str, Any]:
    return {"request_id": uuid.uuid4().hex, "passenger_name": "Ana", "passenger_age": 9, "email": "ana@example.com",
            "destination": destination, "has_pet": False}


def history() -> list[tuple[str, dict[str, Any]]]:
    """Three bookings a day, and four at weekends, for a destination of this check's own."""
    now = time.time()
    records = []
    for ago in range(1, DAYS + 1):
        day = now - ago * 86_400
        for _ in range(4 if time.gmtime(day).tm_wday >= 5 else 3):
            at = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(day))
            records.append(("booking.record", passenger(DESTINATION) | {
                "confirmed_at": at, "base_fare": 10_000_000, "discount": 0, "tax": 0, "pet_tax": 0}))
    return records


def flight(hours: int) -> tuple[str, dict[str, Any]]:
    departure = time.strftime("%Y-%m-%dT%H:00:00Z", time.gmtime(time.time() + hours * 3600))
    return "flight.schedule", {"flight_id": FLIGHT, "destination": "Cartagena", "departs_at": departure, "seats": 3,
                               "origin": "Medellín", "base_fare": 18_000_000}


def family(group: str) -> tuple[str, dict[str, Any]]:
    members = [passenger("Cartagena") | {"request_id": f"{group}.{place}", "passenger_name": name, "passenger_age": age,
                                         "email": "marta@example.com", "flight_id": FLIGHT, "has_pet": place == 2,
                                         "phone": "300 555 0101"}
               for place, (name, age) in enumerate(FAMILY, 1)]
    return "booking.group", {"group_id": group, "requests": members}


class Check:
    """What somebody does who has never read a manual."""

    def __init__(self, url: str, browser: Any, pictures: pathlib.Path | None) -> None:
        self.url, self.browser, self.pictures, self.pages = url, browser, pictures, 0
        self.group = str(uuid.uuid4())
        # What the browser may log while a page is waited for.
        self.awaited = []

    def see(self, name: str, *texts: str) -> None:
        for text in texts:
            self.browser.until(f"document.body.innerText.includes({json.dumps(text)})")
        look_at(self.browser, f"figures-{name}", self.pictures)
        self.pages += 1

    def log_in(self) -> None:
        browser = self.browser
        browser.open(self.url + "/login?lang=es")
        browser.tab_to("Su nombre")
        browser.type("Ana")
        browser.tab_to("Clave")
        browser.type(TOKEN)
        browser.press("Iniciar sesión")
        assert browser.path() == "/" and "Ana" in browser.text()

    def figures(self) -> None:
        browser = self.browser
        self.see("overview", "Ingresos", DESTINATION)
        assert "<i>del</i>" in browser.text(), "a destination's name became markup"
        browser.press(DESTINATION)
        self.see("destination", f"Solo {DESTINATION}")
        browser.press("7 días")
        self.see("week", "Reservas por día", "lo esperado en 8 de 10 casos")
        self.follow()
        browser.press("12 meses")
        self.see("year", "Reservas por semana")
        browser.press("English")
        self.see("english", "Bookings by week", f"Only {DESTINATION}")
        # A chart's bar says its value, and all bars are as high as their values are.
        bars = browser.run("[...document.querySelectorAll('.plot .bar')].map(b => b.getBoundingClientRect().height)")
        assert len(bars) > 50 and max(bars) > 100, bars

    def follow(self) -> None:
        """A new booking appears by itself, without the page being loaded again."""
        browser = self.browser
        browser.run("window.old = true")
        count = "Number(document.querySelector('.tiles li:nth-child(2) strong').innerText.replace(/[^0-9]/g, ''))"
        before = browser.run(count)
        record = passenger(DESTINATION) | {
            "confirmed_at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 1)), "base_fare": 5, "discount": 0,
            "tax": 0, "pet_tax": 0}
        publish([("booking.record", record)])
        browser.until(f"{count} == {before + 1}")
        assert browser.run("window.old"), "the page was loaded again"

    def ask(self) -> None:
        """Asks about a destination to which no other check schedules a flight with its own fare."""
        browser = self.browser
        browser.open(self.url + "/?lang=es")
        browser.tab_to("Pregunte con sus palabras")
        browser.type("¿Cuánto cuesta ir a Santa Marta?")
        browser.press("Preguntar")
        self.see("answer", "252.000 pesos")
        browser.tab_to("Pregunte con sus palabras")
        browser.type("¿y con mascota?")
        browser.press("Preguntar")
        assert "292.000 pesos" in browser.text(), browser.text()
        assert "Entendido como: ¿Cuánto cuesta un vuelo a Santa Marta con una mascota?" in browser.text(), browser.text()
        browser.tab_to("Pregunte con sus palabras")
        browser.type("¿Cuánto cuesta un hotel en Santa Marta?")
        browser.press("Preguntar")
        self.see("refusal", "“hotel”")
        browser.press("¿Cuánto cuesta un vuelo a Santa Marta?")
        assert "252.000 pesos" in browser.text(), browser.text()

    def rows(self) -> None:
        browser = self.browser
        browser.open(self.url + "/?lang=en&time=month")
        browser.tab_to(browser.run("document.querySelector('.tiles a').innerText.trim()"))
        browser.run("window.old = true")
        browser.key("Enter")
        browser.until("!window.old && document.readyState == 'complete'")
        self.see("rows", "Takings by day, in pesos", "The total prices of the bookings")
        file = browser.run("fetch([...document.links].find(a => a.innerText == 'CSV').href).then(answer => answer.text())")
        lines = file.splitlines()
        assert len(lines) == 31 and "Takings" in lines[0], lines[:3]

    def revenue(self) -> None:
        """The accountant finds the revenue by route and the ledger on the overview."""
        browser = self.browser
        browser.open(self.url + "/?lang=es&time=year")
        browser.press("Ventas por ruta")
        self.see("revenue", DESTINATION, "Total", "Libro de ventas")
        browser.press("English")
        self.see("revenue-english", "Revenue by route", "Ledger")
        assert not browser.run("!!document.getElementById('live')"), "the page would repeat its query"
        file = browser.run("fetch(document.querySelector('#ledger a[href$=csv]').href).then(answer => answer.text())")
        sales = [line for line in file.splitlines() if DESTINATION in line]
        assert len(sales) > 3 * DAYS and sales[0].endswith(",100000.00"), sales[:3]

    def outlook(self) -> None:
        browser = self.browser
        browser.press("Forecast")
        self.see("forecast", "The coming 4 weeks", DESTINATION)
        browser.press("Advice")
        self.see("advice", "candies in stock", "leave it as it is")
        browser.press("Flights")
        self.see("flights", "Flights of the coming 30 days")
        browser.press("Comments")
        self.see("comments", "Comments")

    def reload_until(self, path: str, text: str) -> None:
        """Opens a page that doesn't follow by itself, once it has a text. Until then it may be missing."""
        self.awaited.append(f"status of 404 (Not Found) {self.url}{path}")
        self.browser.until(f"fetch({json.dumps(path)}).then(page => page.text()).then(page => page.includes({json.dumps(text)}))")
        self.browser.open(self.url + path)

    def search(self) -> None:
        """A customer phones, and knows only her name."""
        browser = self.browser
        publish([flight(hours=72)])
        self.reload_until("/flights?lang=es&destination=Cartagena", "AV&lt;7&gt;")
        browser.tab_to("Origen")
        browser.type("medellin")
        browser.press("Mostrar")
        self.see("route", "Medellín → Cartagena", "3 de 3 libres")
        publish([family(self.group)])
        self.reload_until(f"/booking?id={self.group}.3", "Reenviar")
        publish([("booking.request", passenger("Cartagena") | {"flight_id": FLIGHT}),
                 ("booking.change", {"request_id": f"{self.group}.1", "email": "marta.ruiz@example.com"}),
                 ("booking.change", {"request_id": f"{self.group}.1", "email": "marta.ruiz@example.com", "flight_id": 7}),
                 flight(hours=75)])
        self.reload_until(f"/booking?id={self.group}.1", "marta.ruiz@example.com")
        self.reload_until(f"/booking?id={self.group}.1", "cambió de hora")
        browser.open(self.url + "/?time=today")
        self.see("today", "Ventas por canal", "El vuelo está lleno", "en pesos (COP)")
        browser.tab_to("Buscar una reserva")
        browser.type("ruiz")
        browser.press("Buscar")
        self.see("found", *(name for name, _ in FAMILY))
        browser.press(FAMILY[0][0])
        assert browser.path() == f"/booking?id={self.group}.1", browser.path()

    def booking(self) -> None:
        browser = self.browser
        self.see("booking", FAMILY[0][0], FLIGHT, "(UTC−5)", "marta@example.com → marta.ruiz@example.com", "Eva Ruiz")
        browser.press("Reenviar la confirmación")
        self.see("resent", "El correo va en camino")
        browser.press("English")
        self.see("booking-english", "the flight was rescheduled", "Trip total")
        browser.press(FLIGHT)
        self.see("passengers", "group of 3", "with a pet", "Revenue")
        browser.look(360, 740)
        heights = browser.run("[...document.querySelectorAll('.people tbody tr')].map(row => row.offsetHeight)")
        browser.look()
        assert len(heights) == 3 and max(heights) < 100, f"a passenger takes more than three lines: {heights}"
        publish([("flight.cancel", {"flight_id": FLIGHT})])
        self.reload_until(browser.path(), "Whom to phone")
        self.see("phone-list", "300 555 0101", *(name for name, _ in FAMILY))
        browser.press("Eva Ruiz")
        self.see("cancelled", "The flight was cancelled.")
        browser.open(self.url + "/find?text=nobody+at+all")
        self.see("not-found", "No booking matches.")

    def wrong_dates(self) -> None:
        browser = self.browser
        browser.open(self.url + "/?lang=es&from=1000-01-01&to=2999-01-01")
        self.see("long", "Ingresos")
        browser.open(self.url + "/?from=soon")
        assert "must be a date" in browser.text() or "debe ser" in browser.text(), browser.text()


def main() -> None:
    if not shutil.which("chromium"):
        print("skipped: the statistics page: there is no chromium; ./dev test pages installs it")
        return
    pictures = pathlib.Path(sys.argv[2]) if len(sys.argv) > 2 else None
    if pictures:
        pictures.mkdir(parents=True, exist_ok=True)
    replica, browser = Replica(sys.argv[1]), Browser()
    try:
        replica.wait()
        publish(history())
        check = Check(replica.url, browser, pictures)
        for step in (check.log_in, check.figures, check.ask, check.rows, check.revenue, check.outlook, check.search,
                     check.booking, check.wrong_dates):
            step()
            print(f"ok      {step.__name__.replace('_', ' ')}", flush=True)
        elsewhere = [url for url in browser.requests if not url.startswith((replica.url, "about:", "data:"))]
        assert not elsewhere, f"asked elsewhere: {elsewhere}"
        expected = ["status of 400", *check.awaited]
        complaints = [text for text in browser.complaints if not any(part in text for part in expected)]
        assert not complaints, f"the browser complains: {complaints}"
        print(f"{check.pages} pages, each on a desk and a phone, by day and by night")
    finally:
        browser.close()
        replica.close()


if __name__ == "__main__":
    main()
