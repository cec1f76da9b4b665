# A file system for the servers' data that loses what was never synced when its power is cut. It needs root.

has_power_cuts() {
    [[ -n ${CARAMELO_POWER_CUTS:-} || -d $1.disk ]]
}

# Mounts it as folder $1, unless it is there. The disk is $1.disk.
supply_power() {
    local record=$1.record program=$1.program
    if mountpoint -q "$1"; then return; fi
    ((EUID == 0)) || die "power cuts need root, to mount a file system"
    mkdir -p "$1" "$1.disk"
    if [[ ! -x $program ]]; then
        # shellcheck disable=SC2046 # They are words.
        "${CC:-cc}" -O2 -o "$program" "$parts/power-cut.c" $(pkg-config --cflags --libs fuse3) ||
            die "power-cut.c does not compile: are gcc, pkg-config and libfuse3-dev installed?"
    fi
    launch "$record" "$1.log" "$program" "$1.disk" "$1" --writeback 30
    until mountpoint -q "$1"; do
        alive "$record" >/dev/null || { cat "$1.log" >&2 && die "the file system $1 could not be mounted"; }
        sleep 0.05
    done
}

# Ends the file system of folder $1 by signal $2: USR1 cuts the power, TERM writes everything first.
end_power() {
    local pid
    pid=$(alive "$1.record") || return 0
    signal "$2" "$pid"
    wait_gone 60 "$pid"
}

# What a server writes when it is new, such as Erlang's cookie, has long been on the disk when a real one loses its power.
sync_all() {
    if [[ -d $1.disk ]]; then find "$1" -type f -exec sync {} + 2>/dev/null || true; fi
}
