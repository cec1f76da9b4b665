"""`./dev publish` with a private registry, and with a stand-in for GitHub's command `gh` that records its arguments."""

import json
import os
import re
import subprocess

import pytest

from harness import ROOT, eventually, output_of, run

GIT = ["git", "-c", "user.name=check", "-c", "user.email=check@localhost", "-c", "commit.gpgsign=false", "-c", "tag.gpgsign=false"]


@pytest.fixture
def registry(tmp_path):
    """The address of an empty registry."""
    settings, log, certificate, key = (tmp_path / f"registry.{suffix}" for suffix in ("yml", "log", "crt", "key"))
    output_of("openssl", "req", "-x509", "-newkey", "rsa:2048", "-noenc", "-subj", "/CN=registry",
              "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate)
    settings.write_text(json.dumps({"version": "0.1",
                                    "http": {"addr": "127.0.0.1:0", "tls": {"certificate": str(certificate), "key": str(key)}},
                                    "storage": {"filesystem": {"rootdirectory": str(tmp_path / "images")}}}))
    with log.open("w") as output, subprocess.Popen(["docker-registry", "serve", settings], stdout=output, stderr=output) as process:
        try:
            yield eventually(lambda: re.search(r"listening on (127\.0\.0\.1:\d+)", log.read_text()), "the registry listens")[1]
        finally:
            process.kill()


@pytest.fixture
def checkout(tmp_path, files, version):
    """A repository with a tag, in which `./dev release` seems to have run."""
    folder = tmp_path / "checkout"
    (folder / ".local").mkdir(parents=True)
    output_of("cp", "-r", "--parents", "dev", ".dev", ".gitignore", "Shared/Tools/Servers", "helm", folder, cwd=ROOT)
    output_of("cp", files / "Package.resolved", folder)
    for command in ["init"], ["add", "--force", "."], ["commit", "-m", "Start"], ["tag", f"v{version}"], ["tag", "9.9.9"]:
        output_of(*GIT, *command, cwd=folder)
    output_of("cp", "-r", files, folder / ".local/release")
    (folder / ".local/release-origin").write_text(output_of(*GIT, "rev-parse", "HEAD", cwd=folder).strip() + " release\n")
    return folder


@pytest.fixture
def publish(tmp_path, checkout, registry):
    (tmp_path / "gh").write_text(f"#!/bin/sh\nprintf '%s\\n' \"$@\" >{tmp_path}/gh-arguments\n")
    (tmp_path / "gh").chmod(0o755)
    env = os.environ | {"PATH": f"{tmp_path}:{os.environ['PATH']}", "SSL_CERT_FILE": str(tmp_path / "registry.crt"),
                        "REGISTRY_AUTH_FILE": str(tmp_path / "auth.json"), "REGISTRY_USER": "check", "REGISTRY_PASSWORD": "secret"}
    return lambda tag: run(checkout / "dev", "publish", tag, f"{registry}/Owner/Caramelo", env=env)


def get(registry, path):
    return json.loads(output_of("curl", "-fsS", "--insecure", "--noproxy", "*", f"https://{registry}/v2/{path}"))


def test_image_and_files_are_published(publish, registry, files, version, tmp_path):
    done = publish(f"v{version}")
    assert done.returncode == 0, done.stderr
    assert get(registry, "owner/caramelo/tags/list")["tags"] == [version]
    arguments = (tmp_path / "gh-arguments").read_text().splitlines()
    assert arguments[:3] == ["release", "create", f"v{version}"]
    assert {os.path.basename(argument) for argument in arguments} >= {path.name for path in files.iterdir()}


@pytest.mark.parametrize("tag, change, error", [
    ("9.9.9", "true", "the tag is 9.9.9"),
    (None, f"{' '.join(GIT)} commit --allow-empty -m Later", "does not name the commit"),
    (None, "git rm --cached Package.resolved", "lacks Package.resolved"),
    (None, "echo >>helm/README.md", "commit all changes"),
    (None, "sed -i s/release/debug/ .local/release-origin", "run ./dev release first"),
    (None, "echo >>.local/release/Package.resolved", "a file has changed"),
])
def test_nothing_is_published_that_differs_from_the_tag(publish, checkout, registry, version, tmp_path, tag, change, error):
    output_of("sh", "-c", change, cwd=checkout)
    done = publish(tag or f"v{version}")
    assert done.returncode != 0 and error in done.stderr
    assert get(registry, "_catalog")["repositories"] == [] and not (tmp_path / "gh-arguments").exists()
