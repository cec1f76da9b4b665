"""Tests of the contract and the broker's users against running servers and services."""

import pytest

pytest.register_assert_rewrite("Live.client", "Live.listener")
