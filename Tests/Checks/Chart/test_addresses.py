"""Runs the containers' commands with programs that only print their settings, and checks where they would listen."""

import os

import pytest

import chart
from harness import output_of


@pytest.fixture
def setting(tmp_path):
    def value(objects, component, program, name, addresses):
        """The value of a variable as the component's program gets it."""
        (container,) = (found["spec"]["template"]["spec"]["containers"][0] for found in objects
                        if found["kind"] in ("Deployment", "StatefulSet")
                        and found["metadata"]["name"] == f"caramelo-{component}")
        by_field = {"fieldRef": {"fieldPath": "status.podIPs"}}
        variables = {variable["name"]: addresses if variable.get("valueFrom") == by_field else variable.get("value", "")
                     for variable in container["env"]}
        (tmp_path / program).write_text(f'#!/bin/sh\nprintf %s "${name}"\n', encoding="utf-8")
        (tmp_path / program).chmod(0o755)
        return output_of(*container["args"], env=variables | {"PATH": f"{tmp_path}:{os.defpath}"})

    return value


@pytest.mark.parametrize("addresses, has_ipv6", [
    ("10.1.0.7", False), ("fd00::7", True), ("10.1.0.7,fd00::7", True), ("fd00::7,10.1.0.7", True)])
def test_containers_listen_on_ipv6_if_the_pod_has_it(setting, addresses, has_ipv6):
    objects = chart.render()
    assert setting(objects, "pricing", "pricing", "HTTP_HOST", addresses) == ("::" if has_ipv6 else "0.0.0.0")
    flags = setting(objects, "rabbitmq", "rabbitmq-server", "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", addresses)
    assert flags.count('{ip,"::"}') == (2 if has_ipv6 else 0)
    assert "delivery_limit" in flags


def test_a_given_host_wins(setting):
    objects = chart.render(values={"defaults": {"env": {"HTTP_HOST": "0.0.0.0"}}})
    assert setting(objects, "pricing", "pricing", "HTTP_HOST", "fd00::7") == "0.0.0.0"
