"""Tests of Shared/Examples against running services."""

import pytest

pytest.register_assert_rewrite(
    "Examples.checkout_stage", "Examples.manage_stage", "Examples.rehearsals", "Examples.terminal")
