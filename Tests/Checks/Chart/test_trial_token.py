"""Only a trial with the bundled servers gets a generated token for the pages of stats."""

import pytest

import chart

from .support import production_page, token_sources


def test_trial_has_a_token():
    objects = chart.render()
    (source,) = token_sources(objects)
    (secret,) = (found for found in objects if chart.key(found) == ("Secret", source["name"]))
    assert source["key"] in secret["data"]
    assert not token_sources(objects, "dead-letter")


@pytest.mark.parametrize("values", [{"figuresPage": {"tokenSecret": "page"}}, {"bundledSecret": "own"}], ids=str)
def test_own_secrets_replace_the_token(values):
    assert "page-token" not in [source["key"] for source in token_sources(chart.render(values=values))]


def test_production_has_no_generated_token():
    assert "page-token" not in [source["key"] for source in token_sources(production_page())]
