# The commands that break and measure the system, each with servers of its own or against services elsewhere.

# Runs the chaos program with servers in a folder, and with the programs that CARAMELO_CONFIGURATION names (debug):
# break_everything FOLDER ARGUMENT...
break_everything() {
    local binaries=$root/.build/${CARAMELO_CONFIGURATION:-debug}
    CARAMELO_TEST_SERVERS=$servers CARAMELO_TEST_FOLDER=$1 CARAMELO_TEST_BINARIES=$binaries \
        "$binaries/caramelo-chaos" "${@:2}"
}

chaos_command() {
    local folder=$local/chaos-run configuration=${CARAMELO_CONFIGURATION:-debug} status=0
    setup "${CHAOS[@]}"
    step "Building ($configuration)"
    run compile -c "$configuration"
    if has_option '--help|-h|--amqp-url' "$@"; then
        # It replaces this script: after Ctrl-C it still cancels its bookings there, and takes the time it needs.
        CARAMELO_TEST_BINARIES=$root/.build/$configuration exec "$root/.build/$configuration/caramelo-chaos" "$@"
    fi
    take_folder "$folder"
    run break_everything "$folder" "$@" || status=$?
    if ((status != 0 && status != 2)); then keep_logs "$folder"; fi
    return "$status"
}

bench_command() {
    local folder=$local/bench-run program=$root/.build/release/caramelo-bench status=0 results
    # With --json only the results go to standard output.
    exec {results}>&1
    if has_option --json "$@"; then exec >&2; fi
    setup
    step "Building (release; several minutes the first time)"
    run compile -c release
    # As above: it still cancels its bookings.
    if has_option '--help|-h|--against' "$@"; then exec "$program" "$@" >&"$results"; fi
    "$program" "$@" --dry-run || return
    take_folder "$folder"
    step "Starting RabbitMQ, PostgreSQL and Redis"
    run "$servers" start "$folder"
    export_servers "$folder" CARAMELO_TEST_
    export CARAMELO_TEST_SERVERS=$servers CARAMELO_TEST_FOLDER=$folder CARAMELO_TEST_BINARIES=$root/.build/release
    run "$program" "$@" >&"$results" || status=$?
    if ((status == 1 || status == 3)); then keep_logs "$folder"; fi
    return "$status"
}
