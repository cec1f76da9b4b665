"""Somebody who has read no manual uses the statistics page by the keyboard alone, while bookings come in."""

import json
import time
import uuid
from typing import Any
from urllib.parse import urlencode

import pytest

SERVICE = "stats"
DAYS = 90
DESTINATION = "Isla <i>del</i> Sol"
FLIGHT = "AV<7>"
FAMILY = [("Marta <b>Ruiz</b> Peña", 34), ("Andrés Ruiz", 36), ("Eva Ruiz", 1)]


def passenger(destination: str) -> dict[str, Any]:
    return {"request_id": uuid.uuid4().hex, "passenger_name": "Ana", "passenger_age": 9, "email": "ana@example.com",
            "destination": destination, "has_pet": False}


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


def record(confirmed_at: float, fare: int) -> tuple[str, dict[str, Any]]:
    return "booking.record", passenger(DESTINATION) | {"confirmed_at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(confirmed_at)),
                                                       "base_fare": fare, "discount": 0, "tax": 0, "pet_tax": 0}


def reload_until(browser, path: str, text: str) -> None:
    """Opens a page that doesn't follow by itself, once it has a text. Until then it may be missing."""
    browser.expected_complaints.append(f"status of 404 (Not Found) {browser.url}{path}")
    browser.until(f"fetch({json.dumps(path)}).then(page => page.text()).then(page => page.includes({json.dumps(text)}))")
    browser.open(path)


@pytest.fixture(scope="module", autouse=True)
def history(publish, confirming):
    """Three bookings a day, and four at weekends."""
    days = [time.time() - ago * 86_400 for ago in range(1, DAYS + 1)]
    times = [day for day in days for _ in range(4 if time.gmtime(day).tm_wday >= 5 else 3)]
    with confirming(len(times)):
        for confirmed_at in times:
            publish(*record(confirmed_at, 10_000_000))


@pytest.fixture(autouse=True)
def log_in(browser, token):
    browser.open("/login?lang=es")
    browser.fill("Su nombre", "Ana")
    browser.fill("Clave", token)
    browser.press("Iniciar sesión")
    assert browser.path() == "/" and "Ana" in browser.text()


def test_figures(browser, publish):
    browser.assert_readable("figures-overview", "Ingresos", DESTINATION)
    assert "<i>del</i>" in browser.text(), "a destination's name became markup"
    browser.press(DESTINATION)
    browser.assert_readable("figures-destination", f"Solo {DESTINATION}")
    browser.press("7 días")
    browser.assert_readable("figures-week", "Reservas por día", "lo esperado en 8 de 10 casos")
    assert_follows(browser, publish)
    browser.press("12 meses")
    browser.assert_readable("figures-year", "Reservas por semana")
    browser.press("English")
    browser.assert_readable("figures-english", "Bookings by week", f"Only {DESTINATION}")
    # A chart's bar says its value, and all bars are as high as their values are.
    bars = browser.run("[...document.querySelectorAll('.plot .bar')].map(b => b.getBoundingClientRect().height)")
    assert len(bars) > 50 and max(bars) > 100, bars


def assert_follows(browser, publish):
    """A new booking appears by itself, without the page being loaded again."""
    browser.run("window.old = true")
    count = "Number(document.querySelector('.tiles li:nth-child(2) strong').innerText.replace(/[^0-9]/g, ''))"
    before = browser.run(count)
    publish(*record(time.time() - 1, 5))
    browser.until(f"{count} == {before + 1}")
    assert browser.run("window.old"), "the page was loaded again"


def test_questions(browser):
    """Asks about a destination to which no other check schedules a flight with its own fare."""
    browser.open("/?lang=es")
    browser.fill("Pregunte con sus palabras", "¿Cuánto cuesta ir a Santa Marta?")
    browser.press("Preguntar")
    browser.assert_readable("figures-answer", "252.000 pesos")
    browser.fill("Pregunte con sus palabras", "¿y con mascota?")
    browser.press("Preguntar")
    assert "292.000 pesos" in browser.text()
    assert "Entendido como: ¿Cuánto cuesta un vuelo a Santa Marta con una mascota?" in browser.text()
    browser.fill("Pregunte con sus palabras", "¿Cuánto cuesta un hotel en Santa Marta?")
    browser.press("Preguntar")
    browser.assert_readable("figures-refusal", "“hotel”")
    browser.press("¿Cuánto cuesta un vuelo a Santa Marta?")
    assert "252.000 pesos" in browser.text()


def test_table_and_csv(browser):
    browser.open("/?lang=en&time=month")
    browser.press(browser.run("document.querySelector('.tiles a').innerText.trim()"))
    browser.assert_readable("figures-rows", "Revenue by day, in pesos", "The sales minus the refunds")
    file = browser.run("fetch([...document.links].find(a => a.innerText == 'CSV').href).then(answer => answer.text())")
    lines = file.splitlines()
    assert len(lines) == 31 and "Revenue" in lines[0], lines[:3]


