"""The programs that the chart's tests use. Most are installed on first use; a test is skipped if its program is unavailable."""

import shutil

import pytest

import chart
import tools
from harness import output_of, require


def installed(install, *arguments):
    try:
        return install(*arguments)
    except tools.Unavailable as error:
        pytest.skip(str(error))


@pytest.fixture(scope="session", autouse=True)
def helm():
    return installed(tools.helm)


@pytest.fixture(scope="session")
def kubectl():
    return installed(tools.kubectl)


@pytest.fixture(scope="session")
def kubernetes_validate():
    return installed(tools.from_pypi, "kubernetes-validate", "1.37.0") / "bin" / "kubernetes-validate"


@pytest.fixture(scope="session")
def checkov():
    return installed(tools.from_pypi, "checkov", "3.3.30") / "bin" / "checkov"


@pytest.fixture(scope="session")
def promtool():
    """Runs promtool, which must succeed."""
    require("promtool")
    return lambda *arguments: output_of("promtool", *arguments)


@pytest.fixture
def chart_copy(tmp_path):
    return shutil.copytree(chart.CHART, tmp_path / "caramelo")
