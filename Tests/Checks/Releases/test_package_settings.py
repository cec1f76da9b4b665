"""The Debian package keeps the settings files of the previous release, including their comments.

If both the operator and the package have changed such a file, dpkg asks which version to keep. Without a terminal, the
upgrade then fails.
"""

from Chart import history
from harness import ROOT

from .releases import VERSIONS, assert_intended


def test_settings_files_are_unchanged():
    previous = VERSIONS[-1]
    # Releases up to 1.0 keep the files in the first folder.
    paths = history.paths(previous, "Services/Package/settings") + history.paths(previous, "Shared/Packaging/settings")
    assert paths
    current = {file.name: file.read_text(encoding="utf-8") for file in (ROOT / "Shared/Packaging/settings").iterdir()}
    changed = [path for path in paths if current[path.rpartition("/")[2]] != history.read(previous, path)]
    assert_intended("package settings", {previous: [f"{path} | has changed" for path in changed]})
