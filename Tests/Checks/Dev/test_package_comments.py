"""Installs the package's settings files and postinst with dpkg, in a temporary root."""

import os
import shutil
from pathlib import Path

import pytest

from harness import ROOT, output_of

PACKAGING = ROOT / "Shared/Packaging"
PACKAGED = {file.name: file.read_text(encoding="utf-8") for file in (PACKAGING / "settings").iterdir()}


@pytest.fixture
def settings(tmp_path: Path) -> Path:
    folder = tmp_path / "root/etc/caramelo"
    folder.mkdir(parents=True)
    (tmp_path / "root/var/lib/dpkg").mkdir(parents=True)
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/systemctl").symlink_to(shutil.which("true"))
    return folder


def install(folder: Path, version: str, *options: str) -> None:
    """Fails if dpkg asks a question."""
    tree, package = folder / version, folder / f"{version}.deb"
    output_of("install", "-D", "-m", "600", "-t", tree / "etc/caramelo", *(PACKAGING / "settings").iterdir())
    output_of("install", "-D", "-t", tree / "DEBIAN", PACKAGING / "maintainer/postinst")
    (tree / "DEBIAN/control").write_text(
        f"Package: caramelo\nVersion: {version}\nArchitecture: all\nMaintainer: Test <test@example.com>\nDescription: test\n")
    (tree / "DEBIAN/conffiles").write_text("".join(f"/etc/caramelo/{name}\n" for name in PACKAGED))
    output_of("dpkg-deb", "--root-owner-group", "--build", tree, package)
    output_of("sh", "-c", 'exec "$@" </dev/null', "sh", "dpkg", "--root", folder / "root", "--log", "/dev/null",
              "--force-not-root,script-chrootless,bad-path", *options, "--install", package,
              env=os.environ | {"PATH": f"{folder / 'bin'}:{os.environ['PATH']}"})


def values(text: str) -> list[str]:
    return [line for line in text.splitlines() if line and not line.startswith("#")]


def test_first_installation_replaces_only_the_comments(settings: Path, tmp_path: Path) -> None:
    install(tmp_path, "2")
    for name, packaged in PACKAGED.items():
        installed = (settings / name).read_text()
        assert values(installed) == values(packaged)
        assert "/usr/share/doc/caramelo/examples/settings" in installed and "PUBLISH_BOOKING_CHANGED" not in installed
        assert (settings / name).stat().st_mode & 0o777 == 0o600


def test_upgrade_and_rollback_change_nothing(settings: Path, tmp_path: Path) -> None:
    install(tmp_path, "2")
    (settings / "notifier.env").write_text(PACKAGED["notifier.env"])
    before = {file.name: file.read_text() for file in settings.iterdir()}
    for version in "3", "1":
        install(tmp_path, version)
        assert {file.name: file.read_text() for file in settings.iterdir()} == before


def test_file_that_existed_before_is_kept(settings: Path, tmp_path: Path) -> None:
    own = "# Our relay\nSMTP_URL=smtp://mail.example.com\n"
    (settings / "notifier.env").write_text(own)
    install(tmp_path, "2", "--force-confold")
    assert (settings / "notifier.env").read_text() == own
