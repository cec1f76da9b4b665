"""How `./dev test` selects parts and sums up, in a copy whose parts only print."""

import json
import re

import pytest

from harness import output_of

from .conftest import commit


@pytest.mark.parametrize("arguments, status, parts, summary", [
    ("", 0, "Passing Reading", "The tests passed"),
    ("pages quick", 0, "Passing Skipping", "skipped: a page: no browser"),
    ("pages --no-skips", 1, "Skipping", "because some were skipped"),
    ("chart --no-skips", 0, "Partial", "some were left out"),
    ("kubernetes --no-skips", 1, "Impossible", "not run: kubernetes"),
    ("faults", 1, "Crashing Thorough", "failed: faults: Crashing"),
    ("ci", 1, "Skipping Crashing", "The tests failed"),
    ("release faults", 0, "Thorough", "The tests passed"),
    ("release chart", 1, "Partial", "unsupported: a cluster: no root"),
    ("--all", 1, "Passing Skipping Crashing Thorough Partial Impossible Reading", "The tests failed"),
    ("--all chart", 1, "Partial", "because some were skipped"),
    ("--all --debug", 2, "", "leave --debug out"),
    ("release", 1, "Thorough Partial Impossible", "because some were skipped"),
    ("long", 1, "Searching Lacking", "because some were skipped"),
    ("fuzz", 0, "Searching", "The tests passed"),
    ("release fuzz", 0, "Searching", "The tests passed"),
    ("leters", 2, "", "there is no tier or group leters"),
    ("ci kubernetes", 2, "", "has no part"),
    ("release --debug", 2, "", "leave --debug out"),
])
def test_selection_and_verdict(dev_test, arguments, status, parts, summary):
    actual_status, output, actual_parts = dev_test(arguments)
    assert (actual_status, actual_parts) == (status, parts), output
    assert summary in "\n".join(output.splitlines()[-4:])


def test_output_of_a_passing_part_is_only_in_the_log(dev_test, checkout):
    assert "a detail" not in dev_test("")[1]
    assert "a detail" in (checkout / ".local/test-logs/quick.log").read_text()
    assert "a detail" in dev_test("--verbose")[1]


def test_summary_has_the_duration_of_each_part_apart_from_the_builds(dev_test, checkout):
    (checkout / ".dev/tiers.bash").write_text("""
        prepare_parts() { SECONDS=$((SECONDS + 6000)); }
        declare_parts() { part edit quick none - First sleep 1; part edit quick none - Second sleep 1; }
    """)
    lines = re.findall(r"^ +(\d+):(\d\d)  (.*)$", dev_test("")[1], re.M)
    seconds = {name: 60 * int(minutes) + int(rest) for minutes, rest, name in lines}
    assert seconds["quick: First"] >= 1 and seconds["quick: Second"] >= 1
    assert 2 <= seconds["all parts together"] < 6000 <= seconds["setup and builds"]


@pytest.mark.parametrize("ends, status, builds", [
    (["kill -SEGV $$", "exit 0"], 0, 2),
    (["kill -SEGV $$", "kill -SEGV $$", "exit 0"], 1, 2),
    (["echo 'error: compile command failed due to signal 11'; exit 1", "exit 0"], 1, 1),
])
def test_only_a_crash_of_the_package_manager_repeats_the_build(dev_test, checkout, ends, status, builds):
    script = checkout / "Shared/Packaging/compile"
    script.parent.mkdir()
    cases = " ".join(f"{number}) {end} ;;" for number, end in enumerate(ends, 1))
    script.write_text(f"#!/bin/sh\necho build >>runs.log\ncase $(wc -l <runs.log) in {cases} esac\n")
    script.chmod(0o755)
    (checkout / ".dev/tiers.bash").write_text(
        "prepare_parts() { compile -c release; }; declare_parts() { part edit quick none - Passing true; }")
    actual_status, output, runs = dev_test("")
    assert (actual_status, runs.count("build")) == (status, builds), output
    assert ("repeating the build" in output) == (builds == 2)


def test_programs_are_release_builds_unless_debug_is_given(dev_test):
    assert ".build/release\n" in dev_test("faults --verbose")[1]
    assert ".build/debug\n" in dev_test("faults --verbose --debug")[1]


@pytest.fixture
def deployments(checkout):
    """Runs parts of the real table from a subfolder. Returns the option, kubeconfig and image that each check received."""
    with open(checkout / ".dev/needs.bash", "a") as script:
        script.write("prepare_parts() { :; }\n")
    for name, line in ("Kubernetes", "$1 $KUBECONFIG"), ("Containers", "docker"):
        check = checkout / "Tests/Checks" / name / "check"
        check.parent.mkdir(parents=True)
        check.write_text(f"#!/bin/sh\necho {line} $CARAMELO_IMAGE >>runs.log\n")
        check.chmod(0o755)
    (checkout / "helm/config").touch()

    def call(arguments, image="caramelo:check"):
        (checkout / "runs.log").write_text("")
        output_of("env", f"CARAMELO_IMAGE={image}", "../dev", "test", *arguments.split(), cwd=checkout / "helm")
        return (checkout / "runs.log").read_text().splitlines()
    return call


def test_relative_kubeconfig_becomes_absolute(deployments, checkout):
    config = (checkout / "helm/config").resolve()
    assert deployments("kubernetes-ha --kubeconfig config") == [f"--brokers {config} caramelo:check"]


def test_missing_kubeconfig_is_refused_before_any_part(dev_test):
    status, output, parts = dev_test("release --kubeconfig missing")
    assert (status, parts) == (2, "")
    assert "there is no file 'missing'" in output


def test_long_tests_use_the_given_cluster_and_image_only_for_keda(deployments, checkout):
    config = (checkout / "helm/config").resolve()
    others = "long kubernetes-ha kubernetes-ipv6 containers"
    command, keda = f"{others} kubernetes-keda --kubeconfig {config}", f"--keda {config} caramelo:check"
    assert deployments(command) == ["--brokers", "--ipv6", "--dual-stack", keda, "docker"]
    commit(checkout)
    deployments(others, image="")
    assert deployments(f"{command} --resume") == [keda]


@pytest.mark.parametrize("rate, sent, status", [(1, 900, 1), (100, 300, 1), (10, 6000, 0)])
def test_chaos_run_needs_enough_commands(checkout, dev_test, rate, sent, status):
    (checkout / ".dev/tiers.bash").write_text("""
        prepare_parts() { :; }
        run_verifier() { echo Valid && mkdir "$2" && cp report.json "$2"; }
        declare_parts() { part long chaos release - Run chaos; }
    """)
    report = {"setup": {"rate": rate}, "counts": {"commands": {"booking.request": sent - 50, "booking.cancel": 50}}}
    (checkout / "report.json").write_text(json.dumps(report))
    actual_status, output, _ = dev_test("long")
    assert (actual_status, "prove too little" in output) == (status, status == 1), output


@pytest.mark.parametrize("sustainable, rate", [(168, 42), (22, 10), (10, 10), (4, 4)])
def test_long_chaos_run_reaches_the_minimum_rate_if_the_machine_allows_it(checkout, dev_test, sustainable, rate):
    (checkout / ".dev/tiers.bash").write_text(f"""
        prepare_parts() {{ :; }}
        sustainable_rate() {{ echo {sustainable}; }}
        chaos() {{ echo "$@" >>runs.log; }}
        declare_parts() {{ part long chaos debug - Run long_chaos; }}
    """)
    assert dev_test("long")[2] == f"--seconds 600 --rate {rate}"
