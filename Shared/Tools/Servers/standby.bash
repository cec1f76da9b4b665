# A synchronous standby of PostgreSQL, and the failover to it.
#
# There are two places for a PostgreSQL, each with its port, data and log. "postgres" is the server that is the primary
# now, and "standby" the other. They swap places at each promotion.

has_standby() {
    [[ -e $folder/run/standby.copied ]]
}

standby_place() {
    echo $((3 - $(primary_place)))
}

standby_data() {
    data_in_place "$(standby_place)"
}

# Commits on the primary wait for the standby of this name, or with an empty name for none.
wait_at_commits_for() {
    sql "alter system set synchronous_standby_names = '$1'"
    sql 'select pg_reload_conf()' >/dev/null
}

# The slot keeps the log that the standby still needs, also while one of the two is down.
copy_primary() {
    local data unsynced=(--no-sync)
    if [[ -d $folder/power.disk ]]; then unsynced=(); fi
    running_pid postgres >/dev/null
    data=$(standby_data)
    rm -rf "$data"
    wait_at_commits_for ''
    sql 'select pg_drop_replication_slot(slot_name) from pg_replication_slots' >/dev/null
    (cd "${data%/*}" && "${below_root[@]}" "${as_postgres[@]}" "$(postgres_program pg_basebackup)" -D "$data" \
        -h 127.0.0.1 -p "$postgres_port" -U postgres --write-recovery-conf --create-slot --slot standby \
        --checkpoint fast --no-manifest "${unsynced[@]}" </dev/null) >"$folder/run/basebackup.log" 2>&1 ||
        fail_with_log "pg_basebackup failed" "$folder/run/basebackup.log"
    touch "$folder/run/standby.copied"
}

launch_standby() {
    refuse_foreign_port "$standby_port" "$(title_of standby)"
    has_standby || copy_primary
    # By default it looks for a restarted primary only every 5 s, and commits wait so long.
    launch_cluster standby "$(standby_data)" "$standby_port" -c wal_retrieve_retry_interval=200ms
}

# Succeeds if the standby follows the primary, and its row in pg_stat_replication meets condition $1.
standby_is() {
    local row="select from pg_stat_replication where application_name = 'walreceiver' and state = 'streaming'"
    [[ $(PGCONNECT_TIMEOUT=5 sql "select exists ($row and $1)" 2>/dev/null) == t ]]
}

answers_standby() {
    standby_is true
}

# Returns when the standby has every commit so far, and further commits wait for it.
make_synchronous() {
    local position end=$((SECONDS + 120))
    wait_at_commits_for walreceiver
    position=$(sql 'select pg_current_wal_flush_lsn()')
    until standby_is "sync_state = 'sync' and flush_lsn >= '$position'"; do
        ((SECONDS < end)) || fail_with_log "the standby is not synchronous within 120 s" "$(log_of standby)"
        sleep 0.1
    done
}

# Deletes the data of the primary, which has ended, and makes the standby the primary. That has no standby then.
promote_standby() {
    local lost next
    running_pid standby >/dev/null
    if alive "$folder/run/postgres" >/dev/null; then die "the primary still runs: stop or kill it first"; fi
    lost=$(postgres_data)
    next=$(standby_place)
    [[ $(postgres_port=$standby_port sql 'select pg_promote()') == t ]] ||
        fail_with_log "the standby was not promoted within 60 s" "$(log_of standby)"
    remove_shared_memory "$lost"
    rm "$folder/run/standby.copied"
    mv "$folder/run/standby" "$folder/run/postgres"
    echo "$next" >"$folder/run/postgres.place"
    rm -rf "$lost"
    servers_use_ports "$(<"$folder/port")"
    write_env
}
