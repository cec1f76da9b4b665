"""An installation in which the scripts give the same answers on every machine."""

import contextlib
import socket
from collections.abc import Iterator
from pathlib import Path

from harness import HANG, Installation, Servers
from harness.servers import SCRIPT


@contextlib.contextmanager
def installation_for_scripts(servers: Servers, binaries: Path) -> Iterator[Installation]:
    with Installation.isolated(servers, binaries) as installation, socket.socket() as nobody:
        # Bound but not listening, so it refuses every connection.
        nobody.bind(("127.0.0.1", 0))
        installation.env.update(
            LC_ALL="C.UTF-8", USER="ana", HANG=str(HANG), NO_BROKER=f"amqp://127.0.0.1:{nobody.getsockname()[1]}/",
            HTTP_HOST="127.0.0.1", HTTP_PORT="0", LOG_FORMAT="json",
            # For the private servers of caramelo-chaos.
            CARAMELO_TEST_SERVERS=str(SCRIPT), CARAMELO_TEST_BINARIES=str(binaries), CARAMELO_TEST_FOLDER=str(installation.folder),
            # Else recorded letters would be deleted some day.
            DEAD_LETTER_RETENTION="36500")
        yield installation
