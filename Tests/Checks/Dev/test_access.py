"""The defaults of Compose and of the Debian package expose no personal data."""

import os
from pathlib import Path

import pytest
import yaml

from harness.processes import ROOT, output_of


def test_compose_publishes_no_database_and_invents_no_sender() -> None:
    services = yaml.safe_load((ROOT / "docker-compose.yml").read_text(encoding="utf-8"))["services"]
    assert "ports" not in services["postgres"] | services["redis"]
    for name in "MAIL_FROM", "MAIL_WITHOUT_SERVER":
        assert services["notifier"]["environment"][name] == f"${{{name}:-}}"


def configure_package(root: Path) -> dict[str, str]:
    """Runs the package's postinst as for an upgrade, and returns the generated files by service."""
    script = f"systemctl() {{ :; }}; . {ROOT}/Shared/Packaging/maintainer/postinst"
    printed = output_of("sh", "-c", script, "postinst", "configure", "1.4.0", env=os.environ | {"DPKG_ROOT": str(root)})
    files = list(root.glob("etc/caramelo/*.token"))
    for file in files:
        assert file.stat().st_mode & 0o777 == 0o600
        assert file.read_text().strip().partition("=")[2] not in printed
    return {file.stem: file.read_text() for file in files}


@pytest.fixture
def root(tmp_path: Path) -> Path:
    (tmp_path / "etc").mkdir()
    output_of("cp", "-r", ROOT / "Shared/Packaging/settings", tmp_path / "etc/caramelo")
    return tmp_path


def test_package_generates_a_token_for_each_page_once(root: Path) -> None:
    first = configure_package(root)
    assert first["stats"] != first["dead-letter"]
    assert len(first["stats"].strip().removeprefix("HTTP_ADMIN_TOKEN=")) == 32
    assert configure_package(root) == first


def test_upgrade_keeps_a_shared_token(root: Path) -> None:
    shared = dict.fromkeys(("stats", "dead-letter"), "HTTP_ADMIN_TOKEN=generated-by-an-earlier-release\n")
    for service, text in shared.items():
        (root / f"etc/caramelo/{service}.token").touch(0o600)
        (root / f"etc/caramelo/{service}.token").write_text(text)
    assert configure_package(root) == shared


@pytest.mark.parametrize("path, prefix, generated", [
    ("caramelo/dead-letter.env", "", {"stats"}), ("caramelo/common.env", "", set()),
    ("systemd/system/caramelo@stats.service.d/override.conf", "Environment=", {"dead-letter"})])
def test_package_keeps_a_chosen_token(root: Path, path: str, prefix: str, generated: set[str]) -> None:
    file = root / "etc" / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(f"{prefix}HTTP_ADMIN_TOKEN=chosen-by-the-operator\n")
    assert set(configure_package(root)) == generated
