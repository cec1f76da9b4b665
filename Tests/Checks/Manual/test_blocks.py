"""Pastes every shell block into Bash and zsh. No program runs: the shells only record the commands."""

import re
import tempfile
from pathlib import Path

import pytest

from harness import ROOT
from Links.pages import all_pages

from .shell import SHELLS, blocks, paste

BLOCKS = {f"{page.relative_to(ROOT)}:{number}": block for page in all_pages() for number, block in enumerate(blocks(page), 1)}
# With an empty PATH, each shell calls its handler instead of a program. An unread pipe would end the preceding command.
RECORDER = r"""
command_not_found_handle() {
    local line
    if [ -p /dev/stdin ]; then while read -r line; do :; done; fi
    line=$(printf '<%s>' "$@")
    printf '%s\n' "${line//$'\n'/ }" >>"$HOME/commands"
}
command_not_found_handler() { command_not_found_handle "$@"; }
"""
FILES = ("bookings.dump", "caramelo_1.deb", "caramelo-commands-1.tar.gz", "java/checkout/Checkout.java")


@pytest.mark.parametrize("shell", SHELLS)
def test_commands_are_recorded(shell, tmp_path):
    block = BLOCKS["docs/operating/broker-loss.md:4"]
    assert _commands(shell, block, _filled(block), tmp_path) == ["<booking-intake><--publish-since><two words>"]


@pytest.mark.parametrize("name", BLOCKS)
def test_zsh_runs_the_same_commands_as_bash(name, tmp_path):
    block = BLOCKS[name]
    assert not re.search(r"(?m)(^|\s)#", _code(block)), "an interactive zsh has no comments"
    variables = _filled(block)
    assert _commands("zsh", block, variables, tmp_path) == _commands("bash", block, variables, tmp_path)


@pytest.mark.parametrize("shell", SHELLS)
def test_no_block_runs_anything_with_an_empty_variable(shell, tmp_path):
    faults = []
    for name, block in BLOCKS.items():
        for variable in _inputs(block):
            if f"${{{variable}:?" not in block:
                faults.append(f"{name} lacks ${{{variable}:?}}")
            # A function checks its variables only when it is called.
            elif variable in _inputs(re.sub(r"(?ms)^\w+\(\) \{( [^\n]*\}$|\n.*?^\}$)", "", block)):
                commands = _commands(shell, block, _filled(block) | {variable: ""}, tmp_path)
                faults += [f"{name} runs {command} with an empty {variable}" for command in commands]
    assert not faults, "\n".join(faults)


@pytest.mark.parametrize("name", [name for name, block in BLOCKS.items() if re.search("pg_dump|export_definitions", block)])
def test_dumps_are_written_to_private_files(name):
    # A lasting umask would make the files unreadable for the servers when the same shell unpacks the next release.
    block = re.sub(r"\(umask 077 && .*", "", BLOCKS[name])
    assert "umask" not in block
    written = set(re.findall(r" >>? (\S+)", _code(re.sub(r'(?s)-c "\n.*?"', "", block))))
    assert written == set(re.findall(r"install -m 600 /dev/null (\S+)", block))


def test_commands_in_the_text_check_their_variables():
    for page in all_pages():
        text = re.sub(r"(?ms)^ *```.*?^ *```", "", page.read_text(encoding="utf-8"))
        for code in re.findall(r'`([^`\n]*"\$[^`\n]*)`', text):
            assert all(f"${{{variable}:?" in code for variable in _inputs(code)), f"{page}: {code}"


def _code(block: str) -> str:
    """A block without its literal texts: here-documents, and single-quoted texts outside of double quotes."""
    block = re.sub(r"(?ms)<<'(\w+)'\n.*?^\1$", "", block)
    return re.sub(r"""("(?:\\.|[^"\\])*")|'[^']*'""", lambda quoted: quoted[1] or "''", block)


def _inputs(block: str) -> list[str]:
    """The variables that the reader must set. `${NAME:-…}` declares that a variable may be empty."""
    code = _code(block)
    assigned = re.findall(r"(?m)(?:^|[\s;])(\w+)=(?!\$\{\1:\?)", code)
    assigned += re.findall(r"\bfor (\w+) in|\bread -r (\w+)|\$\{(\w+):-", code)
    return sorted(set(re.findall(r"\$\{?([A-Za-z_]\w*)", code)) - {"".join(name) for name in assigned} - {"PWD"})


def _filled(block: str) -> dict[str, str]:
    # Only Bash splits an unquoted variable into words.
    return dict.fromkeys(_inputs(block), "two words")


def _commands(shell: str, block: str, variables: dict[str, str], parent: Path) -> list[str]:
    """The commands that a block runs, sorted because the commands of a pipeline run concurrently."""
    folder = Path(tempfile.mkdtemp(dir=parent))
    for name in (*FILES, "commands"):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).touch()
    # A shell does not look up a program that is named by its path.
    block = re.sub(r"(?<![\w.])(/(usr|s?bin|opt)/([\w-]+/)*|\./(?=dev\b))", "", block)
    paste(shell, f"{RECORDER}{block}\nwait\n", folder, variables | {"PATH": str(folder / "empty")})
    return sorted((folder / "commands").read_text(encoding="utf-8").replace(str(folder), "").splitlines())
