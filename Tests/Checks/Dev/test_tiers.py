"""The table of tiers covers all tests, and names only needs that exist."""

import re

from harness import ROOT, output_of

DECLARATIONS = "".join((ROOT / ".dev" / name).read_text() for name in ("tiers.bash", "parts.bash", "lint.bash"))
RELEASED_GROUPS = """quick demo services letters statistics faults examples broker pages releases chart kubernetes tools
    optimised chaos cluster updates users servers kubernetes-long kubernetes-ha kubernetes-ipv6 kubernetes-prod package shipped
    containers compose sanitizers fuzz kubernetes-keda""".split()


def test_released_group_names_still_select_parts():
    assert {line.split()[0] for line in output_of(ROOT / "dev", "test", "--list").splitlines()} >= set(RELEASED_GROUPS)


def test_every_swift_test_has_a_part():
    system = ROOT / "Tests/System"
    folders = {path.relative_to(system).parts[1] for path in system.glob("IntegrationTests/**/*.swift") if "@Test" in path.read_text()}
    assert folders == set(re.findall(r"tests_in (\w+)", DECLARATIONS))
    assert {path.name for path in system.iterdir()} <= set(re.findall(r"'\^(\w+)\\\.'", DECLARATIONS))


def test_every_python_test_has_a_part():
    files = list(ROOT.glob("Tests/Checks/*/test_*.py"))
    for command, marker in ("python_tests", ""), ("long_python_tests", r"mark\.long"):
        folders = {path.parent.name for path in files if re.search(marker, path.read_text())}
        assert folders == set("".join(re.findall(rf"\b{command}((?: [A-Z]\w+)+)", DECLARATIONS)).split())


def test_default_tier_installs_no_large_packages(checkout):
    with open(checkout / ".dev/setup.bash", "a") as script:
        script.write('setup() { say "$@"; }\n')
    large = {"default-jdk-headless", "golang-go", "chromium"}
    assert large <= set(output_of(checkout / "dev", "setup", "--all").split())
    assert not large & set(output_of(checkout / "dev", "setup").split())