def test_revenue(browser):
    """The accountant finds the revenue by route and the ledger on the overview."""
    browser.open("/?lang=es&time=year")
    browser.press("Ingresos por ruta")
    browser.assert_readable("figures-revenue", DESTINATION, "Total", "Libro de ventas")
    browser.press("English")
    browser.assert_readable("figures-revenue-english", "Revenue by route", "Ledger")
    assert not browser.run("!!document.getElementById('live')"), "the page would repeat its query"
    file = browser.run("fetch(document.querySelector('#ledger a[href$=csv]').href).then(answer => answer.text())")
    sales = [line for line in file.splitlines() if DESTINATION in line]
    assert len(sales) > 3 * DAYS and sales[0].endswith(",100000.00,imported history,,,unknown"), sales[:3]


def test_outlook(browser):
    browser.open("/?lang=en&time=year")
    browser.press("Forecast")
    browser.assert_readable("figures-forecast", "The coming 4 weeks", DESTINATION)
    browser.press("Advice")
    browser.assert_readable("figures-advice", "candies in stock", "leave it as it is")
    browser.press("Flights")
    browser.assert_readable("figures-flights", "Flights of the coming 30 days")
    browser.press("Comments")
    browser.assert_readable("figures-comments", "Comments")


def test_clerk_finds_a_booking_and_its_flight(browser, publish):
    """A customer phones, and knows only her name."""
    group = str(uuid.uuid4())
    publish(*flight(hours=72))
    reload_until(browser, "/flights?lang=es&destination=Cartagena", "AV&lt;7&gt;")
    browser.fill("Origen", "medellin")
    browser.press("Mostrar")
    browser.assert_readable("figures-route", "Medellín → Cartagena", "3 de 3 libres")
    publish(*family(group))
    reload_until(browser, f"/booking?id={group}.3", "Reenviar")
    publish("booking.request", passenger("Cartagena") | {"flight_id": FLIGHT})
    publish("booking.change", {"request_id": f"{group}.1", "email": "marta.ruiz@example.com"})
    publish("booking.change", {"request_id": f"{group}.1", "email": "marta.ruiz@example.com", "flight_id": 7})
    publish(*flight(hours=75))
    reload_until(browser, f"/booking?id={group}.1", "marta.ruiz@example.com")
    reload_until(browser, f"/booking?id={group}.1", "cambió de hora")
    browser.open("/?time=today")
    browser.assert_readable("figures-today", "Ventas por canal", "El vuelo está lleno", "en pesos (COP)")
    browser.fill("Buscar una reserva", "ruiz")
    browser.press("Buscar")
    browser.assert_readable("figures-found", *(name for name, _ in FAMILY))
    browser.press(FAMILY[0][0])
    assert browser.path() == f"/booking?id={group}.1", browser.path()

    browser.assert_readable("figures-booking", FAMILY[0][0], FLIGHT, "(UTC−5)", "marta@example.com → marta.ruiz@example.com", "Eva Ruiz")
    browser.press("Reenviar la confirmación")
    browser.assert_readable("figures-resent", "El correo está en cola")
    browser.press("English")
    browser.assert_readable("figures-booking-english", "the flight was rescheduled", "Trip total")
    browser.press(FLIGHT)
    browser.assert_readable("figures-passengers", "group of 3", "with a pet", "Value still booked")
    browser.look(360, 740)
    heights = browser.run("[...document.querySelectorAll('.people tbody tr')].map(row => row.offsetHeight)")
    browser.look()
    assert len(heights) == 3 and max(heights) < 100, f"a passenger takes more than three lines: {heights}"
    publish("flight.cancel", {"flight_id": FLIGHT})
    reload_until(browser, browser.path(), "Whom to phone")
    browser.assert_readable("figures-phone-list", "300 555 0101", *(name for name, _ in FAMILY))
    browser.press("Eva Ruiz")
    browser.assert_readable("figures-cancelled", "The flight was cancelled.")
    browser.open("/find?text=nobody+at+all")
    browser.assert_readable("figures-not-found", "No booking matches.")


