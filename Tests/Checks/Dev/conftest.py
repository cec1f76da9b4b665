import pytest

from harness import ROOT, output_of


@pytest.fixture
def checkout(tmp_path):
    """A copy of ./dev and of the files that it reads at its start."""
    output_of("cp", "-r", "--parents", "dev", ".dev", ".gitignore", "Shared/Tools/Servers", "helm", tmp_path, cwd=ROOT)
    return tmp_path
