"""The Debian package keeps the settings files of the previous release, including their comments.

If both the operator and the package have changed such a file, dpkg asks which version to keep. Without a terminal, the
upgrade then fails. The package therefore has separate samples, which are generated from the services.
"""

import re

from Chart import history
from harness import ROOT, SERVICES, output_of

from .releases import LATEST, assert_intended


def test_settings_files_are_unchanged():
    paths = history.paths(LATEST, "Shared/Packaging/settings")
    assert paths
    current = {file.name: file.read_text(encoding="utf-8") for file in (ROOT / "Shared/Packaging/settings").iterdir()}
    changed = [path for path in paths if current[path.rpartition("/")[2]] != history.read(LATEST, path)]
    assert_intended("package settings", {LATEST: [f"{path} | has changed" for path in changed]})


def test_samples_have_every_documented_setting(binaries):
    samples = {name: output_of(ROOT / "Shared/Packaging/sample-settings", binaries / name) for name in SERVICES}
    assert all(line == "" or line.startswith("#") for sample in samples.values() for line in sample.splitlines())
    assert "Default: 150.\n#BROKER_FAILOVER_SECONDS=\n" in samples["booking-intake"]
    listed = set(re.findall(r"(?m)^#([A-Z]\w+)=", "\n".join(samples.values())))
    first_cells = re.findall(r"(?m)^\| ([^|]*)", (ROOT / "docs/reference/settings.md").read_text(encoding="utf-8"))
    documented = set(re.findall(r"`([A-Z][A-Z0-9_]+)`", " ".join(first_cells)))
    # The sample of OTEL_EXPORTER_OTLP_HEADERS mentions this variable.
    assert documented - listed == {"OTEL_EXPORTER_OTLP_TRACES_HEADERS"}
