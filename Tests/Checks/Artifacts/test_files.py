"""The files of `./dev release` are complete, agree with each other, and need nothing from the checkout."""

import json
import re

import yaml

import chart
from harness import ROOT, SERVICES, output_of


def only(folder, pattern):
    (path,) = folder.glob(pattern)
    return path


def unpacked(archive, target):
    """Returns the archive's only top folder."""
    target.mkdir(exist_ok=True)
    output_of("tar", "-xf", archive, "-C", target)
    return only(target, "*")


def build_id(program):
    return re.search(r"Build ID: (\w+)", output_of("readelf", "--notes", program))[1]


def test_files_are_those_of_the_manual(files, version):
    page = (ROOT / "docs/operating/release-files.md").read_text()
    architecture = output_of("dpkg", "--print-architecture").strip()
    names = {name.replace("VERSION", version).replace("amd64", architecture) for name in re.findall(r"(?m)^\| `(.+?)`", page)}
    assert {path.name for path in files.iterdir()} == names


def test_checksums_cover_all_files(files):
    checked = output_of("sha256sum", "--check", "--strict", "SHA256SUMS", cwd=files).splitlines()
    assert len(checked) == len(list(files.iterdir())) - 1


def test_all_programs_come_from_one_compilation(files, version, binaries, tmp_path):
    commands = unpacked(only(files, "caramelo-commands-*"), tmp_path / "commands")
    output_of("dpkg-deb", "--extract", only(files, "*.deb"), tmp_path / "package")
    output_of("tar", "-xf", only(files, "caramelo-image-*"), "-C", tmp_path)
    (image,) = json.loads((tmp_path / "manifest.json").read_text())
    output_of("tar", "-xf", image["Layers"][-1], "usr/local", cwd=tmp_path)

    programs = [*commands.glob("bin/*"), *tmp_path.glob("package/usr/bin/*"), *tmp_path.glob("package/usr/libexec/caramelo/*"),
                *tmp_path.glob("usr/local/bin/*")]
    assert len(programs) == 3 + (3 + len(SERVICES)) + (2 + len(SERVICES))
    for program in programs:
        assert build_id(program) == build_id(binaries / program.name)
        for library in re.findall(r"(?:swift|Foundation|hiredis)\S* => (\S+)", output_of("ldd", program.resolve())):
            assert library.startswith(str(tmp_path)), f"{program} loads {library}"

    labels = json.loads((tmp_path / image["Config"]).read_text())["config"]["Labels"]
    assert image["RepoTags"] == [f"docker.io/library/caramelo:{version}"]
    assert labels["org.opencontainers.image.version"] == version == output_of(commands / "bin/bookings", "--version").strip()


def test_chart_equals_its_source_and_names_the_image(files, version, tmp_path):
    archive = files / f"caramelo-{version}.tgz"
    objects = chart.render(folder=archive)
    assert objects == chart.render()
    assert {found["spec"]["template"]["spec"]["containers"][0]["image"] for found in objects
            if found["kind"] == "Deployment"} == {f"caramelo:{version}"}
    assert (unpacked(archive, tmp_path) / "values-production.yaml").exists()


def test_compose_project_has_its_files_and_builds_nothing(files, version, tmp_path):
    project = unpacked(only(files, "caramelo-compose-*"), tmp_path)
    services = yaml.safe_load((project / "docker-compose.yml").read_text())["services"]
    mounted = [volume.split(":")[0] for service in services.values() for volume in service.get("volumes", []) if volume[0] == "."]
    assert mounted and all((project / path).exists() for path in mounted)
    assert not any("build" in service for service in services.values())
    assert {services[name]["image"] for name in SERVICES} == {f"${{CARAMELO_IMAGE:-caramelo:{version}}}"}


def test_asyncapi_references_resolve(files, version, tmp_path):
    folder = unpacked(only(files, "caramelo-asyncapi-*"), tmp_path)
    assert yaml.safe_load((folder / "asyncapi.yaml").read_text())["info"]["version"] == version
    references = [path.parent / target for path in [*folder.glob("*.yaml"), *folder.rglob("*.json")]
                  for target in re.findall(r"""\$ref"?: *['"]?([\w./-]+)""", path.read_text())]
    assert references and not [path for path in references if not path.is_file()]


def test_dependencies_have_versions_and_notices(files):
    pins = json.loads((files / "Package.resolved").read_text())["pins"]
    listed = {(part["name"], part["version"]) for part in json.loads((files / "sbom.cdx.json").read_text())["components"]}
    notices = (files / "THIRD-PARTY-NOTICES.txt").read_text()
    assert pins and {(pin["identity"], pin["state"]["version"]) for pin in pins} <= listed
    assert any(name.startswith("libhiredis") for name, _ in listed)
    assert all(pin["location"] in notices for pin in pins)
    output_of(ROOT / "Tests/Checks/Package/notices", input=notices)
