"""An operator works on dead letters by the keyboard alone: corrects some, replays others, and discards the rest."""

import json
import time
import uuid

import pytest

from harness import eventually

SERVICE = "dead-letter"
QUEUE = "booking-intake.requests"
# Letters of each kind.
PASSING, BROKEN, USELESS = 300, 5, 195
REQUEST = {"passenger_name": "Ana Gómez", "passenger_age": 9, "email": "ana@example.com", "destination": "Santa Marta", "has_pet": False}
DIFF = "[...document.querySelectorAll('.diff del, .diff ins')].map(e => e.innerText.trim())"
CORRECTION = ['-   "passenger_age": "nine",', '+   "passenger_age": 9,']


class Letters:
    """The letters of one test. Their errors begin with a tag."""

    def __init__(self, browser, publish):
        self.browser, self.publish, self.tag = browser, publish, uuid.uuid4().hex[:8] + "x"

    def add(self, body, reason, error):
        self.publish(QUEUE, body, "dead-letters", {
            "caramelo-queue": QUEUE, "caramelo-reason": reason, "caramelo-detail": f"{self.tag}: {error}", "caramelo-attempts": 6,
            "caramelo-service": "booking-intake", "caramelo-failed-at": time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime()),
            "caramelo-exchange": "bookings", "caramelo-routing-key": "booking.request", "x-theirs": "<img src=x onerror=alert(1)>"})

    def wait_for(self, count):
        """Waits until so many are stored, and returns their export."""
        lines = f"fetch('/export?status=all&contains={self.tag}').then(answer => answer.text()).then(text => text.match(/.+/g) || [])"
        self.browser.until(f"{lines}.then(lines => lines.length >= {count})")
        return self.browser.run(lines)

    def find(self, text):
        self.browser.open("/letters")
        self.browser.fill("Search", f"{self.tag}: {text}")
        self.browser.submit()


@pytest.fixture
def letters(browser, publish, token):
    browser.open("/login")
    browser.fill("Your name", "Ana")
    browser.fill("Token", token)
    browser.press("Log in")
    return Letters(browser, publish)


def test_login_and_logout(browser, token):
    browser.expected_complaints.append("status of 401")
    browser.open("/")
    browser.press("Log in")
    browser.assert_readable("login")
    browser.fill("Your name", "Ana")
    browser.fill("Token", "not the token")
    browser.press("Log in")
    assert "The token is incorrect." in browser.text()
    browser.fill("Token", token)
    browser.press("Log in")
    assert browser.path() == "/" and "Ana" in browser.text()
    browser.press("Log out")
    assert browser.path() == "/login"


def test_edit_and_replay(browser, letters, confirming):
    for number in range(BROKEN):
        letters.add(REQUEST | {"passenger_age": "nine", "request_id": f"{letters.tag}-{number}"}, "unexpected_fields",
                    f"passenger_age must be an integer ({number})")
    letters.wait_for(BROKEN)
    letters.find("passenger_age")
    browser.assert_readable("letters")
    browser.press(f"{letters.tag}: passenger_age must be an integer (0)")
    assert browser.run("document.querySelector('.wrong mark').innerText").startswith("✘"), "no field is marked"
    browser.assert_readable("letter")
    browser.press("Edit…")
    browser.assert_readable("edit")
    browser.tab_to("Body")
    text = browser.run("document.activeElement.value")
    browser.run("document.activeElement.select()")
    browser.type(text.replace('"nine"', "9"))
    browser.press("Check")
    assert browser.run(DIFF) == CORRECTION
    assert "The body is a valid booking.request" in browser.text()
    browser.assert_readable("diff")
    browser.fill("Why", "a number was meant")
    browser.press("Save")
    assert "edited by Ana" in browser.text() and "a number was meant" in browser.text()
    browser.assert_readable("edited")
    set_field(browser, letters, 1)
    letters.find("passenger_age")
    edit_all(browser, letters, BROKEN - 2)
    letters.find("passenger_age")
    with confirming(BROKEN):
        replay_all(browser, BROKEN)


def set_field(browser, letters, number: int) -> None:
    letters.find(f"passenger_age must be an integer ({number})")
    browser.press(f"{letters.tag}: passenger_age must be an integer ({number})")
    browser.press("Edit…")
    browser.fill("Or set a field", "passenger_age=9")
    browser.press("Check")
    assert browser.run(DIFF) == CORRECTION
    browser.press("Save")
    assert "edited by Ana" in browser.text()


def edit_all(browser, letters, count: int) -> None:
    """One change for all letters that are shown, of which so many are not fixed yet."""
    browser.press("Edit these…")
    assert f"Edit {BROKEN} letters" in browser.text()
    browser.assert_readable("change")
    browser.press("Preview")
    assert "Specify a change." in browser.text()
    for value, outcome in (("nobody", "Nothing would be changed"), ("9", f"{count} letters would be changed, {count} of them valid")):
        browser.fill("Set", f"passenger_age={value}")
        browser.press("Preview")
        assert outcome in browser.text()
        browser.assert_readable("preview")
        if value != "9":
            assert "still not valid" in browser.text()
            browser.press("Continue editing")
    assert browser.run(DIFF) == CORRECTION * count
    browser.fill("Why", "all alike")
    browser.press(f"Edit {count} letters")
    assert f"{count} letters edited" in browser.text()
    browser.assert_readable("changed")
    browser.press("Undo")
    assert f"{count} letters restored" in browser.text()
    letters.find("passenger_age")
    browser.press("Edit these…")
    browser.tab_to("jq program")
    browser.key("Enter")
    browser.fill("Program", ".passenger_age = ")
    browser.press("Preview")
    assert "syntax error" in browser.text()
    browser.fill("Program", ".passenger_age = 9")
    browser.press("Preview")
    browser.press(f"Edit {count} letters")
    assert f"{count} letters edited" in browser.text()


