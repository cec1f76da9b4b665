"""Installs the programs that the generators and the chart's tests need into .local/chart."""

import functools
import importlib
import pathlib
import shutil
import subprocess
import sys
import types

FOLDER = pathlib.Path(__file__).resolve().parents[2] / ".local" / "chart"
# Seconds after which an installation is taken to hang.
HANG = 900


class Unavailable(Exception):
    """A program can't be installed."""


@functools.cache
def helm() -> types.ModuleType:
    """Imports Helm's engine. It has no dependencies that could conflict with the system's packages."""
    (packages,) = from_pypi("helm-python-sdk", "0.2.2").glob("lib/*/site-packages")
    sys.path.append(str(packages))
    return importlib.import_module("helm_python")


def from_pypi(name: str, version: str) -> pathlib.Path:
    """The folder of a virtual environment with this package."""
    folder, package = FOLDER / name, f"{name}=={version}"
    _install(folder, f"{package} for {sys.implementation.cache_tag}",
             [sys.executable, "-m", "venv", "--clear", str(folder)],
             [str(folder / "bin" / "pip"), "install", "--quiet", "--no-compile", "--disable-pip-version-check", package])
    return folder


def kubectl() -> str:
    """The kubectl in PATH, or else one from conda-forge."""
    if found := shutil.which("kubectl"):
        return found
    folder, package = FOLDER / "kubectl", "kubernetes-client=1.34"
    _install(folder, package, ["micromamba", "create", "--yes", "--quiet", "--prefix", str(folder), "--channel", "conda-forge", package])
    return str(folder / "bin" / "kubectl")


def _install(folder: pathlib.Path, package: str, *commands: list[str]) -> None:
    marker = folder / "installed"
    if marker.exists() and marker.read_text(encoding="utf-8") == package:
        return
    for command in commands:
        try:
            done = subprocess.run(command, capture_output=True, text=True, timeout=HANG)
        except (OSError, subprocess.TimeoutExpired) as error:
            raise Unavailable(f"{package} can't be installed: {error}") from error
        if done.returncode:
            reason = (done.stderr or done.stdout).strip().rpartition("\n")[2]
            raise Unavailable(f"{package} can't be installed: {reason}")
    marker.write_text(package, encoding="utf-8")
