# What the groups of tests are made of.

readonly LEFT_OUT='^(skipped|unsupported): '

# Runs a part of a group, and records what failed or was skipped: part TITLE COMMAND...
# A check that skips something prints "skipped: WHAT: WHY" if the missing tool can be installed, or "unsupported: WHAT:
# WHY" if this machine can't run it. The output of a part that has run is added to the group's log.
part() {
    local log=$CARAMELO_TEST_FOLDER/part-$BASHPID.log status=0
    step "$1"
    run logged "$log" "${@:2}" || status=$?
    grep -E "$LEFT_OUT" "$log" >>"$skips" || true
    if [[ ! -s $log ]] || grep -qvE "$LEFT_OUT" "$log"; then step "$1" | cat - "$log" >>"$test_logs/$current_group.log"; fi
    if ((status == 0)); then
        [[ -n $verbose ]] || grep -E 'Test run with |^Valid: ' "$log" | sed 's/^/  /' || true
        return 0
    fi
    [[ -n $verbose ]] || tail -n 200 "$log"
    say "failed: $current_group: $1" "$(grep -E -m 30 '✘|FAILED|[Ee]rror:' "$log" || tail -n 20 "$log")" >>"$failures"
}

logged() {
    if [[ -n $verbose ]]; then "${@:2}" 2>&1 | tee "$1"; else with_progress 60 "$@"; fi
}

# Fails, and says so for the last lines, if this is not root: has_root WHAT
has_root() {
    ((EUID == 0)) || { say "unsupported: $1: needs root" | tee -a "$skips" && false; }
}

# Runs commands at the same time, since they mostly wait, and prints what each has said as a whole.
at_once() {
    # shellcheck disable=SC2016 # The shells that xargs starts expand it.
    printf '%s\0' "$@" | xargs -0 -P 3 -I {} \
        bash -c 'said=$({} 2>&1) && status=0 || status=$?; printf "%s\n" "$said"; exit "$status"'
}

# Prints the commands a second that a long run may send: half of what this machine sustains, and at most $2. To measure
# that, it sends a burst in folder $1, and waits for the last outcome.
sustainable_rate() {
    local report=$1/calibration sustained
    step "Measuring what this machine sustains" >&2
    mkdir -p "$report"
    if ! break_everything "$1" --faults none --seconds 5 --rate $((3 * $2)) --report "$report" >"$report/run.log" 2>&1; then
        tail -n 40 "$report/run.log" >&2
        return 1
    fi
    sustained=$(jq '.setup.rate * .setup.seconds / (.setup.seconds + .latency.longest) | ceil' "$report/report.json")
    say "  $sustained commands a second" >&2
    say $((sustained >= 2 * $2 ? $2 : (sustained + 1) / 2))
}

# --- Tests in Swift --------------------------------------------------------------------------------------------------

# Runs a command with the servers that tests in Swift share, and stops them.
with_shared_servers() {
    local folder=$CARAMELO_TEST_FOLDER processes
    step "Starting RabbitMQ, PostgreSQL and Redis"
    "$servers" start "$folder" || return
    export_servers "$folder" CARAMELO_TEST_
    processes=$(cat "$folder"/run/{rabbitmq,postgres,redis})
    "$@"
    # A restart makes other tests fail only now and then.
    [[ $(cat "$folder"/run/{rabbitmq,postgres,redis}) == "$processes" ]] ||
        say "failed: $current_group: a test has restarted a shared server; it needs PrivateServers" >>"$failures"
    if [[ -e $folder/times.log ]]; then
        say "The longest tests:" "$(sort -rn "$folder/times.log" | sed -n 1,5p)" >>"$test_logs/$current_group.log"
    fi
    "$servers" stop "$folder"
}

# Prints the filter for a folder of Tests/System/IntegrationTests. A test's id ends with its file and line.
tests_in() {
    printf '^IntegrationTests\\..*/(%s):' \
        "$(find "Tests/System/IntegrationTests/$1" -name '*.swift' -printf '%f\n' | sed 's/[+.]/\\&/g' | paste -sd '|')"
}

