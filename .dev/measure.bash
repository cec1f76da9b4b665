# The commands that break and measure the system, each with servers of its own or against services elsewhere.

chaos_command() {
    local folder=$local/chaos-run configuration=${CARAMELO_CONFIGURATION:-debug} status=0
    setup_for chaos
    step "Building ($configuration)"
    CARAMELO_TARGETS=products run compile -c "$configuration"
    export CARAMELO_TEST_BINARIES=$root/.build/$configuration
    if has_option --amqp-url "$@"; then
        # It replaces this script: after Ctrl-C it still cancels its bookings there, and takes the time it needs.
        exec "$CARAMELO_TEST_BINARIES/caramelo-chaos" "$@"
    fi
    if has_option '--help|-h' "$@"; then exec "$CARAMELO_TEST_BINARIES/caramelo-faults" "$@"; fi
    take_folder "$folder"
    CARAMELO_TEST_SERVERS=$servers CARAMELO_TEST_FOLDER=$folder run chaos "$@" || status=$?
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
    CARAMELO_TARGETS=bench run compile -c release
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
