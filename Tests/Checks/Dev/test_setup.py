"""What `./dev setup` finds missing, and what it leaves enabled. Scripts stand for the system's package tools."""

import os
import shutil

import pytest

from harness import ROOT, output_of, run

# Installs packages below DPKG_ROOT, and enables their units as Debian's packages do.
APT_GET = r"""
cd "$DPKG_ROOT"
enable() { mkdir -p "etc/systemd/system/$2.wants" && ln -sf "/lib/systemd/system/$1" "etc/systemd/system/$2.wants/"; }
service() { enable "$1.service" multi-user.target && touch "etc/init.d/$1" "etc/rc2.d/S01$1"; }
install() {
    [[ ! -e installed/$1 ]] || return 0
    case $1 in
        rabbitmq-server) install erlang-base && install cron && service "$1" ;;
        erlang-base) enable epmd.service multi-user.target && enable epmd.socket sockets.target ;;
        postgresql) install postgresql-17 ;;
        postgresql-common) service postgresql ;;
        postgresql-*)
            install postgresql-common
            mkdir -p "etc/postgresql/${1#*-}/main"
            printf '# auto: start at boot\n\nauto\n' >"etc/postgresql/${1#*-}/main/start.conf"
            ;;
        redis-server | pgbouncer | prometheus | docker-registry | cron) service "$1" ;;
        broken) exit 100 ;;
        *) return ;;
    esac
    touch "installed/$1"
}
for argument; do install "$argument"; done
"""
SERVERS = ("rabbitmq-server", "postgresql", "redis-server", "pgbouncer", "prometheus", "docker-registry")
PACKAGE_TOOLS = {
    "apt-get": APT_GET,
    "apt-cache": f"printf '%s\\n' {' '.join(SERVERS)} broken",
    "dpkg-query": '[[ -e $DPKG_ROOT/installed/${!#} ]] && printf installed',
    "update-rc.d": '[[ $2 == disable ]] && rm "$DPKG_ROOT/etc/rc2.d/S01$1"',
}
# A dependency that is not one of the servers.
CRON = {"cron.service", "S01cron"}


def with_programs(folder, scripts):
    """An environment in which the scripts replace the programs of the same names."""
    folder.mkdir()
    for name, script in scripts.items():
        (folder / name).write_text(f"#!/bin/bash\n{script}\n")
        (folder / name).chmod(0o755)
    return os.environ | {"PATH": f"{folder}:{os.environ['PATH']}"}


class Machine:
    def __init__(self, root):
        self.root = root
        self.env = with_programs(root / "bin", PACKAGE_TOOLS) | {"DPKG_ROOT": str(root)}
        for folder in "installed", "usr/sbin", "etc/init.d", "etc/rc2.d", "etc/systemd/system":
            (root / folder).mkdir(parents=True)

    def has_already(self, *packages):
        output_of(self.root / "bin/apt-get", *packages, env=self.env)

    def install(self, *packages):
        done = run(ROOT / ".dev/install", *packages, env=self.env)
        assert not done.stderr and not (self.root / "usr/sbin/policy-rc.d").exists()
        return done.returncode

    def enabled(self):
        """The units, init scripts and PostgreSQL clusters that start at boot."""
        links = {path.name for pattern in ("systemd/system/*.wants/*", "rc2.d/*") for path in self.root.glob(f"etc/{pattern}")}
        return links | {f"cluster {path.parts[-3]}" for path in self.root.glob("etc/postgresql/*/*/start.conf")
                        if "auto" in path.read_text().splitlines()}


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


def test_new_servers_are_disabled(machine):
    assert machine.install(*SERVERS) == 0
    assert machine.enabled() == CRON


def test_new_servers_are_disabled_after_a_failure(machine):
    assert machine.install("redis-server", "broken") == 100
    assert (machine.root / "installed/redis-server").exists() and not machine.enabled()


def test_servers_of_the_developer_stay_enabled(machine):
    machine.has_already("erlang-base", "postgresql-16", "redis-server")
    before = machine.enabled()
    assert {"epmd.socket", "postgresql.service", "cluster 16", "S01redis-server"} <= before
    assert machine.install(*SERVERS) == 0
    assert machine.enabled() == before | CRON


def test_unit_that_the_developer_wrote_stays_enabled(machine):
    (machine.root / "etc/systemd/system/prometheus.service").write_text("[Service]\n")
    assert machine.install("prometheus", "redis-server") == 0
    assert machine.enabled() == {"prometheus.service", "S01prometheus"}


def test_missing_packages_where_only_sort_follows_the_locale(tmp_path):
    """The `comm` of Rust coreutils 0.8 compares bytes. Most locales ignore a hyphen, as --dictionary-order does."""
    env = with_programs(tmp_path / "bin", {
        "dpkg-query": "printf 'installed %s\\n' libc-dev libc6 libcurl4 zlib1g",
        "sort": f'[[ ${{LC_ALL:-}} == C ]] || set -- --dictionary-order "$@"\nLC_ALL=C exec {shutil.which("sort")} "$@"',
        "comm": f'LC_ALL=C exec {shutil.which("comm")} "$@"',
    }) | {"LANG": "en_US.UTF-8", "LC_ALL": ""}
    script = "source .dev/setup.bash && missing_packages libc-dev jq zlib1g"
    assert output_of("bash", "-c", script, env=env, cwd=ROOT).split() == ["jq"]
