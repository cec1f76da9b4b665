# PostgreSQL.

# PostgreSQL refuses to run as root, so root runs it as the Debian package's user.
set_postgres_user() {
    as_postgres=()
    if ((EUID == 0)); then as_postgres=(setpriv --reuid=postgres --regid=postgres --init-groups); fi
}

# Prints the path of a PostgreSQL program, in the version that wrote the folder's data, or else in the newest.
postgres_program() {
    local version='*' found data
    data=$(postgres_data)
    if [[ -e $data/complete ]]; then version=$(<"$data/PG_VERSION"); fi
    mapfile -t found < <(printf '%s\n' "${CARAMELO_SERVERS_ROOT:-}"/usr/lib/postgresql/$version/bin/"$1" | sort -V)
    if [[ ! -x ${found[-1]} ]]; then
        [[ $version == '*' ]] || die "the data in $folder is of PostgreSQL $version, which is no longer installed:" \
            "install postgresql-$version, or delete the data (./dev down --remove)"
        die "PostgreSQL's $1 is not installed"
    fi
    echo "${found[-1]#"${CARAMELO_SERVERS_ROOT:-}"}"
}

# Makes the data's folder, elsewhere if PostgreSQL's user has no access to this one.
make_postgres_folder() {
    local elsewhere
    [[ ! -e $folder/postgres ]] || return 0
    if ((EUID != 0)) || (cd / && "${as_postgres[@]}" test -x "$folder"); then
        mkdir -m 700 "$folder/postgres"
    else
        elsewhere=$(mktemp -d /var/tmp/caramelo-postgres.XXXXXX)
        ln -s "$elsewhere" "$folder/postgres"
    fi
    if ((EUID == 0)); then chown postgres: "$folder/postgres/"; fi
}

# Prints 1, or 2 while a promoted standby is the primary: see standby.bash.
primary_place() {
    cat "$folder/run/postgres.place" 2>/dev/null || echo 1
}

# Prints the real path of the data in place $1, because PostgreSQL's user may have no access to the link.
data_in_place() {
    echo "$(readlink -f "$folder/postgres")/data${1#1}"
}

postgres_data() {
    data_in_place "$(primary_place)"
}

# Prints the path of the log in place $1.
postgres_log() {
    echo "$folder/run/postgres${1#1}.log"
}

# Makes the database cluster. The file `complete` shows that initdb was not interrupted.
make_cluster() {
    local data unsynced=(--no-sync)
    if [[ -d $folder/power.disk ]]; then unsynced=(); fi
    make_postgres_folder
    data=$(postgres_data)
    [[ ! -e $data/complete ]] || return 0
    rm -rf "$data"
    (cd "${data%/*}" && "${below_root[@]}" "${as_postgres[@]}" "$(postgres_program initdb)" -D "$data" -A trust -U postgres \
        -E UTF8 --locale=C.UTF-8 "${unsynced[@]}" </dev/null) >"$folder/run/initdb.log" 2>&1 ||
        fail_with_log "initdb failed" "$folder/run/initdb.log"
    touch "$data/complete"
    if [[ -d $folder/power.disk ]]; then sync "$data/complete"; fi
}

# PostgreSQL ignores a stale lock file, unless another process has the number in it by now.
remove_stale_lock() {
    local data=$1 pid
    read -r pid 2>/dev/null <"$data/postmaster.pid" || return 0
    [[ $(readlink "/proc/$pid/cwd" || true) == "$data" ]] || rm -f "$data/postmaster.pid"
}

# Writes standard input to a file that only PostgreSQL's user can read.
write_postgres_file() {
    "${as_postgres[@]}" bash -c 'umask 077 && cat >"$1"' bash "$1"
}

# Clients with TLS must have a certificate.
configure_postgres_tls() {
    local file
    for file in ca.pem server.pem server.key; do write_postgres_file "$1/$file" <"$folder/tls/$file"; done
    write_postgres_file "$1/pg_hba.conf" <<END
hostssl all all 127.0.0.1/32 trust clientcert=verify-ca
hostnossl all all 127.0.0.1/32 trust
END
}

launch_postgres() {
    refuse_foreign_port "$postgres_port" PostgreSQL
    make_cluster
    launch_cluster postgres "$(postgres_data)" "$postgres_port"
}

# launch_cluster SERVER DATA PORT OPTION...
launch_cluster() {
    local name=$1 data=$2 port=$3 tls=()
    remove_stale_lock "$data"
    if has_tls; then
        (cd "$data" && configure_postgres_tls "$data")
        tls=(-c ssl=on -c ssl_ca_file=ca.pem -c ssl_cert_file=server.pem -c ssl_key_file=server.key)
    fi
    # Sockets and shared memory files stay in the data folder, so that a killed server leaves nothing elsewhere.
    (cd "$data" && launch "$folder/run/$name" "$(log_of "$name")" \
        "${below_root[@]}" "${as_postgres[@]}" "$(postgres_program postgres)" -D "$data" -p "$port" \
        -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c max_connections=200 \
        -c dynamic_shared_memory_type=mmap "${tls[@]}" "${@:4}")
}

sql() {
    psql -X -h 127.0.0.1 -p "$postgres_port" -U postgres -qtA -c "$1" postgres </dev/null
}

answers_postgres() {
    PGCONNECT_TIMEOUT=5 sql 'select 1' >/dev/null 2>&1
}

create_database() {
    if [[ -z $(sql "select 1 from pg_database where datname = 'bookings'") ]]; then sql 'create database bookings'; fi
}

# Removes the System V segment that a killed server with data $1 leaves; its lock file has the number.
remove_shared_memory() {
    local segment
    segment=$(awk 'NR == 7 { print $2 }' "$1/postmaster.pid" 2>/dev/null) || return 0
    [[ -z $segment ]] || ipcrm -m "$segment" 2>/dev/null || true
}
