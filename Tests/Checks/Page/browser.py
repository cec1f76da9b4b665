"""A headless Chromium, driven over the DevTools protocol as far as a test of pages needs it."""

import base64
import contextlib
import itertools
import json
import os
import pathlib

import pytest

from harness import HANG, WEB, eventually

from .looks import CONTRAST, LABELS, MENU_LINES, SCREENS


class Browser:
    """The tab of the Chromium with this profile, for the site at `url`. Collects what the tab logs and requests."""

    def __init__(self, profile: pathlib.Path, url: str) -> None:
        self.url, self.numbers = url, itertools.count(1)
        self.requests, self.complaints, self.expected_complaints = [], [], []
        file = profile / "DevToolsActivePort"
        port = eventually(lambda: file.exists() and file.read_text().split(), "Chromium listens")[0]
        tabs = eventually(lambda: [tab for tab in json.load(WEB.open(f"http://127.0.0.1:{port}/json", timeout=HANG))
                                   if tab["type"] == "page"], "Chromium has a tab")
        self.socket = pytest.importorskip("websocket").create_connection(
            tabs[0]["webSocketDebuggerUrl"], timeout=HANG, suppress_origin=True)
        for domain in ("Page", "Runtime", "Log", "Network"):
            self.call(f"{domain}.enable")
        self.look()

    def call(self, method: str, **parameters):
        number = next(self.numbers)
        self.socket.send(json.dumps({"id": number, "method": method, "params": parameters}))
        while True:
            message = json.loads(self.socket.recv())
            if message.get("id") == number:
                if "error" in message:
                    raise RuntimeError(f"{method}: {message['error']['message']}")
                return message.get("result", {})
            self._note(message)

    def _note(self, message) -> None:
        method, told = message.get("method"), message.get("params", {})
        if method == "Network.requestWillBeSent":
            self.requests.append(told["request"]["url"])
        elif method == "Log.entryAdded" and told["entry"]["level"] in ("error", "warning"):
            self.complaints.append(f"{told['entry']['text']} {told['entry'].get('url', '')}")
        elif method == "Runtime.exceptionThrown":
            self.complaints.append(told["exceptionDetails"].get("text", "exception"))
        elif method == "Runtime.consoleAPICalled" and told["type"] in ("error", "warning", "assert"):
            self.complaints.append(str(told["args"]))
        elif method == "Page.javascriptDialogOpening":
            self.complaints.append(f"a dialog: {told['message']}")

    def run(self, expression: str):
        """The value of an expression in the page."""
        answer = self.call("Runtime.evaluate", expression=expression, returnByValue=True, awaitPromise=True)
        if "exceptionDetails" in answer:
            raise RuntimeError(f"{expression}: {answer['exceptionDetails']}")
        return answer["result"].get("value")

    def until(self, expression: str) -> None:
        """Waits until an expression is true."""
        def holds() -> bool:
            with contextlib.suppress(RuntimeError):  # The page is being loaded.
                assert self.run(expression), self.text()[:600]
                return True
            return False

        eventually(holds, expression)

    def open(self, path: str) -> None:
        self.run("window.old = true")
        self.call("Page.navigate", url=self.url + path)
        self.until("!window.old && document.readyState == 'complete'")

    def back(self, text: str) -> None:
        """Goes back in the history, and waits until the page has a text."""
        self.run("history.back()")
        self.until(f"document.readyState == 'complete' && document.body.innerText.includes({json.dumps(text)})")

    def text(self) -> str:
        return self.run("document.body.innerText") or ""

    def path(self) -> str:
        return self.run("location.pathname + location.search")

    def key(self, name: str) -> None:
        code, number, text = {"Tab": ("Tab", 9, ""), "Enter": ("Enter", 13, "\r"), " ": ("Space", 32, " ")}[name]
        known = {"key": name, "code": code, "windowsVirtualKeyCode": number}
        self.call("Input.dispatchKeyEvent", type="keyDown", **known, **({"text": text} if text else {}))
        self.call("Input.dispatchKeyEvent", type="keyUp", **known)

    def type(self, text: str) -> None:
        self.call("Input.insertText", text=text)

    def fill(self, name: str, text: str) -> None:
        """Goes to a field by Tab, and replaces its text."""
        self.tab_to(name)
        self.run("document.activeElement.select()")
        self.type(text)

    def focused(self) -> str:
        """The focused element's name for people."""
        return self.run("(() => { const e = document.activeElement; return (e.labels && e.labels[0] ? e.labels[0].innerText"
                        " : e.getAttribute('aria-label') || e.innerText || '').trim() })()")

    def tab_to(self, name: str, most: int = 300) -> None:
        """Presses Tab until an element of that name has the focus, which must be visible."""
        for _ in range(most):
            self.key("Tab")
            if self.focused() == name:
                style = self.run("getComputedStyle(document.activeElement).outlineStyle")
                assert style != "none", f"the focus on {name!r} can't be seen"
                return
        raise AssertionError(f"Tab does not lead to {name!r} on {self.path()}")

    def choose(self, selector: str, file) -> None:
        """Gives a field a file, which is the part of it that no key leads to."""
        field = self.call("Runtime.evaluate", expression=f"document.querySelector({json.dumps(selector)})")["result"]
        self.call("DOM.setFileInputFiles", files=[str(file)], objectId=field["objectId"])

    def press(self, name: str) -> None:
        """Goes to a link or button by Tab, and follows it."""
        self.tab_to(name)
        self.submit()

    def submit(self) -> None:
        """Presses Enter, and waits for the next page."""
        self.run("window.old = true")
        self.key("Enter")
        self.until("!window.old && document.readyState == 'complete'")

    def look(self, width: int = 1280, height: int = 900, dark: bool = False) -> None:
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=width < 600)
        self.call("Emulation.setEmulatedMedia",
                  features=[{"name": "prefers-color-scheme", "value": "dark" if dark else "light"}])

    def assert_readable(self, name: str, *texts: str) -> None:
        """Waits for the texts, and checks the page's width, menu, contrast and labels on each kind of screen."""
        for text in texts:
            self.until(f"document.body.innerText.includes({json.dumps(text)})")
        for kind, screen in SCREENS.items():
            self.look(*screen)
            wide = self.run("document.documentElement.scrollWidth - document.documentElement.clientWidth")
            assert wide <= 0, f"{name} is {wide} pixels too wide for a {kind}"
            if screen[0] >= 1280:
                assert (lines := self.run(MENU_LINES)) == 1, f"{name}, {kind}: the menu takes {lines} lines"
            assert not (poor := self.run(CONTRAST)), f"{name}, {kind}: hard to read: {poor}"
            if folder := os.environ.get("CARAMELO_TEST_SCREENSHOTS"):
                os.makedirs(folder, exist_ok=True)
                data = self.call("Page.captureScreenshot", format="png", captureBeyondViewport=False)["data"]
                pathlib.Path(folder, f"{name}-{kind}.png").write_bytes(base64.b64decode(data))
        self.look()
        assert not (unnamed := self.run(LABELS)), f"{name}: without a name: {unnamed}"
