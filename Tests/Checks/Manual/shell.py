"""Reads the shell blocks of the Markdown files, and pastes commands into an interactive shell."""

import pathlib
import re
import shutil
import subprocess
import textwrap

from harness import ROOT, require, run

# Without startup files. zsh's line editor would not read a file.
SHELLS = {"bash": ["--norc", "--noprofile", "--noediting", "-i"], "zsh": ["--no-rcs", "--no-zle", "-i", "-s"]}


def blocks(page: str | pathlib.Path, heading: str = "") -> list[str]:
    """The shell blocks of a page, or of one section with its subsections."""
    text = (ROOT / page).read_text(encoding="utf-8")
    if heading:
        text = text.split(f"\n## {heading}\n")[1].partition("\n## ")[0]
    return [textwrap.dedent(block) for block in re.findall(r"(?ms)^ *```(?:sh|bash|shell)\n(.*?)^ *```", text)]


def paste(shell: str, commands: str, folder: pathlib.Path, variables: dict[str, str]) -> subprocess.CompletedProcess[str]:
    """Unlike a script, an interactive shell continues after an error, and in zsh `#` begins no comment."""
    require(shell)
    environment = {"HOME": str(folder), "HISTFILE": "/dev/null", "LANG": "C.UTF-8"} | variables
    (folder / "pasted").write_text(commands, encoding="utf-8")
    with open(folder / "pasted", "rb") as pasted:
        return run(shutil.which(shell), *SHELLS[shell], stdin=pasted, cwd=folder, env=environment)
