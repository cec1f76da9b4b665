"""The Swift code in the manual compiles, and DocC builds the library's catalogues."""

import json
import re
from pathlib import Path

import pytest

from harness import ROOT, output_of, require, run

TARGET = json.loads(output_of("swiftc", "-print-target-info"))
CATALOGUES = {"CarameloClient": "Shared/Client", "CarameloContract": "Shared/Contract"}
# The values that the manual's examples use without declaring them.
SURROUNDINGS = """
import CarameloClient
import CarameloContract

struct Orders: Sendable { func store(_ booking: BookingOutcome, change: Int?) async throws {} }
struct Logger: Sendable { func warning(_ text: String) {} }

struct Shop {
    let client: BookingClient, flight: Flight, orders: Orders, logger: Logger
    let cartID: String, orderID: String, oldFlightID: String, newFlightID: String, number: Int
}
"""


def swift_blocks():
    """Each block of Swift code in the manual, with its page."""
    pages = [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]
    return [
        pytest.param(page, code, id=f"{page.stem}-{index}") for page in pages
        for index, code in enumerate(re.findall(r"(?ms)^```swift\n(.*?)^```", page.read_text(encoding="utf-8")), 1)]


def search_paths(binaries):
    return ["-I", binaries / "Modules", "-I", ROOT / "Shared/Drivers/C/RabbitMQ", "-I", ROOT / "Shared/Drivers/C/Crypto"]


@pytest.mark.parametrize("page, code", swift_blocks())
def test_manual_code_compiles(page, code, binaries, tmp_path):
    if page.parent.name == "internals":
        # Only the package can use the runtime, so these blocks must be excerpts of a service.
        sources = "".join("".join(file.read_text(encoding="utf-8").split()) for file in (ROOT / "Services").rglob("*.swift"))
        assert "".join(code.split()) in sources
        return
    if code.startswith(".package("):
        manifest_api = Path(TARGET["paths"]["runtimeResourcePath"]) / "pm/ManifestAPI"
        program = f"import PackageDescription\nlet dependency: Package.Dependency = {code}"
        flags = ["-I", manifest_api, "-package-description-version", "6.2"]
    else:
        program = f"{SURROUNDINGS}\nextension Shop {{\nfunc example(request: inout BookingRequest) async throws {{\n{code}}}\n}}\n"
        flags = search_paths(binaries)
    (tmp_path / "example.swift").write_text(program, encoding="utf-8")
    compiled = run("swiftc", "-typecheck", "-swift-version", "6", *flags, tmp_path / "example.swift")
    assert compiled.returncode == 0, compiled.stderr


@pytest.mark.parametrize("module", CATALOGUES)
def test_catalogue_builds_and_groups_every_type(module, binaries, tmp_path):
    require("docc")
    catalogue, graphs = ROOT / CATALOGUES[module] / f"{module}.docc", tmp_path / "graphs"
    graphs.mkdir()
    output_of(
        "swift", "symbolgraph-extract", "-module-name", module, "-target", TARGET["target"]["triple"], "-output-dir", graphs,
        "-skip-synthesized-members", "-skip-inherited-docs", *search_paths(binaries))
    built = run(
        "docc", "convert", catalogue, "--additional-symbol-graph-dir", graphs, "--output-path", tmp_path / "archive",
        "--warnings-as-errors")
    assert built.returncode == 0, built.stdout + built.stderr

    symbols = json.loads((graphs / f"{module}.symbols.json").read_text(encoding="utf-8"))["symbols"]
    types = {symbol["pathComponents"][0] for symbol in symbols}
    grouped = set(re.findall(r"(?m)^- ``(\w+)``", (catalogue / f"{module}.md").read_text(encoding="utf-8")))
    assert types - grouped == set(), "add these types to a topic of the catalogue"
