#!/usr/bin/python3
"""Rewrites the lists of services, queues and keys inside files that are otherwise written by hand.

These files are used without the rest of the project, so they can't read the sources themselves.
Tests/Checks/Dev/test_services.py checks the files that need a hand-written entry for each service.
"""

import json
import re
import sys

import yaml

sys.dont_write_bytecode = True

import output  # noqa: E402
import publishers  # noqa: E402
from services import ALL, DEFAULT, OPTIONAL  # noqa: E402

ALERTS = "helm/caramelo/files/alerts.yaml"
PIPELINE = "helm/caramelo/files/dashboards/pipeline.json"
QUEUES = yaml.safe_load((output.ROOT / "Shared" / "AsyncAPI" / "queues.yaml").read_text(encoding="utf-8")).values()


def streams() -> str:
    """A regular expression for the streams, whose messages count as ready even after they have been read."""
    return "|".join(channel["address"].replace(".", "[.]") + ".*" for channel in QUEUES
                    if channel["x-queue"]["arguments"]["x-queue-type"] == "stream")


def no_consumer_expression() -> str:
    """The expression of CarameloNoConsumer, as a YAML block."""
    # A stream is read only now and then. Retry and quarantine queues name no consumer. No booking waits for a health
    # query, so its queue wakes nobody.
    consumers = {channel["address"]: channel["x-queue"].get("consumer") for channel in QUEUES
                 if channel["x-queue"]["arguments"]["x-queue-type"] != "stream"
                 and not channel["address"].endswith(".health")}

    def consumer_count(services: list[str]) -> str:
        queues = "|".join(queue.replace(".", r"\\.") for queue, service in consumers.items() if service in services)
        return f'max by (namespace, vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{{queue=~"{queues}"}}[1m]))'

    lines = [f"{consumer_count(DEFAULT)} == 0"]
    for name in OPTIONAL:
        count, targets = consumer_count([name]), f'up{{service="{name}"}}'
        lines += [f"or ({count} == 0 and on (namespace) {targets})",
                  f"or ({count} == 0",
                  f'unless on (namespace) up{{service=~"{"|".join(ALL)}"}}',
                  f"and on () count(group by (namespace) ({targets}))",
                  f"> sum({count} > bool 0))"]
    return expression_block(lines)


def missing_service_expression() -> str:
    """The expression of CarameloServiceMissing, as a YAML block."""
    first, *others = each('label_replace(caramelo:installations unless on (namespace) up{service="NAME"}, '
                          '"service", "NAME", "", "")', DEFAULT)
    return expression_block([first, *(f"or {line}" for line in others)])


def expression_block(lines: list[str]) -> str:
    return ">-\n" + "".join(f"          {line}\n" for line in lines)


def wanted_units() -> str:
    """The lines of caramelo.target, with three units each."""
    units = [f"caramelo@{name}.service" for name in DEFAULT]
    return "".join(f"Wants={' '.join(units[start:start + 3])}\n" for start in range(0, len(units), 3))


def each(line: str, services: list[str]) -> list[str]:
    return [line.replace("NAME", name) for name in services]


def places() -> list[tuple[str, str, str]]:
    """Each file, a regular expression whose only group matches a list in it, and the list's new text."""
    return [
        (ALERTS, r"alert: CarameloNoConsumer\n(?: *#.*\n)* *expr: (.*\n(?: {10}.*\n)*)", no_consumer_expression()),
        (ALERTS, r"alert: CarameloServiceMissing\n(?: *#.*\n)* *expr: (.*\n(?: {10}.*\n)*)", missing_service_expression()),
        (ALERTS, r'"dead-letters\|\((.*?)\)', "|".join(ALL)),
        (ALERTS, r'\(up\{service=~"(.*?)"', "|".join(ALL)),
        (ALERTS, r'alert: CarameloPhantomConsumer\n(?:.*\n)*? +queue!~"(.*?)"', streams()),
        (ALERTS, r'messages_ready\{queue!~"retry[^|]*\|(.*?)"', streams()),
        (PIPELINE, r'messages_ready\{queue!~.*?quarantine\|(.*?)\\"', streams()),
        (PIPELINE, r'consumers\{queue!~.*?quarantine\|(.*?)\\"', streams()),
        (PIPELINE, r'\(up\{service=~\\"(.*?)\\"', "|".join(ALL)),
        ("helm/caramelo/values.schema.json", r'((?:^ {8}"[\w-]+": \{"\$ref": "#/\$defs/service"\},?\n)+)',
         ",\n".join(each('        "NAME": {"$ref": "#/$defs/service"}', ALL)) + "\n"),
        ("helm/publishers", r"^readonly RESERVED_NAMES='(.*)'", " ".join(publishers.RESERVED_NAMES)),
        *(("helm/publishers", rf"^readonly {name.upper()}='(.*)'", ", ".join(map(json.dumps, objects)))
          for name, objects in publishers.templates().items()),
        ("k8s/dev/kustomization.yaml", r"((?:^ +- [\w-]+=amqp:.*\n)+)",
         "".join(each("      - NAME=amqp://caramelo:caramelo@caramelo-rabbitmq:5672/\n", DEFAULT))),
        ("docker-compose.yml", r"dns_sd_configs:\n +- names: \[(.*)\]", ", ".join(ALL)),
        ("Shared/Packaging/stage", r"^readonly SERVICES=\((.*)\)", " ".join(ALL)),
        ("Shared/Packaging/caramelo-setup", r"^readonly SERVICES=\((.*)\)", " ".join(ALL)),
        ("Shared/Packaging/caramelo.target", r"((?:^Wants=.*\n)+)", wanted_units()),
        ("Shared/Packaging/caramelo@.service", r"says which: (.*)\.$", ", ".join(ALL)),
        ("Shared/Packaging/maintainer/prerm", r"for service in (.*); do", " ".join(ALL)),
    ]


def generate() -> output.Files:
    files: output.Files = {}
    for name, pattern, new in places():
        path = output.ROOT / name
        text = files.get(path) or path.read_text(encoding="utf-8")
        matches = list(re.finditer(pattern, text, re.MULTILINE))
        if len(matches) != 1:
            sys.exit(f"Error: {name} has {len(matches)} matches instead of 1 for this pattern of lists.py: {pattern}")
        start, end = matches[0].span(1)
        files[path] = text[:start] + new + text[end:]
    return files


if __name__ == "__main__":
    sys.exit(output.main(__doc__, generate))
