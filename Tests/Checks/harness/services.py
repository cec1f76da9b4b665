"""Starts and stops the services."""

import contextlib
import os
import re
import secrets
import subprocess
import urllib.parse
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from .processes import HANG, ROOT, eventually
from .servers import WEB, Servers, psql, redis

_FACTS = yaml.safe_load((ROOT / "helm/caramelo/files/services.yaml").read_text(encoding="utf-8"))
SERVICES: list[str] = list(_FACTS)
DEFAULT_SERVICES = [name for name in SERVICES if not _FACTS[name].get("optional")]


class Service:
    """One replica."""

    def __init__(self, name: str, process: subprocess.Popen[bytes], log: Path) -> None:
        self.name, self.process, self.log = name, process, log

    @property
    def url(self) -> str:
        """The replica's HTTP address, without a final slash. Waits until the replica has logged its port."""
        pattern = r'(?m)^(?=.*operations port).*"port":"(\d+)"'
        return "http://127.0.0.1:" + eventually(lambda: re.search(pattern, self._read_log()), f"{self.name} listens")[1]

    def wait_until_ready(self) -> "Service":
        eventually(self._is_ready, f"{self.name} is ready; see {self.log}")
        return self

    def stop(self) -> None:
        self.process.terminate()
        self.process.wait(HANG)

    def _is_ready(self) -> bool:
        with contextlib.suppress(OSError), WEB.open(f"{self.url}/readyz", timeout=HANG):
            return True
        return False

    def _read_log(self) -> str:
        status, text = self.process.poll(), self.log.read_text(errors="replace")
        if status is not None:
            pytest.fail(f"{self.name} has exited with status {status}:\n{text[-3000:]}")
        return text


class Installation(contextlib.ExitStack):
    """Services on a set of servers. Leaving its `with` block kills them.

    `env` has the servers' addresses, and a PATH with the programs. It is also the environment for commands and Bash checks.
    The services get nothing else from the caller's environment, whose settings would change their answers.
    """

    def __init__(self, servers: Servers, binaries: Path, name: str) -> None:
        super().__init__()
        self.servers, self.binaries, self.name = servers, binaries, name
        self.folder = servers.folder / name
        self.folder.mkdir()
        self.env = servers.env | {"PATH": f"{binaries}:{os.environ['PATH']}", "SAMPLE_DESTINATIONS": "1", "MAIL_WITHOUT_SERVER": "log"}
        self.services: list[Service] = []

    @classmethod
    @contextlib.contextmanager
    def isolated(cls, servers: Servers, binaries: Path, name: str | None = None) -> Iterator["Installation"]:
        """An installation with short retry delays and its own virtual host and databases. No service is started yet."""
        name, shared = name or f"check_{secrets.token_hex(4)}", servers.env
        with cls(servers, binaries, name) as installation:
            servers.api("PUT", "vhosts", name)
            installation.callback(servers.api, "DELETE", "vhosts", name)
            psql(shared["DATABASE_URL"], f"CREATE DATABASE {name}")
            installation.callback(psql, shared["DATABASE_URL"], f"DROP DATABASE {name} WITH (FORCE)")
            redis_url = _claim_redis_database(shared["REDIS_URL"])
            installation.callback(redis, redis_url, "FLUSHDB")
            installation.env.update(AMQP_URL=_with_path(shared["AMQP_URL"], name), REDIS_URL=redis_url,
                                    DATABASE_URL=_with_path(shared["DATABASE_URL"], name), FAST_RETRY="1")
            yield installation

    def launch(self, log: Path, *command: str | Path, **settings: str) -> subprocess.Popen[bytes]:
        """Starts any program in the background."""
        with log.open("wb") as output:
            # The servers' guard finds the process by its working directory.
            process = subprocess.Popen(command, env=self.env | settings, cwd=self.servers.folder / "services",
                                       stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def start(self, name: str, **settings: str) -> Service:
        """Starts one more replica of a service, without waiting for it."""
        log = self.folder / f"{name}-{len(self.services)}.log"
        settings = {"HTTP_HOST": "127.0.0.1", "HTTP_PORT": "0", "LOG_FORMAT": "json"} | settings
        self.services.append(Service(name, self.launch(log, self.binaries / name, **settings), log))
        return self.services[-1]

    def start_all(self, names: list[str] = SERVICES) -> None:
        """Starts a replica of each service, and waits until all are ready."""
        for service in [self.start(name) for name in names]:
            service.wait_until_ready()

    def stop_all(self) -> None:
        for service in self.services:
            service.process.terminate()
        for service in self.services:
            service.process.wait(HANG)


def _with_path(url: str, path: str) -> str:
    return urllib.parse.urlsplit(url)._replace(path=f"/{path}").geturl()


def _claim_redis_database(server: str) -> str:
    for number in range(1, 16):
        url = _with_path(server, str(number))
        if redis(url, "SETNX", "taken", "1") == "1":
            return url
    raise AssertionError("Redis has no free database")
