"""Today's services open the data that each release has stored, answer as that release did, and go on working."""

import pytest

from harness import require

from .answers import value_differences
from .installation import installation_for_scripts
from .releases import HERE, VERSIONS, assert_intended, read_json_lines
from .script import TOOLS, compare, run_script
from .stores import figures_control, load_postgres, load_redis

pytest.importorskip("pika", reason="python3-pika is not installed")
from .letters import load_letters  # noqa: E402


@pytest.mark.parametrize("version", VERSIONS)
def test_stored_data_opens(servers, binaries, version):
    require(*TOOLS)
    with installation_for_scripts(servers, binaries) as installation:
        for load in load_postgres, load_redis, load_letters:
            load(installation, HERE / version)
        before = figures_control(installation)
        installation.start_all()
        results = run_script("questions", installation, version)
        recorded = read_json_lines(HERE / version / "answers.jsonl")
        assert_intended("data", {version: compare(recorded, results, "answer", value_differences)})
        # Counting again from PostgreSQL would hide that the keys in Redis were not understood. `zone` names their format.
        after = figures_control(installation)
        if after["zone"] == before.get("zone"):
            assert after["base"] == before["base"], "the statistics were rebuilt, although their format is the same"
        run_script("afterwards", installation)
        installation.stop_all()
