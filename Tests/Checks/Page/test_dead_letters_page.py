#!/usr/bin/python3
"""Works on dead letters in a real browser, by the keyboard alone, against running services.

500 letters of three kinds: why they failed is found out, one kind is mended, another replayed while the third stays, and the
report's figures add up.

Needs Debian's chromium (else it says so), python3-websocket and python3-pika, AMQP_URL, and booking-intake, pricing and stats at work
there. It starts a dead-letter of its own. Usage: check DEAD-LETTER [FOLDER]: the executable, and where pictures of all pages are kept.
"""

import json
import os
import pathlib
import shutil
import sys
import tempfile
import time
import uuid

import pika

sys.dont_write_bytecode = True

from browser import HANG, Browser  # noqa: E402
from looks import look_at  # noqa: E402
from replica import TOKEN, Replica  # noqa: E402

QUEUE = "booking-intake.requests"
# Letters of each kind.
PASSING, BROKEN, USELESS = 300, 5, 195


class Place(Replica):
    """A replica of dead-letter with letters of three kinds."""

    def __init__(self, binary: str):
        super().__init__(binary)
        self.run = uuid.uuid4().hex[:8]

    def fill(self) -> None:
        connection = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"]))
        channel = connection.channel()
        channel.confirm_delivery()
        now = time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime())

        def give_up(body: str, reason: str, error: str) -> None:
            headers = {
                "caramelo-queue": QUEUE, "caramelo-reason": reason, "caramelo-detail": error, "caramelo-attempts": 6,
                "caramelo-service": "booking-intake", "caramelo-failed-at": now, "caramelo-exchange": "bookings",
                "caramelo-routing-key": "booking.request", "x-theirs": "<img src=x onerror=alert(1)>"}
            channel.basic_publish("dead-letters", QUEUE, body.encode(), pika.BasicProperties(
                message_id=str(uuid.uuid4()), delivery_mode=2, content_type="application/json", headers=headers))

        request = {"passenger_name": "Ana Gómez", "passenger_age": 9, "email": "ana@example.com",
                   "destination": "Cartagena", "has_pet": False}
        for number in range(PASSING):
            body = json.dumps(request | {"request_id": f"{self.run}-{number}"}, ensure_ascii=False)
            give_up(body, "retries_exhausted", f"{self.run}x: the database was away for {number + 10} s")
        for number in range(BROKEN):
            body = request | {"passenger_age": "nine", "request_id": f"{self.run}-edited-{number}"}
            give_up(json.dumps(body, ensure_ascii=False), "unexpected_fields",
                    f"{self.run}x: passenger_age must be an integer ({number})")
        for number in range(USELESS):
            give_up(f"<script>alert({number})</script>", "not_json_object", f"{self.run}x: <script>alert(1)</script>")
        connection.close()

    def confirmed(self) -> int:
        """How many bookings the report says are confirmed."""
        connection = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"]))
        channel, answers = connection.channel(), []
        channel.basic_consume("amq.rabbitmq.reply-to", lambda *answer: answers.append(answer[3]), auto_ack=True)
        channel.basic_publish("bookings", "query.report", b"{}", pika.BasicProperties(reply_to="amq.rabbitmq.reply-to"))
        end = time.monotonic() + HANG
        while not answers and time.monotonic() < end:
            connection.process_data_events(1)
        connection.close()
        return json.loads(answers[0])["bookings_confirmed"]


