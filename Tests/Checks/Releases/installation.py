"""An installation in which the scripts give the same answers on every machine."""

import contextlib
import json
import socket
from collections.abc import Iterator
from pathlib import Path

from Checkout.mailboxes import Mail, Mailboxes
from harness import HANG, Installation, Servers
from harness.servers import SCRIPT


@contextlib.contextmanager
def installation_for_scripts(servers: Servers, binaries: Path, recording: str | None = None) -> Iterator[Installation]:
    """A recording is made and loaded under one name, because stats takes another virtual host for another installation."""
    name = recording and recording.replace(".", "_")
    with Installation.isolated(servers, binaries, name) as installation, socket.socket() as nobody:
        # Bound but not listening, so it refuses every connection.
        nobody.bind(("127.0.0.1", 0))
        installation.env.update(
            LC_ALL="C.UTF-8", USER="ana", HANG=str(HANG), NO_BROKER=f"amqp://127.0.0.1:{nobody.getsockname()[1]}/",
            HTTP_HOST="127.0.0.1", HTTP_PORT="0", LOG_FORMAT="json",
            # For the private servers of caramelo-faults.
            CARAMELO_TEST_SERVERS=str(SCRIPT), CARAMELO_TEST_BINARIES=str(binaries), CARAMELO_TEST_FOLDER=str(installation.folder),
            # Else recorded letters would be deleted some day.
            DEAD_LETTER_RETENTION="36500")
        yield installation


class MailLog:
    """Writes a JSON line for each mail. Its `kind` is `booked` or `cancelled` by its calendar entries, or `other`."""

    def __init__(self, path: Path) -> None:
        self.path = path
        path.touch()

    def append(self, mail: Mail) -> None:
        kind = "other" if not mail.departures else "booked" if any(mail.departures.values()) else "cancelled"
        with self.path.open("a", encoding="utf-8") as file:
            file.write(json.dumps({"to": mail.recipient, "id": mail.message_id, "kind": kind}) + "\n")


@contextlib.contextmanager
def mail_server(installation: Installation) -> Iterator[Mailboxes]:
    """Receives the mails of the notifiers that start later. Scripts find the mails in the file mails.jsonl."""
    with Mailboxes() as mailboxes:
        mailboxes.mails = MailLog(installation.folder / "mails.jsonl")
        installation.env.update(SMTP_URL=mailboxes.url, MAIL_FROM="bookings@example.com")
        try:
            yield mailboxes
        finally:
            mailboxes.shutdown()
