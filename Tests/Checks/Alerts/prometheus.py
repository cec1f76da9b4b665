"""A Prometheus server that scrapes a deployment and evaluates the shipped rules."""

import contextlib
import json
import re
import urllib.parse
from typing import Any

from harness import HANG, ROOT, WEB, eventually

from .deployment import Deployment, unused_port

MILLISECONDS = {"m": 60_000, "h": 3_600_000, "d": 86_400_000}


class Prometheus:
    def __init__(self, deployment: Deployment, name: str, scrapes_broker: bool, speed: int = 1, configuration: str = "") -> None:
        """`speed` divides the ranges, offsets and waiting times of the rules. `configuration` replaces the generated file."""
        folder = deployment.folder / name
        folder.mkdir()
        rules = (ROOT / "helm/caramelo/files/alerts.yaml").read_text()
        (folder / "alerts.yaml").write_text(re.sub(
            r"(\[|for: |offset )(\d+)([mhd])", lambda found: f"{found[1]}{int(found[2]) * MILLISECONDS[found[3]] // speed}ms", rules))
        jobs: list[Any] = [{"job_name": "caramelo", "file_sd_configs": [{"files": [str(deployment.targets)], "refresh_interval": "1s"}]}]
        if scrapes_broker:
            broker = {"static_configs": [{"targets": [f"127.0.0.1:{deployment.metrics_port}"]}], "scrape_interval": "5s",
                      "scrape_timeout": "5s"}
            jobs += [{"job_name": "rabbitmq", **broker},
                     {"job_name": "rabbitmq-queues", "metrics_path": "/metrics/detailed", **broker,
                      "params": {"family": ["queue_coarse_metrics", "queue_metrics"]}}]
        (folder / "prometheus.yaml").write_text(configuration or json.dumps({
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"}, "rule_files": ["alerts.yaml"], "scrape_configs": jobs}))
        self.address = f"127.0.0.1:{unused_port()}"
        self.process = deployment.launch(folder / "prometheus.log", "prometheus", f"--config.file={folder}/prometheus.yaml",
                                         f"--storage.tsdb.path={folder}/data", f"--web.listen-address={self.address}")
        eventually(self.is_ready, "Prometheus has started")

    def is_ready(self) -> bool:
        with contextlib.suppress(OSError):
            return bool(self.query("vector(1)"))
        return False

    def get(self, path: str) -> Any:
        with WEB.open(f"http://{self.address}/api/v1/{path}", timeout=HANG) as response:
            return json.load(response)["data"]

    def query(self, expression: str) -> list[dict[str, str]]:
        """The labels of each resulting series."""
        return [series["metric"] for series in self.get(f"query?query={urllib.parse.quote(expression)}")["result"]]

    def total(self, expression: str) -> float:
        """The sum of the resulting series."""
        return sum(float(series["value"][1]) for series in self.get(f"query?query={urllib.parse.quote(expression)}")["result"])

    def wait_for(self, expression: str) -> None:
        eventually(lambda: self.query(expression), f"Prometheus has {expression}")

    def wait_for_none(self, expression: str) -> None:
        def is_empty() -> bool:
            series = self.query(expression)
            assert not series, series
            return True

        eventually(is_empty, f"Prometheus has no {expression}")

    def rule_errors(self) -> list[str]:
        return [rule["lastError"] for group in self.get("rules")["groups"] for rule in group["rules"] if rule.get("lastError")]
