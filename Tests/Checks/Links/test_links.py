"""The links in all Markdown files, and the pages to which programs, alerts and settings files point."""

from harness import ROOT, output_of

from .pages import all_pages, links, problem

INDEXES = [ROOT / "docs/README.md", ROOT / "docs/reference/messages.md"]
# The messages, chart, settings files and AsyncAPI documents of the latest release name these pages. Its alerts link to
# the headings of helm/README.md, which the chart's checks cover.
NAMED_BY_RELEASES = [
    *(f"integrating/{name}" for name in "checkout first-booking publishing trips".split()),
    *(f"operating/{name}" for name in """broker-loss chaos compose currency kubernetes lost-data monitoring move-servers
        production publishers rollback servers sizing""".split()),
    "reference/settings",
]


def test_relative_links_resolve():
    broken = [f"{page.relative_to(ROOT)}: {link}: {why}" for page in all_pages() for link in links(page) if (why := problem(page, link))]
    assert not broken, "\n".join(broken)


def test_indexes_list_every_page():
    listed = {(index.parent / link.partition("#")[0]).resolve() for index in INDEXES for link in links(index)}
    pages = set((ROOT / "docs").rglob("*.md"))
    unlisted = sorted(str(page.relative_to(ROOT)) for page in pages - listed - {INDEXES[0]})
    assert not unlisted, f"add to docs/README.md: {unlisted}"


def test_pages_that_other_files_name_exist():
    sources = [".dev", ".github", "Services", "Shared", "helm", "k8s", "docker-compose.yml", ":!*.md"]
    named = output_of("git", "grep", "-IohE", r"\b(docs|helm|k8s)/[a-zA-Z0-9/.-]+\.md(#[a-z0-9-]+)?", "--", *sources, cwd=ROOT).split()
    assert named
    assert not {address for address in named if problem(ROOT / "README.md", address)}


def test_pages_that_releases_name_exist():
    assert not [page for page in NAMED_BY_RELEASES if not (ROOT / "docs" / f"{page}.md").is_file()]
