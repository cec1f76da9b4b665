import re

import pytest

from harness import ROOT


@pytest.fixture(scope="session")
def files():
    """The folder with the files of the release."""
    folder = ROOT / ".local/release"
    assert (folder / "SHA256SUMS").exists(), "run ./dev release"
    return folder


@pytest.fixture(scope="session")
def version():
    return re.search(r'"(.+)"', (ROOT / "Shared/Contract/Version.swift").read_text())[1]
