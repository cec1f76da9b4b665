"""The table of tiers covers all tests."""

import re

from harness import ROOT

DECLARATIONS = "".join((ROOT / ".dev" / name).read_text() for name in ("tiers.bash", "parts.bash", "lint.bash"))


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
