import contextlib
import json
import uuid

import pika
import pytest

from harness import HANG, eventually, output_of, require
from Live.users import connect

from .browser import Browser

# Root has no sandbox, and a container's /dev/shm is too small.
FLAGS = """--headless=new --no-sandbox --disable-gpu --disable-dev-shm-usage --no-proxy-server --remote-debugging-port=0
    --remote-allow-origins=* --no-first-run --disable-extensions --disable-background-networking --disable-component-update
    --disable-default-apps --disable-sync""".split()


@pytest.fixture(scope="session", autouse=True)
def chromium():
    require("chromium")


@pytest.fixture(scope="session")
def token():
    return "the token of this check"


@pytest.fixture(scope="module")
def tab(request, running, token, tmp_path_factory):
    """A browser for a new replica of the test module's SERVICE."""
    profile = tmp_path_factory.mktemp("chromium")
    # With the link to the other service's pages, each menu has its greatest length.
    links = {"FIGURES_PAGE_URL": "https://figures.example.com/", "LETTERS_PAGE_URL": "https://letters.example.com/"}
    replica = running.start(request.module.SERVICE, HTTP_ADMIN_TOKEN=token, **links)
    process = running.launch(profile / "output.log", "chromium", *FLAGS, f"--user-data-dir={profile}", "about:blank", HOME=str(profile))
    browser = Browser(profile, replica.wait_until_ready().url)
    with contextlib.closing(browser.socket):
        yield browser
    process.terminate()
    process.wait(HANG)
    replica.stop()


@pytest.fixture
def browser(tab):
    """Starts without cookies. Fails if a page requests anything from another site, or causes an unexpected complaint."""
    tab.call("Page.navigate", url="about:blank")
    tab.call("Network.clearBrowserCookies")
    yield tab
    requests, complaints, expected = tab.requests, tab.complaints, tab.expected_complaints
    tab.requests, tab.complaints, tab.expected_complaints = [], [], []
    assert not [url for url in requests if not url.startswith((tab.url + "/", "about:", "chrome", "data:"))]
    assert not [text for text in complaints if not any(part in text for part in expected)]


@pytest.fixture(scope="module")
def publish(running):
    """Publishes a message. A body that is not a string is sent as JSON."""
    def send(key, body, exchange="bookings", headers=None):
        properties = pika.BasicProperties(message_id=uuid.uuid4().hex, delivery_mode=2, content_type="application/json", headers=headers)
        text = body if isinstance(body, str) else json.dumps(body, ensure_ascii=False)
        channel.basic_publish(exchange, key, text.encode(), properties, mandatory=True)

    with connect(running.env["AMQP_URL"]) as connection:
        channel = connection.channel()
        channel.confirm_delivery()
        yield send


@pytest.fixture(scope="session")
def confirming(running):
    """A context after which the report must come to count exactly so many more confirmed bookings."""
    def report():
        return json.loads(eventually(lambda: output_of("bookings", "report", "--json", env=running.env), "stats answers"))

    @contextlib.contextmanager
    def context(count):
        expected = report()["bookings_confirmed"] + count
        yield
        eventually(lambda: report()["bookings_confirmed"] >= expected, f"the report has {expected} bookings", interval=0.5)
        assert report()["bookings_confirmed"] == expected

    return context
