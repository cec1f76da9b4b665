"""Checks that the restore's functions adopt the database, and start only what they have stopped. The service managers are stand-ins."""

import pytest

from .shell import SHELLS, blocks, paste

# Each stand-in keeps the running replicas in the file `running`.
STAND_INS = {
    "Debian": ("caramelo@booking-intake", "", """
        sudo() { case $2 in list-units) cat running;; stop) : >running;; start) echo "$3" >running;; --pipe) echo "${@: -1}";; esac; }"""),
    "Compose": ("first\nsecond", "", """
        docker() { case $2 in ps) cat running;; stop) : >running;; run) echo "${@: -1}";; esac; }
        xargs() { tr ' ' '\\n' >running; }"""),
    "Kubernetes": ("5", "0", """
        kubectl() { case $3 in get) cat running;; scale) echo "${6#--replicas=}" >running;; exec) echo "${7:-}" | xargs -r;; esac; }"""),
}
DEFINITIONS = dict(zip(STAND_INS, blocks("docs/operating/backups.md", "Choose your installation")))


@pytest.mark.parametrize("shell", SHELLS)
@pytest.mark.parametrize("installation", STAND_INS)
def test_only_the_stopped_replicas_start(installation, shell, tmp_path):
    some, none, stand_in = STAND_INS[installation]
    # A restore that has failed is repeated, so booking-intake is stopped twice. The same shell then serves a second restore.
    steps = "".join(f"""
        echo '{before}' >running
        stop_intake && stop_intake && echo "stopped: $(cat running)" && start_intake && echo "started: $(cat running)"
        """ for before in (some, none))
    output = paste(shell, f"{DEFINITIONS[installation]}{stand_in}{steps}\n", tmp_path, {"PATH": "/usr/bin:/bin"}).stdout
    adopted = "--adopt-database\n"
    # In Kubernetes, the command needs a pod.
    adopted_without_replicas = "" if installation == "Kubernetes" else adopted
    assert output == f"stopped: {none}\n{adopted}started: {some}\nstopped: {none}\n{adopted_without_replicas}started: {none}\n"
