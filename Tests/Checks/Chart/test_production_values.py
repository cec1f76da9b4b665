"""The production values and the manual's production page are safe without further options."""

import re

import chart
import kustomize

from .support import PRODUCTION_PAGE, by_key, production_page, read, token_sources


def test_each_page_has_its_own_generated_token():
    objects = production_page()
    used = [source["name"] for service in ("stats", "dead-letter") for source in token_sources(objects, service)]
    generated = re.findall(r'(?m)^echo "token=\$\(openssl rand -hex 16\)" \| secret (\S+)$', read(PRODUCTION_PAGE))
    assert len(set(used)) == 2
    assert used == [f"caramelo-{name}" for name in generated]


def test_notes_warn_only_of_a_shared_token():
    def warns(figures, letters):
        return "the same token" in chart.notes({"figuresPage": {"tokenSecret": figures}, "deadLetterPage": {"tokenSecret": letters}})

    assert warns("pages", "pages")
    assert not warns("figures", "letters") and not warns("", "")


def test_doctor_runs():
    assert ("CronJob", "caramelo-doctor") in by_key(chart.render(kustomize.PRODUCTION_FILE))
