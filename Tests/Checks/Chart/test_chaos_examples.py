"""Checks that the manual's examples for Chaos Mesh and Litmus crash containers that the chart has."""

import re

import yaml

import chart

MANUAL = chart.ROOT / "docs" / "operating" / "chaos-tools.md"


def check(report) -> None:
    report.heading("the manual's chaos examples crash the chart's containers")
    texts = re.findall(r"<<'END'\n(.*?)^END$", MANUAL.read_text(encoding="utf-8"), re.DOTALL | re.MULTILINE)
    mesh, litmus = (yaml.safe_load(text)["spec"] for text in texts)
    pods = [found["spec"]["template"] for found in chart.render(values={"assistant": {"enabled": True}})
            if found["kind"] in ("Deployment", "StatefulSet")]

    def containers(labels: dict) -> set:
        return {pod["spec"]["containers"][0]["name"] for pod in pods
                if labels.items() <= pod["metadata"]["labels"].items()}

    # Deleting a pod crashes nothing, and by force it may start two servers on one volume.
    fault = mesh["podChaos"]
    report.equal(fault["action"], "container-kill", "Chaos Mesh's fault")
    report.equal(set(fault["containerNames"]), containers(fault["selector"]["labelSelectors"]), "its containers")

    (fault,) = litmus["experiments"]
    settings = {variable["name"]: variable["value"] for variable in fault["spec"]["components"]["env"]}
    label, value = litmus["appinfo"]["applabel"].split("=")
    report.equal((fault["name"], settings["SIGNAL"]), ("container-kill", "SIGKILL"), "Litmus' fault")
    report.equal({settings["TARGET_CONTAINER"]}, containers({label: value}), "its container")
