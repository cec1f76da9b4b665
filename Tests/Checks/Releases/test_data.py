"""Today's services open the data that each release has stored, answer as that release did, and go on working."""

import shutil

import pytest

from harness import require

from .answers import value_differences
from .installation import installation_for_scripts, mail_server
from .releases import HERE, VERSIONS, assert_intended, read_json_lines
from .script import TOOLS, compare, run_script
from .stores import figures_control, load_postgres, load_redis

pytest.importorskip("pika", reason="python3-pika is not installed")
from .letters import load_letters  # noqa: E402
from .queues import load_queues  # noqa: E402


def assert_not_rebuilt(before, after):
    """Counting again from PostgreSQL would hide that keys in Redis or events were not understood. `zone` names the keys' format."""
    if after["zone"] == before.get("zone"):
        assert after["base"] == before["base"], "the statistics were rebuilt, although their format is the same"


@pytest.mark.parametrize("version", VERSIONS)
def test_stored_data_opens(servers, binaries, version):
    require(*TOOLS)
    with installation_for_scripts(servers, binaries, f"data_{version}") as installation:
        for load in load_postgres, load_redis, load_letters:
            load(installation, HERE / version)
        before = figures_control(installation)
        installation.start_all()
        results = run_script("questions", installation, version)
        recorded = read_json_lines(HERE / version / "answers.jsonl")
        assert_intended("data", {version: compare(recorded, results, "answer", value_differences)})
        assert_not_rebuilt(before, figures_control(installation))
        run_script("afterwards", installation, version)
        installation.stop_all()


@pytest.mark.parametrize("version", [version for version in VERSIONS if (HERE / version / "backlog").is_dir()])
def test_waiting_messages_take_effect_once(servers, binaries, version):
    require("curl", *TOOLS)
    with installation_for_scripts(servers, binaries, f"backlog_{version}") as installation, mail_server(installation):
        for load in load_postgres, load_redis, load_letters, load_queues:
            load(installation, HERE / version / "backlog")
        shutil.copy(HERE / version / "backlog/mails.jsonl", installation.folder)
        before = figures_control(installation)
        installation.start_all()
        run_script("backlog-done", installation, version)
        assert_not_rebuilt(before, figures_control(installation))
        installation.stop_all()