def replay_all(browser, count: int) -> None:
    """Replays the letters that are shown."""
    browser.press("Replay these…")
    assert f"Replay {count} letters" in browser.text()
    browser.assert_readable("replay")
    browser.fill("Why", "it is back")
    browser.press(f"Replay {count} letters")
    assert browser.path().startswith("/replays/")
    # The script shows it without loading the page again, and loads it once it is over.
    browser.until("document.querySelector('h1 .badge').innerText == 'finished'")
    figures = browser.run("Object.fromEntries([...document.querySelectorAll('[data-figure]')].map(e => "
                          "[e.dataset.figure, e.innerText]))")
    assert figures == {"sent": str(count), "succeeded": str(count), "failed": "0", "left": "0"}, figures


def test_replay_of_one_kind(browser, letters, confirming):
    letters.add("{", "not_json_object", "this one stays")
    for number in range(PASSING):
        letters.add(REQUEST | {"request_id": f"{letters.tag}-{number}"}, "retries_exhausted", f"the database was away for {number + 10} s")
    letters.wait_for(PASSING + 1)
    letters.find("the database was away")
    with confirming(PASSING):
        replay_all(browser, PASSING)
    browser.assert_readable("replayed")
    browser.press("Replays")
    assert f"{PASSING} took effect" in browser.text()
    browser.assert_readable("replays")

    browser.call("Emulation.setScriptExecutionDisabled", value=True)
    browser.call("Page.navigate", url=browser.url + "/replays")
    browser.until(f"document.body.innerText.includes('{PASSING} took effect')")
    browser.call("Emulation.setScriptExecutionDisabled", value=False)


def test_letters_that_fail_again_stop_a_replay_and_can_be_discarded(browser, letters):
    for number in range(USELESS):
        letters.add(f"<script>alert({number})</script>", "not_json_object", "<script>alert(1)</script>")
    letters.wait_for(USELESS)
    browser.open("/")
    browser.assert_readable("groups")
    letters.find("<script>")
    browser.press("Replay these…")
    browser.press(f"Replay {USELESS} letters")
    browser.until("document.querySelector('h1 .badge').innerText == 'stopped'")
    assert f"1 failed again. {USELESS - 1} letters not sent." in browser.text()
    browser.assert_readable("stopped")
    browser.press("Resume")
    browser.until("document.querySelector('h1 .badge').innerText == 'stopped'")

    letters.find("<script>")
    browser.tab_to(browser.run("document.querySelector('td.tick input').getAttribute('aria-label')"))
    browser.key(" ")
    browser.press("Discard selected…")
    assert "Discard 1 letter" in browser.text()
    browser.assert_readable("discard")
    browser.tab_to("Why")
    browser.key("Enter")
    assert browser.path().startswith("/discard?"), "a reason is needed"
    browser.type("sent anew")
    browser.press("Discard 1 letter")
    assert "1 letter discarded" in browser.text()
    browser.assert_readable("discarded")
    browser.press("Undo")
    assert "1 letter restored" in browser.text()


def test_searched_text_stays_out_of_urls(browser, letters, tmp_path):
    for number in range(51):
        letters.add(f"Berta {number}", "not_json_object", "Zuluaga")
    letters.wait_for(51)
    letters.find("Zuluaga")
    browser.press("Next page")
    assert "1 letter on this page" in browser.text()
    browser.press("First page")
    for action, way_back in ("Replay", "See these letters"), ("Edit", "Cancel"), ("Discard", "Cancel"):
        browser.press(f"{action} these…")
        assert f"{action} 51 letters" in browser.text()
        browser.press(way_back)
        assert browser.run("document.querySelector('[name=contains]').value") == f"{letters.tag}: Zuluaga"
    browser.call("Page.setDownloadBehavior", behavior="allow", downloadPath=str(tmp_path))
    browser.tab_to("Export")
    browser.key("Enter")
    file = tmp_path / "dead-letters.jsonl"
    eventually(lambda: file.exists() and len(file.read_text().splitlines()) == 51, "the export has the letters that were found")
    assert not [url for url in browser.requests if "Zuluaga" in url]


def test_import_refuses_what_is_no_letter(browser, letters):
    browser.expected_complaints.append(f"status of 400 (Bad Request) {browser.url}/import")
    browser.open("/import")
    browser.assert_readable("import")
    browser.fill("Or paste lines", "no letter")
    browser.press("Import")
    assert "nothing was imported" in browser.text()


@pytest.mark.parametrize("source", ["clipboard", "file"])
def test_import_of_an_export(browser, letters, tmp_path, source):
    letters.add(REQUEST | {"request_id": letters.tag}, "retries_exhausted", "the database was away")
    letter = json.loads(letters.wait_for(1)[0])
    letter["headers"] |= {"caramelo-letter-id": uuid.uuid4().hex[:16], "caramelo-detail": f"{letters.tag}: imported"}
    browser.open("/letters")
    browser.press("Import…")
    if source == "clipboard":
        browser.fill("Or paste lines", json.dumps(letter))
    else:
        (tmp_path / "letters.jsonl").write_text(json.dumps(letter) + "\n")
        browser.choose("#f-file", tmp_path / "letters.jsonl")
    browser.press("Import")
    assert "1 letter imported" in browser.text()
    letters.wait_for(2)
    letters.find("imported")
    browser.press(f"{letters.tag}: imported")
