"""Private RabbitMQ, PostgreSQL and Redis servers."""

import base64
import contextlib
import json
import os
import shutil
import subprocess
import tempfile
import urllib.parse
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from .processes import HANG, ROOT, output_of

SCRIPT = ROOT / "Shared/Tools/Servers/servers"
# An HTTP client that ignores the environment's proxies.
WEB = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def psql(url: str, script: str) -> str:
    return output_of("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-d", url, input=script)


def redis(url: str, *arguments: str, input: str | None = None) -> str:
    return output_of("redis-cli", "-e", "--raw", "-u", url, *arguments, input=input).rstrip("\n")


class Servers:
    def __init__(self, folder: Path, settings: dict[str, str]) -> None:
        self.folder = folder
        self.settings = settings
        self.postgres_log = folder / "run/postgres.log"

    @classmethod
    @contextlib.contextmanager
    def started(cls, parent: Path, name: str, only: str | None = None, **settings: str) -> Iterator["Servers"]:
        """Runs all servers, or only one, in a new subfolder. Only the logs remain. `servers help` lists the settings."""
        folder = Path(tempfile.mkdtemp(prefix=f"{name}-", dir=parent))
        # Under root, PostgreSQL runs as another user.
        folder.chmod(0o755)
        (folder / "services").mkdir()
        servers = cls(folder, settings)
        # The guard removes the servers and the services when its input closes, even if this process is killed.
        with subprocess.Popen([SCRIPT, "guard", folder], stdin=subprocess.PIPE, start_new_session=True):
            try:
                servers.control("start", *([only] if only else []))
                yield servers
            finally:
                for log in folder.glob("run/*.log"):
                    shutil.copy(log, folder)

    @property
    def env(self) -> dict[str, str]:
        """AMQP_URL, ADMIN_URL, DATABASE_URL, REDIS_URL, and the ports."""
        return dict(line.split("=", 1) for line in (self.folder / "env").read_text().splitlines())

    def control(self, action: str, *arguments: str) -> str:
        """Runs a command of the script, for example `control("stop", "rabbitmq")`."""
        return output_of(SCRIPT, action, self.folder, *arguments, env=os.environ | self.settings)

    def api(self, method: str, /, *path: str, **body: Any) -> Any:
        """Calls RabbitMQ's management API, for example `api("PUT", "queues", "/", "name", durable=True)`."""
        url = "/".join([self.env["ADMIN_URL"], "api", *(urllib.parse.quote(part, safe="") for part in path)])
        data = json.dumps(body).encode() if method in ("PUT", "POST") else None
        headers = {"Authorization": "Basic " + base64.b64encode(b"guest:guest").decode(), "Content-Type": "application/json"}
        with WEB.open(urllib.request.Request(url, data, headers, method=method), timeout=HANG) as response:
            return json.loads(response.read() or "null")
