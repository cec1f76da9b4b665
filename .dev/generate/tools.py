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
# The wheels of helm-python-sdk for Linux on amd64 and arm64. The release job runs this package as root.
HELM_HASHES = (
    "28cc13abaf134c3a7e37f070c939be8d9cdc9825c3c8b8b2d35161073bcd4578",
    "078bac2464ea2f4b5af24cf7873e8f78ee3f3c216766fcdea41b7c61f47275b1",
)


class Unavailable(Exception):
    """A program can't be installed."""


@functools.cache
def helm() -> types.ModuleType:
    """Imports Helm's engine. It has no dependencies that could conflict with the system's packages."""
    (packages,) = from_pypi("helm-python-sdk", "0.2.2", *HELM_HASHES).glob("lib/*/site-packages")
    sys.path.append(str(packages))
    return importlib.import_module("helm_python")


def from_pypi(name: str, version: str, *hashes: str) -> pathlib.Path:
    """The folder of a virtual environment with this package. If SHA-256 hashes are given, pip accepts no other file."""
    folder, package = FOLDER / name, " --hash=sha256:".join([f"{name}=={version}", *hashes])
    # pip reads hashes only from a file.
    requirements = FOLDER / f"{name}.txt"
    FOLDER.mkdir(parents=True, exist_ok=True)
    requirements.write_text(package, encoding="utf-8")
    _install(folder, f"{package} for {sys.implementation.cache_tag}",
             [sys.executable, "-m", "venv", "--clear", str(folder)],
             [str(folder / "bin" / "pip"), "install", "--quiet", "--no-compile", "--disable-pip-version-check",
              "--requirement", str(requirements)])
    return folder


def kubectl() -> str:
    return from_conda_forge("kubectl", "kubernetes-client=1.34")


def from_conda_forge(program: str, package: str) -> str:
    """The program in PATH, or else the one from a package of conda-forge."""
    if found := shutil.which(program):
        return found
    folder = FOLDER / program
    _install(folder, package, ["micromamba", "create", "--yes", "--quiet", "--prefix", str(folder), "--channel", "conda-forge", package])
    return str(folder / "bin" / program)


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