def test_searched_name_stays_out_of_urls(browser, publish, confirming, token):
    name = f"Zuluaga{uuid.uuid4().hex[:6]}x"
    with confirming(2):
        for first in "Ana", "Eva":
            publish("booking.request", passenger("Cali") | {"passenger_name": f"{first} {name}"})
    browser.open("/find?lang=es")
    browser.fill("Buscar una reserva", name)
    browser.submit()
    browser.press("English")
    browser.assert_readable("figures-search", "Find a booking", f"Eva {name}")
    browser.press(f"Ana {name}")
    browser.back(f"Eva {name}")
    browser.run("window.old = true")
    browser.call("Page.reload")
    browser.until(f"!window.old && document.readyState == 'complete' && document.body.innerText.includes('Eva {name}')")
    assert not [url for url in browser.requests if name in url]

    # Another application's link has the name, but the login does not repeat it.
    browser.expected_complaints.append("status of 401")
    browser.call("Network.clearBrowserCookies")
    link = f"/find?text={name}&lang=en"
    browser.open(link)
    browser.fill("Your name", "Ana")
    for attempt in "not the token", token:
        assert f"Eva {name}" not in browser.text()
        browser.fill("Token", attempt)
        browser.submit()
    assert f"Eva {name}" in browser.text()
    browser.press(f"Eva {name}")
    assert browser.path().startswith("/booking?id=")
    assert [url for url in browser.requests if name in url] == [browser.url + link]


@pytest.mark.parametrize("loads, days", [([50], [7]), (range(0, 100, 5), range(2, 60, 4))], ids=["few", "many"])
def test_planner_sees_the_price_steps(browser, publish, request, loads, days):
    """Other tests share the services, so the rules name a destination of this test."""
    place, size = f"Punta {uuid.uuid4().hex[:4]}", request.node.callspec.id
    rules = [{"name": "VAT <b>19</b>", "tax_percent": 19}]
    rules += [{"name": f"Above {load} %", "load_above": load, "percent": 5} for load in loads]
    rules += [{"name": f"Last {day} days", "within_days": day, "percent": 8, "promotion": day / 2} for day in days]
    publish("destination.set", {"destination": place, "base_fare": 25_000_000, "tax": 0, "pet_tax": 4_000_000})
    publish("flight.schedule", flight(hours=90 * 24)[1] | {"flight_id": size, "destination": place, "seats": 72})
    publish("tariff.set", {"rules": [rule | {"destination": place} for rule in rules]})
    request.addfinalizer(lambda: publish("tariff.set", {"rules": []}))
    reload_until(browser, f"/flights?id={size}&lang=es", f"Last {days[0]} days")
    publish("seats.hold", {"hold_id": place.replace(" ", "-"), "flights": [{"flight_id": size, "seats": 40}]})
    reload_until(browser, browser.path(), "32 de 72")
    browser.assert_readable(f"figures-steps-{size}", "VAT <b>19</b>, Above", "por puestos en uso")
    browser.press("English")
    browser.run("document.querySelector('.prices details').open = true")
    browser.assert_readable(f"figures-steps-{size}-english", f"+ Last {days[0]} days")
    browser.run("document.querySelector('.prices details').scrollIntoView()")
    browser.assert_readable(f"figures-steps-{size}-table")
    # Each of the two charts marks the present step, as does the table.
    assert browser.run("['.prices .bar', '.prices [aria-current]'].map(s => document.querySelectorAll(s).length)") == [2, 1]
    heights = browser.run("[...document.querySelectorAll('.prices figure:first-child :is(.bar, .band)')].map(b => b.getBBox().height)")
    assert len(heights) >= 2 and heights == sorted(set(heights)), heights


def test_planner_sees_the_flights_that_need_attention(browser, publish, confirming):
    place = f"Bahía <i>{uuid.uuid4().hex[:4]}</i>"
    publish("destination.set", {"destination": place, "base_fare": 125_000_000, "tax": 0, "pet_tax": 0})
    for name in "empty", "full":
        publish("flight.schedule", flight(hours=48)[1] | {"flight_id": name, "destination": place, "seats": 1})
    path = "/loads?" + urlencode({"lang": "es", "destination": place})
    reload_until(browser, path, "/flights?id=full")
    with confirming(1):
        publish("booking.request", passenger(place) | {"flight_id": "full"})
    browser.open(path)
    browser.assert_readable("figures-loads", "Los vuelos más vacíos", "Los vuelos más llenos", f"Medellín → {place}")
    assert browser.run("['#emptiest a', '#fullest a'].map(s => document.querySelector(s).innerText)") == ["empty", "full"]
    browser.press("English")
    browser.press("Next 7 days")
    browser.assert_readable("figures-loads-english", f"Only {place}", "50%", "$180,000", "$90,000")
    browser.press(f"Medellín → {place}")
    browser.assert_readable("figures-loads-route", "0 of 1 free", "1 of 1 free")


def test_wrong_dates(browser):
    browser.open("/?lang=es&from=1000-01-01&to=2999-01-01")
    browser.assert_readable("figures-long", "Ingresos")
    browser.expected_complaints.append("status of 400")
    browser.open("/?from=soon")
    assert "must be a date" in browser.text() or "debe ser" in browser.text()
