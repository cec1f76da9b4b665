"""Runs the containers' commands with programs that only print their settings, and checks where they would listen."""

import os
import pathlib
import subprocess
import tempfile

import chart
import tools

# A pod's status.podIPs, and whether it has IPv6.
PODS = {"10.1.0.7": False, "fd00::7": True, "10.1.0.7,fd00::7": True, "fd00::7,10.1.0.7": True}


def check(report) -> None:
    report.heading("a container listens on IPv6 if its pod has such an address, and only then")
    objects = chart.render()
    for addresses, has_ipv6 in PODS.items():
        host = _setting(objects, "pricing", "pricing", "HTTP_HOST", addresses)
        report.equal(host, "::" if has_ipv6 else "0.0.0.0", f"pricing at {addresses}")
        flags = _setting(objects, "rabbitmq", "rabbitmq-server", "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", addresses)
        report.equal((flags.count('{ip,"::"}'), "delivery_limit" in flags), (2 if has_ipv6 else 0, True),
                     f"the broker at {addresses}")
    objects = chart.render(values={"defaults": {"env": {"HTTP_HOST": "0.0.0.0"}}})
    host = _setting(objects, "pricing", "pricing", "HTTP_HOST", "fd00::7")
    report.equal(host, "0.0.0.0", "a value of one's own wins")


def _setting(objects: list, component: str, program: str, name: str, addresses: str) -> str:
    """The value of a variable as the component's program gets it."""
    (container,) = (found["spec"]["template"]["spec"]["containers"][0] for found in objects
                    if found["kind"] in ("Deployment", "StatefulSet")
                    and found["metadata"]["name"] == f"caramelo-{component}")
    by_field = {"fieldRef": {"fieldPath": "status.podIPs"}}
    variables = {variable["name"]: addresses if variable.get("valueFrom") == by_field else variable.get("value", "")
                 for variable in container["env"]}
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder, program)
        file.write_text(f'#!/bin/sh\nprintf %s "${name}"\n', encoding="utf-8")
        file.chmod(0o755)
        variables["PATH"] = f"{folder}:{os.defpath}"
        return subprocess.check_output(container["args"], env=variables, text=True, timeout=tools.HANG)
