"""Only a trial with the bundled servers gets a generated token for the pages of stats."""

import pytest

import chart

from .support import production_page


def _token_sources(objects):
    (stats,) = (found for found in objects if chart.key(found) == ("Deployment", "caramelo-stats"))
    return [variable["valueFrom"]["secretKeyRef"] for variable in stats["spec"]["template"]["spec"]["containers"][0]["env"]
            if variable["name"] == "HTTP_ADMIN_TOKEN"]


def test_trial_has_a_token():
    objects = chart.render()
    (source,) = _token_sources(objects)
    (secret,) = (found for found in objects if chart.key(found) == ("Secret", source["name"]))
    assert source["key"] in secret["data"]


@pytest.mark.parametrize("values", [{"figuresPage": {"tokenSecret": "page"}}, {"bundledSecret": "own"}], ids=str)
def test_own_secrets_replace_the_token(values):
    assert "page-token" not in [source["key"] for source in _token_sources(chart.render(values=values))]


def test_production_has_no_generated_token():
    assert "page-token" not in [source["key"] for source in _token_sources(production_page())]
