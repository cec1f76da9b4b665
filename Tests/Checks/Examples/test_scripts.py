"""The examples in each language, checked by the Bash scripts `check` and `bulk`."""

import pytest

from harness import run_check

SCRIPTS = [*(f"check {language}" for language in ("swift", "java", "go", "python")), "bulk"]


@pytest.mark.parametrize("example_script", SCRIPTS, ids=lambda script: script.replace(" ", "-"))
def test_script(scripts, example_script):
    status, log = scripts.result(example_script)
    assert status == 0, log.read_text(errors="replace")
    run_check("cat", log)  # Reports the script's skips.