class Check:
    """What an operator does, and what every page must be like."""

    def __init__(self, place: Place, browser: Browser, pictures):
        self.place, self.browser, self.pictures, self.pages = place, browser, pictures, 0

    def see(self, name: str) -> None:
        """Looks at the page as it is: on a desk and on a phone, by day and by night."""
        look_at(self.browser, name, self.pictures)
        self.pages += 1

    def log_in(self) -> None:
        browser = self.browser
        browser.open(self.place.url + "/")
        browser.press("Log in")
        self.see("login")
        browser.tab_to("Your name")
        browser.type("Ana")
        browser.tab_to("Token")
        browser.type("not the token")
        browser.press("Log in")
        assert "not the token" in browser.text()
        browser.tab_to("Token")
        browser.type(TOKEN)
        browser.press("Log in")
        assert browser.path() == "/" and "Ana" in browser.text()
        self.see("groups")

    def find(self, text: str) -> None:
        """Shows letters of this run with a text, by the search."""
        self.browser.open(self.place.url + "/letters")
        self.browser.tab_to("Search")
        self.browser.type(f"{self.place.run}x: {text}")
        self.browser.run("window.old = true")
        self.browser.key("Enter")
        self.browser.until("!window.old && document.readyState == 'complete'")

    def edit(self) -> None:
        browser = self.browser
        self.find("passenger_age")
        self.see("letters")
        browser.press(f"{self.place.run}x: passenger_age must be an integer (0)")
        assert browser.run("document.querySelector('.wrong mark').innerText").startswith("✘"), "no field is marked"
        self.see("letter")
        browser.press("Edit…")
        self.see("edit")
        browser.tab_to("Body")
        text = browser.run("document.activeElement.value")
        browser.key("a", modifiers=2)
        browser.run("document.activeElement.select()")
        browser.type(text.replace('"nine"', "9"))
        browser.press("Check")
        changed = browser.run("[...document.querySelectorAll('.diff del, .diff ins')].map(e => e.innerText.trim())")
        assert changed == ['-   "passenger_age": "nine",', '+   "passenger_age": 9,'], changed
        assert "It is a valid booking.request" in browser.text()
        self.see("diff")
        browser.tab_to("Why")
        browser.type("a number was meant")
        browser.press("Keep it")
        assert "edited by Ana" in browser.text() and "a number was meant" in browser.text()
        self.see("edited")
        self.set_field(1)
        self.find("passenger_age")
        self.edit_all(BROKEN - 2)
        self.find("passenger_age")
        self.replay_all(BROKEN)

    def set_field(self, number: int) -> None:
        browser = self.browser
        self.find(f"passenger_age must be an integer ({number})")
        browser.press(f"{self.place.run}x: passenger_age must be an integer ({number})")
        browser.press("Edit…")
        browser.tab_to("Or set a field")
        browser.type("passenger_age=9")
        browser.press("Check")
        changed = browser.run("[...document.querySelectorAll('.diff del, .diff ins')].map(e => e.innerText.trim())")
        assert changed == ['-   "passenger_age": "nine",', '+   "passenger_age": 9,'], changed
        browser.press("Keep it")
        assert "edited by Ana" in browser.text()

    def edit_all(self, count: int) -> None:
        """One change for all letters that are shown, of which so many are not fixed yet."""
        browser = self.browser
        browser.press("Edit these…")
        assert f"Edit {BROKEN} letters" in browser.text()
        self.see("change")
        browser.press("Preview")
        assert "Say what is to be changed." in browser.text()
        for value, outcome in (("nobody", "Nothing would be changed"), ("9", f"{count} letters would be changed, {count} of them valid")):
            browser.tab_to("Set")
            browser.run("document.activeElement.select()")
            browser.type(f"passenger_age={value}")
            browser.press("Preview")
            assert outcome in browser.text(), browser.text()
            self.see("preview")
            if value != "9":
                assert "still not valid" in browser.text()
                browser.press("Continue editing")
        changed = browser.run("[...document.querySelectorAll('.diff del, .diff ins')].map(e => e.innerText.trim())")
        assert changed == ['-   "passenger_age": "nine",', '+   "passenger_age": 9,'] * count, changed
        browser.tab_to("Why")
        browser.type("all alike")
        browser.press(f"Edit {count} letters")
        assert f"{count} letters edited" in browser.text()
        self.see("changed")
        browser.press("Undo")
        assert f"{count} letters restored" in browser.text()
        self.find("passenger_age")
        browser.press("Edit these…")
        browser.tab_to("A program in jq")
        browser.key("Enter")
        browser.tab_to("Program")
        browser.type(".passenger_age = ")
        browser.press("Preview")
        assert "syntax error" in browser.text(), browser.text()
        browser.tab_to("Program")
        browser.run("document.activeElement.select()")
        browser.type(".passenger_age = 9")
        browser.press("Preview")
        browser.press(f"Edit {count} letters")
        assert f"{count} letters edited" in browser.text()

    def replay_all(self, count: int) -> None:
        """Replays the letters that are shown."""
        browser = self.browser
        browser.press("Replay these…")
        assert f"Replay {count} letters" in browser.text()
        if count == PASSING:
            self.see("replay")
        browser.tab_to("Why")
        browser.type("it is back")
        browser.press(f"Replay {count} letters")
        assert browser.path().startswith("/replays/")
        # The script shows it without loading the page again, and loads it once it is over.
        browser.until("document.querySelector('h1 .badge').innerText == 'finished'")
        figures = browser.run("Object.fromEntries([...document.querySelectorAll('[data-figure]')].map(e => "
                              "[e.dataset.figure, e.innerText]))")
        assert figures == {"sent": str(count), "succeeded": str(count), "failed": "0", "left": "0"}, figures

    def replay(self) -> None:
        browser = self.browser
        self.find("the database was away")
        self.replay_all(PASSING)
        self.see("replayed")
        browser.press("Replays")
        assert f"{PASSING} took effect" in browser.text()
        self.see("replays")

    def fail_again(self) -> None:
        """What fails again stops a replay; it can be resumed."""
        browser = self.browser
        self.find("<script>")
        browser.press("Replay these…")
        browser.press(f"Replay {USELESS} letters")
        browser.until("document.querySelector('h1 .badge').innerText == 'stopped'")
        assert f"1 failed again. {USELESS - 1} letters were not sent." in browser.text(), browser.text()
        self.see("stopped")
        browser.press("Resume")
        browser.until("document.querySelector('h1 .badge').innerText == 'stopped'")

    def discard(self) -> None:
        browser = self.browser
        self.find("<script>")
        browser.tab_to(browser.run("document.querySelector('td.tick input').getAttribute('aria-label')"))
        browser.key(" ")
        browser.press("Discard the ticked…")
        assert "Discard 1 letter" in browser.text()
        self.see("discard")
        browser.tab_to("Why")
        browser.key("Enter")
        assert browser.path().startswith("/discard?"), "a reason is needed"
        browser.type("sent anew")
        browser.press("Discard 1 letter")
        assert "1 letter discarded" in browser.text()
        self.see("discarded")
        browser.press("Undo")
        assert "1 letter restored" in browser.text()

    def take_in(self) -> None:
        """Letters that were exported elsewhere: from the clipboard, and from a file."""
        browser, run = self.browser, self.place.run
        lines = browser.run("fetch('/export?status=all&contains=the+database+was+away').then(answer => answer.text())")
        letter = json.loads(lines.splitlines()[0])
        for way in ("pasted", "of a file"):
            letter["headers"] |= {"caramelo-letter-id": uuid.uuid4().hex[:16], "caramelo-detail": f"{run}x: it is {way}"}
            browser.open(self.place.url + "/letters")
            browser.press("Import…")
            if way == "pasted":
                self.see("import")
                browser.tab_to("Or lines")
                browser.type("no letter")
                browser.press("Import")
                assert "none was imported" in browser.text()
                browser.open(self.place.url + "/import")
                browser.tab_to("Or lines")
                browser.type(json.dumps(letter))
                browser.press("Import")
            else:
                with tempfile.NamedTemporaryFile("w", suffix=".jsonl") as file:
                    file.write(json.dumps(letter) + "\n")
                    file.flush()
                    browser.choose("#f-file", file.name)
                    browser.press("Import")
            assert "1 letter imported" in browser.text(), browser.text()
            for _ in range(50):
                self.find(f"it is {way}")
                if "1 letter" in browser.text():
                    break
            browser.press(f"{run}x: it is {way}")

    def without_scripts(self) -> None:
        browser = self.browser
        browser.call("Emulation.setScriptExecutionDisabled", value=True)
        browser.call("Page.navigate", url=self.place.url + "/replays")
        browser.until(f"document.body.innerText.includes('{PASSING} took effect')")
        browser.call("Emulation.setScriptExecutionDisabled", value=False)

    def everything(self) -> None:
        before = self.place.confirmed()
        self.log_in()
        self.edit()
        self.replay()
        self.fail_again()
        self.discard()
        self.take_in()
        self.without_scripts()
        end = time.monotonic() + HANG
        while self.place.confirmed() != before + PASSING + BROKEN and time.monotonic() < end:
            time.sleep(0.5)
        assert self.place.confirmed() == before + PASSING + BROKEN, "the report's figures don't add up"
        self.browser.open(self.place.url + "/")
        self.browser.press("Log out")
        assert self.browser.path() == "/login"
        strangers = [url for url in self.browser.requests
                     if not url.startswith((self.place.url + "/", "about:", "chrome"))]
        assert not strangers, f"asked of others: {strangers}"
        # The one wrong token is answered with 401 and what is no letter with 400, which browsers tell.
        expected = ("status of 401", "status of 400 (Bad Request) " + self.place.url + "/import")
        complaints = [text for text in self.browser.complaints if not any(part in text for part in expected)]
        assert not complaints, f"the browser complains: {complaints}"


def main() -> None:
    if not shutil.which("chromium"):
        print("skipped: the page of the dead letters: there is no chromium; ./dev test pages installs it")
        return
    pictures = pathlib.Path(sys.argv[2]) if len(sys.argv) > 2 else None
    if pictures:
        pictures.mkdir(parents=True, exist_ok=True)
    place = Place(sys.argv[1])
    try:
        place.wait()
        place.fill()
        browser = Browser()
        try:
            browser.look()
            check = Check(place, browser, pictures)
            check.everything()
            print(f"{check.pages} pages by keyboard, on a desk and a phone, by day and by night; "
                  f"{len(browser.requests)} requests, none to others")
        finally:
            browser.close()
    finally:
        place.close()


if __name__ == "__main__":
    main()
