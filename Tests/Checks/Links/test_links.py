"""The links in all Markdown files, and the links that others may have to a released manual."""

from harness import ROOT

from .pages import all_pages, anchors, links, problem, released_anchors

INDEXES = [ROOT / "docs/README.md", ROOT / "docs/reference/messages.md", ROOT / "docs/upgrading.md"]


def test_relative_links_resolve():
    broken = [f"{page.relative_to(ROOT)}: {link}: {why}" for page in all_pages() for link in links(page) if (why := problem(page, link))]
    assert not broken, "\n".join(broken)


def test_indexes_list_every_page():
    listed = {(index.parent / link.partition("#")[0]).resolve() for index in INDEXES for link in links(index)}
    pages = {page for page in (ROOT / "docs").rglob("*.md") if not page.read_text(encoding="utf-8").startswith("# Moved\n")}
    unlisted = sorted(str(page.relative_to(ROOT)) for page in pages - listed - {INDEXES[0]})
    assert not unlisted, f"add to docs/README.md: {unlisted}"


def test_released_pages_exist():
    assert not [page for page in released_anchors() if not (ROOT / page).is_file()], "keep each page, with a link to its new location"


def test_released_anchors_exist():
    missing = [f'{page}: keep the heading, or add <a id="{name}"></a>' for page, names in released_anchors().items()
               if (ROOT / page).is_file() for name in sorted(names - anchors(ROOT / page))]
    assert not missing, "\n".join(missing)
