"""A mail server that keeps what each mail's calendar entries say about their bookings."""

import email
import email.policy
import re
import socketserver
import threading
import time
from typing import NamedTuple


class Mail(NamedTuple):
    recipient: str
    message_id: str
    # By booking number: the departure as in `DTSTART`, or None for a cancelled booking.
    departures: dict
    text: str
    # The calendar entries' versions.
    sequences: list


class Mailboxes(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Conversation)
        self.mails = []
        # The reply to RCPT for an address, or for all addresses under "*".
        self.refusals, self.refused = {}, 0
        self.url = f"smtp://127.0.0.1:{self.server_address[1]}?starttls=never"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, request, client_address):
        """A killed replica resets its connections."""

    def departures(self):
        """What the last mail about each booking says."""
        return {number: departure for mail in list(self.mails) for number, departure in mail.departures.items()}


class Conversation(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 mail.example.com\r\n")
        for line in self.rfile:
            if line.upper().startswith(b"RCPT"):
                if refusal := self.server.refusals.get(re.search(r"<(.*)>", line.decode())[1], self.server.refusals.get("*")):
                    self.server.refused += 1
                    self.wfile.write(refusal.encode() + b"\r\n")
                    continue
            if line.upper().startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                self.receive()
            self.wfile.write(b"221 bye\r\n" if line.upper().startswith(b"QUIT") else b"250 ok\r\n")

    def receive(self):
        lines = []
        for line in self.rfile:
            if line == b".\r\n":
                self.server.mails.append(parse(b"".join(lines)))
                # A kill during this pause leaves the replica's work in doubt.
                return time.sleep(0.05)
            lines.append(line)


def parse(data):
    mail, departures, sequences = email.message_from_bytes(data, policy=email.policy.default), {}, []
    for part in mail.walk():
        if part.get_content_type() == "text/calendar":
            entry = part.get_content()
            sequences.append(int(re.search(r"(?m)^SEQUENCE:(\d+)", entry)[1]))
            number = int(re.search(r"(?m)^UID:\D*(\d+)", entry)[1])
            departures[number] = None if "METHOD:CANCEL" in entry else re.search(r"(?m)^DTSTART:(\w+)", entry)[1]
    return Mail(mail["to"].addresses[0].addr_spec, mail["message-id"], departures, mail.get_body(("plain",)).get_content(), sequences)
