"""Adds a query and a service to a copy of the sources, and checks what the generators make of them."""

import json
import re
import shutil

import pytest

from harness import ROOT, output_of, run

QUERY = {"key": "query.secrets", "kind": "query", "queues": ["stats.queries"], "senders": ["operator"],
         "exchange": "bookings", "internal": False, "title": "Secrets query", "summary": "List the secrets."}
TOPOLOGY = {
    "bindings": [{"source": "bookings", "key": "query.secrets", "destination": "stats.queries", "type": "queue"}],
    "queues": [{"name": "luggage.checked", "kind": "guarded", "summary": "Checked luggage."}],
    "arguments": [{"queue": "luggage.checked", "name": "x-queue-type", "text": "quorum"}],
}
SERVICE = "luggage:\n  queues: [luggage.checked]\n  servers: []\n  publishes: []\n  exchanges: [amq.default]\n"


@pytest.fixture
def sources(checkout):
    output_of("cp", "-r", "--parents", "k8s", "docker-compose.yml", "Shared/Packaging", "Shared/AsyncAPI",
              "Shared/Drivers/Management", checkout, cwd=ROOT)
    return checkout


def edit(path, change):
    path.write_text(json.dumps(change(json.loads(path.read_bytes()))))


def failure_of(*command):
    done = run(*command)
    assert done.returncode != 0
    return done.stdout + done.stderr


def test_new_query_and_service(sources):
    contract, chart = sources / "Shared/AsyncAPI", sources / "helm/caramelo/files"
    edit(contract / "routes.json", lambda routes: [*routes, QUERY])
    edit(contract / "topology.json", lambda old: old | {kind: old[kind] + rows for kind, rows in TOPOLOGY.items()})
    shutil.copy(contract / "schemas/query.flight.answer.json", contract / "schemas/query.secrets.answer.json")
    with open(chart / "services.yaml", "a") as services:
        services.write(SERVICE)

    for name in "asyncapi", "definitions", "lists":
        generator = sources / f".dev/generate/{name}.py"
        assert "./dev generate" in failure_of(generator, "--check")
        output_of(generator)
        output_of(generator, "--check")

    assert "receiveQuerySecrets:" in (contract / "asyncapi.yaml").read_text()
    assert "schemas/query.secrets.answer.json" in (contract / "answers.yaml").read_text()
    definitions = json.loads((chart / "definitions.json").read_bytes()) | json.loads((chart / "permissions.json").read_bytes())
    assert [permission["user"] for permission in definitions["topic_permissions"]
            if permission["exchange"] == "bookings" and re.search(permission["write"], "query.secrets")] == ["operator", "chaos"]
    assert ("stats.queries", "query.secrets") in [(row["destination"], row["routing_key"]) for row in definitions["bindings"]]
    assert "luggage.checked.quarantine" in [queue["name"] for queue in definitions["queues"]]
    assert r"luggage\\.checked" in (chart / "alerts.yaml").read_text()
    assert "caramelo@luggage.service" in (sources / "Shared/Packaging/caramelo.target").read_text()
    assert "can't be a publisher's name" in failure_of(sources / "helm/publishers", "luggage")


def test_pattern_that_rabbitmq_would_refuse(sources):
    edit(sources / "Shared/AsyncAPI/routes.json", lambda routes: [*routes, QUERY | {"key": "query." + "s" * 1024}])
    assert "longer than 1024" in failure_of(sources / ".dev/generate/definitions.py")
