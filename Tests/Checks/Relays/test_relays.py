"""A full flight is cancelled, and the real Exim and Postfix must deliver every mail without a queue run."""

import socket
import subprocess
import time
from pathlib import Path

import pytest

from Checkout.shop import Shop, request
from harness import ROOT, Installation, eventually, require

PASSENGERS = 180


@pytest.fixture(params=["exim4", "postfix"])
def relay(request):
    """The relay's port, and the folder of its mailboxes."""
    require("mmdebstrap")
    root = ROOT / ".local/relays" / request.param
    with socket.create_server(("127.0.0.1", 0)) as unused:
        port = unused.getsockname()[1]
    server = subprocess.Popen([Path(__file__).with_name("relay"), request.param, root, str(port), str(PASSENGERS)])
    try:
        while server.poll() is None and not (root / "installed").exists():
            time.sleep(0.2)
        assert server.poll() is None
        yield port, root / "var/mail"
    finally:
        server.kill()
        server.wait()


def test_cancelled_flight_is_announced_at_once(relay, servers, binaries):
    port, mailboxes = relay

    def have_all(text):
        assert sum(text in path.read_bytes() for path in mailboxes.glob("guest*[0-9]") if "." not in path.name) == PASSENGERS
        return True

    with Installation.isolated(servers, binaries) as installation:
        for name in "booking-intake", "pricing", "notifier", "notifier":
            installation.start(name, SMTP_URL=f"smtp://127.0.0.1:{port}", MAIL_FROM="root@localhost", NOTIFY_LOCALE="en").wait_until_ready()
        shop = Shop(installation.env["AMQP_URL"])
        flight = {"flight_id": "full", "destination": "Cali", "departs_at": "2100-01-10T12:00:00Z", "seats": PASSENGERS}
        assert shop.ask("flight.schedule", flight)["ok"]
        for number in range(PASSENGERS):
            shop.send("booking.request", request(f"guest{number}", f"guest{number}@localhost", flight_id="full"), wants_reply=False)
        eventually(lambda: have_all(b": confirmed"), "all confirmations are delivered", interval=0.5)
        start = time.monotonic()
        assert shop.ask("flight.cancel", {"flight_id": "full"})["cancelled"] == PASSENGERS
        eventually(lambda: have_all(b"flight cancelled"), "all cancellations are delivered", interval=0.5)
        print(f"{PASSENGERS} cancellations were delivered in {time.monotonic() - start:.0f} s")
