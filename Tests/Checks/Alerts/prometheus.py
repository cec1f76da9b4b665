"""A Prometheus server that scrapes a deployment and evaluates the shipped rules."""

import contextlib
import json
import re
import urllib.parse

from deployment import ROOT, unused_port
from installation import WEB
from releases import HANG, wait_until

MILLISECONDS = {"m": 60_000, "h": 3_600_000, "d": 86_400_000}


class Prometheus:
    def __init__(self, deployment, name, scrapes_broker, speed=1):
        """`speed` divides the ranges, offsets and waiting times of the rules."""
        folder = deployment.folder / name
        folder.mkdir()
        rules = (ROOT / "helm/caramelo/files/alerts.yaml").read_text()
        (folder / "alerts.yaml").write_text(re.sub(
            r"(\[|for: |offset )(\d+)([mhd])", lambda found: f"{found[1]}{int(found[2]) * MILLISECONDS[found[3]] // speed}ms", rules))
        jobs = [{"job_name": "caramelo", "file_sd_configs": [{"files": [str(deployment.targets)], "refresh_interval": "1s"}]}]
        if scrapes_broker:
            broker = {"static_configs": [{"targets": [f"127.0.0.1:{deployment.metrics_port}"]}], "scrape_interval": "5s",
                      "scrape_timeout": "5s"}
            jobs += [{"job_name": "rabbitmq", **broker},
                     {"job_name": "rabbitmq-queues", "metrics_path": "/metrics/detailed", **broker,
                      "params": {"family": ["queue_coarse_metrics", "queue_metrics"]}}]
        (folder / "prometheus.yaml").write_text(json.dumps({
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"}, "rule_files": ["alerts.yaml"], "scrape_configs": jobs}))
        self.address = f"127.0.0.1:{unused_port()}"
        self.process = deployment.launch(name, ["prometheus", f"--config.file={folder}/prometheus.yaml",
                                                f"--storage.tsdb.path={folder}/data", f"--web.listen-address={self.address}"])
        wait_until("Prometheus has started", self.is_ready)

    def is_ready(self):
        with contextlib.suppress(OSError):
            return self.query("vector(1)")

    def get(self, path):
        with WEB.open(f"http://{self.address}/api/v1/{path}", timeout=HANG) as response:
            return json.load(response)["data"]

    def query(self, expression):
        """The labels of each resulting series."""
        return [series["metric"] for series in self.get(f"query?query={urllib.parse.quote(expression)}")["result"]]

    def rule_errors(self):
        return [rule["lastError"] for group in self.get("rules")["groups"] for rule in group["rules"] if rule.get("lastError")]
