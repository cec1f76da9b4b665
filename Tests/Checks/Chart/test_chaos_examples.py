"""Checks that the manual's examples for Chaos Mesh and Litmus crash containers that the chart has."""

import chart

from .support import here_documents

MESH, LITMUS = (document["spec"] for document in here_documents("docs/operating/chaos.md"))


def containers(labels):
    pods = [found["spec"]["template"] for found in chart.render(values={"assistant": {"enabled": True}})
            if found["kind"] in ("Deployment", "StatefulSet")]
    return {pod["spec"]["containers"][0]["name"] for pod in pods if labels.items() <= pod["metadata"]["labels"].items()}


def test_chaos_mesh():
    fault = MESH["podChaos"]
    # Deleting a pod crashes nothing, and by force it may start two servers on one volume.
    assert fault["action"] == "container-kill"
    assert set(fault["containerNames"]) == containers(fault["selector"]["labelSelectors"])


def test_litmus():
    (fault,) = LITMUS["experiments"]
    settings = {variable["name"]: variable["value"] for variable in fault["spec"]["components"]["env"]}
    label, value = LITMUS["appinfo"]["applabel"].split("=")
    assert (fault["name"], settings["SIGNAL"]) == ("container-kill", "SIGKILL")
    assert {settings["TARGET_CONTAINER"]} == containers({label: value})