# Runs the Swift tests with the arguments. A timeout keeps a hanging test from using up the time of the other parts.
# After a timeout it prints the unfinished tests, the running programs, and what each thread waits for.
swift_test() {
    local status=0 limit=40m events=$CARAMELO_TEST_FOLDER/events.jsonl tests unfinished
    if [[ -n ${CARAMELO_TEST_ALL:-}${CARAMELO_TEST_BROKER_USERS:-} ]]; then limit=90m; fi
    # Not by `swift test`, which first reads all packages again.
    "$CARAMELO_TEST_BINARIES/carameloPackageTests.xctest" --testing-library swift-testing \
        --event-stream-output-path "$events" --event-stream-version 0 "$@" &
    tests=$!
    if ! timeout "$limit" tail --pid="$tests" -s 0.1 -f /dev/null; then
        unfinished=$(comm -23 <(tests_with testStarted "$events") <(tests_with testEnded "$events") | paste -sd ' ')
        say "" "Error: stopped after $limit; ${unfinished:+unfinished tests: }${unfinished:-all tests had ended}"
        ps -L -o pid,ppid,tid,etimes,stat,wchan:24,comm,args -p "$(family_of "$tests" | paste -sd ,)" | cut -c 1-200
        kill_family "$tests"
    fi
    wait "$tests" || status=$?
    if ((status > 128)); then say "Error: the process of the tests ended by signal $((status - 128))"; fi
    skipped_tests "$events"
    [[ -n $(tests_with 'test(Started|Skipped)' "$events") ]] || { say "Error: no test matches $*" && return 1; }
    return "$status"
}

# Prints the tests with an event of kind $1 in file $2. Suites have no function in their ids.
tests_with() {
    jq -r --arg kind "^$1\$" 'select(.kind == "event" and (.payload.kind | test($kind))) | .payload.testID // "" |
        select(contains("("))' "$2" | LC_ALL=C sort
}

# Prints a line for each suite in file $1 of which tests were skipped. A reason may begin with "unsupported: ".
skipped_tests() {
    jq -r 'select(.payload.kind == "testSkipped") | .payload | (.testID | split("/")[0]) as $suite |
        (.messages[0].text | sub("^.* skipped: \""; "") | rtrimstr("\"")) as $why |
        "\(if $why | startswith("unsupported: ") then "unsupported" else "skipped" end): \($suite): \($why | ltrimstr("unsupported: "))"' \
        "$1" | sort -u
}

# --- Checks against running services ---------------------------------------------------------------------------------

# Starts servers and all services, with short retry delays, in a new vhost and database; and exports their addresses.
# PostgreSQL logs each statement's plan, for Tests/Checks/Statements/check. Autovacuum is off, because PostgreSQL scans
# a whole table once it knows that the table is small.
start_running_services() {
    local folder=$CARAMELO_TEST_FOLDER/running postgres setting
    step "Starting the servers and the services"
    "$servers" start "$folder" || return
    export_servers "$folder"
    postgres=${DATABASE_URL%/*}/postgres
    AMQP_URL=${AMQP_URL%/}/contract DATABASE_URL=${DATABASE_URL%/*}/contract
    export PATH=$CARAMELO_TEST_BINARIES:$PATH
    curl -fsS -o /dev/null -m 300 --noproxy '*' -u guest:guest -X PUT "$ADMIN_URL/api/vhosts/contract" || return
    psql -X -q -d "$postgres" -c "create database contract" -c "alter system set autovacuum = off" \
        -c "select pg_reload_conf()" >/dev/null || return
    for setting in session_preload_libraries=auto_explain auto_explain.log_{min_duration=0,format=json}; do
        psql -X -q -d "$postgres" -c "alter database contract set $setting" || return
    done
    FAST_RETRY=1 start_services "$folder" debug
}
