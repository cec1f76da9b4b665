"""Compares helm/caramelo/files/services.yaml with the files that need a hand-written entry for each service."""

import re

import yaml
from routes import ROUTES
from services import ALL, DEFAULT, OPTIONAL, SERVICES

from harness import ROOT, output_of


def read(path):
    return (ROOT / path).read_text(encoding="utf-8")


def test_package_products():
    assert set(re.findall(r'\.executable\(\s*name: "(.+?)"', read("Package.swift"))) == {*ALL, "bookings", "caramelo-chaos"}


def test_queue_consumers():
    queues = yaml.safe_load(read("Shared/AsyncAPI/queues.yaml")).values()
    assert {queue["x-queue"].get("consumer") for queue in queues} - {None} == set(ALL)


def test_compose_containers_and_profiles():
    containers = {name: facts for name, facts in yaml.safe_load(read("docker-compose.yml"))["services"].items()
                  if "CARAMELO_IMAGE" in facts["image"] and facts.get("profiles") != ["commands"]}
    assert set(containers) == set(ALL)
    assert {name for name in containers if "profiles" in containers[name]} == set(OPTIONAL)


def test_chart_values():
    values = yaml.safe_load(read("helm/caramelo/values.yaml"))
    assert set(values["services"]) == set(ALL)
    assert {name for name in ALL if values.get(name, {}).get("enabled") is False} == set(OPTIONAL)


def test_debian_settings():
    assert {path.stem for path in ROOT.glob("Shared/Packaging/settings/*.env")} == {*ALL, "common"}


def test_swift_harness():
    names = re.search(r"static let services = \[(.*?)\]", read("Shared/Tools/Harness/TestSystem.swift"), re.DOTALL)[1]
    assert set(re.findall(r'"(.+?)"', names)) == set(DEFAULT)


def test_scripts_read_the_same_list():
    assert output_of(ROOT / ".dev/list-services").split() == ALL
    assert output_of(ROOT / ".dev/list-services", "--default").split() == DEFAULT


def test_services_publish_only_known_keys():
    assert {key for facts in SERVICES.values() for key in facts["publishes"]} <= {route.key for route in ROUTES}
