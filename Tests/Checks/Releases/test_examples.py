"""The example programs of the latest release work with today's services and library."""

import pytest

from harness import run_check

from .releases import HERE


@pytest.mark.long
def test_released_examples_work(running):
    run_check(HERE / "examples", env=running.env)
