# The commands of the parts in tiers.bash. The caller tests their status, so `set -e` has no effect here.

# Runs a command or function with an environment variable: with NAME=VALUE COMMAND...
with() {
    local -x "$1"
    "${@:2}"
}

# Runs pytest in the folders $@ of Tests/Checks. Debian installs its modules for its own Python only.
python_tests() {
    uses_checks "$@"
    /usr/bin/python3 -m pytest --verbose -m "${marker:-not long}" "${@/#/Tests/Checks/}"
}

long_python_tests() { marker=long python_tests "$@"; }

# Runs a script of Tests/Checks: run_check FOLDER/SCRIPT ARGUMENT...
run_check() {
    uses_checks "$1"
    "Tests/Checks/$1" "${@:2}"
}

# Never in a cluster that somebody's shell happens to name.
test_kubernetes() { with "KUBECONFIG=$kubeconfig" run_check Kubernetes/check "$@"; }

# Runs a command that reads the tests of all parts.
with_all_tests() {
    uses_tests Tests
    "$@"
}

# --- Chaos -----------------------------------------------------------------------------------------------------------

run_verifier() { "$CARAMELO_TEST_BINARIES/caramelo-faults" "$@"; }

# A valid run with few commands, as after a calibration on a busy machine, meets too few faults, and counts as skipped.
readonly MIN_CHAOS_COMMANDS=500 MIN_CHAOS_RATE=10

chaos() {
    local report=${part_logs:-$local/chaos}
    run_verifier --report "$report" "$@" || return
    jq -r --argjson commands "$MIN_CHAOS_COMMANDS" --argjson rate "$MIN_CHAOS_RATE" '
        (.counts.commands | add) as $sent | select($sent < $commands or .setup.rate < $rate) |
        "skipped: a chaos run: \($sent) commands at \(.setup.rate) a second prove too little; " +
        "it needs \($commands) at \($rate) a second"' "$report/report.json"
}

test_diagnosis() { with "CARAMELO_TEST_DIAGNOSIS=${CARAMELO_TEST_DIAGNOSIS:-$1}" swift_tests '^ChaosTests\.DiagnosisTests'; }

long_chaos() {
    local sustainable rate
    sustainable=$(sustainable_rate 400) || return
    # The faults keep the services from working for most of the time. At the full rate the backlog would only grow.
    rate=$(((sustainable + 3) / 4))
    # With debug builds on 2 cores, a quarter can be too little even if the machine is idle.
    ((rate >= MIN_CHAOS_RATE)) || rate=$((sustainable < MIN_CHAOS_RATE ? sustainable : MIN_CHAOS_RATE))
    chaos --seconds 600 --rate "$rate"
}

# Prints the commands a second that a long run may send: half of what this machine sustains, and at most $1. To measure
# that, it triples the rate of a burst until the outcomes fall behind. A burst far above the capacity would measure the
# retries of a flooded broker instead.
sustainable_rate() {
    local report=$CARAMELO_TEST_FOLDER/calibration rate=30 sustained
    step "Measuring what this machine sustains" >&2
    mkdir -p "$report"
    while true; do
        if ! run_verifier --faults none --seconds 5 --rate "$rate" --report "$report" >"$report/run.log" 2>&1; then
            tail -n 40 "$report/run.log" >&2
            return 1
        fi
        sustained=$(jq '.setup.rate * .setup.seconds / (.setup.seconds + .latency.longest) | ceil' "$report/report.json")
        say "  $sustained of $rate commands a second" >&2
        ((2 * sustained >= rate && sustained < 2 * $1)) || break
        rate=$((3 * rate))
    done
    say $((sustained >= 2 * $1 ? $1 : (sustained + 1) / 2))
}

# --- Tests in Swift --------------------------------------------------------------------------------------------------

# Not `swift test`, which first reads all packages again. A local variable of this name selects another build.
SWIFT_TESTS=("$root/.build/debug/carameloPackageTests.xctest" --testing-library swift-testing)

# Runs a command with the servers that tests in Swift share, and stops them.
with_servers() {
    local folder=$CARAMELO_TEST_FOLDER processes status=0
    "$servers" start "$folder" || return
    export_servers "$folder" CARAMELO_TEST_
    processes=$(cat "$folder"/run/{rabbitmq,postgres,redis})
    "$@" || status=$?
    # A restart makes other tests fail only now and then.
    if [[ $(cat "$folder"/run/{rabbitmq,postgres,redis}) != "$processes" ]]; then
        say "Error: a test has restarted a shared server; it needs PrivateServers"
        status=1
    fi
    if [[ -e $folder/times.log ]]; then say "The longest tests:" "$(sort -rn "$folder/times.log" | sed -n 1,10p)"; fi
    "$servers" stop "$folder"
    return "$status"
}

# Tests of the modules that take several seconds run in the tier `ci`. Swift Testing can't filter by tags, so the names
# of their functions begin with `expensive`.
readonly EXPENSIVE_TESTS='/expensive[A-Z]'

test_expensive() {
    uses_tests Tests/Modules
    swift_tests "$EXPENSIVE_TESTS"
}

# The smoke test runs separately, because the modules' tests occupy all threads.
test_modules() {
    local modules status=0
    modules=$(find Tests/Modules -mindepth 1 -maxdepth 1 -printf '%f\n' | paste -sd '|')
    swift_test --quiet --filter "^($modules)\\." --skip "$EXPENSIVE_TESTS" --skip '^(SMTP|Postgres|Redis)Tests\.' \
        --skip '^DeadLetterTests\.JournalTests' || status=1
    swift_tests '^SmokeTests\.' && return "$status"
}

# Runs in a clone of the last commit, because the flags of ./dev would cause a full rebuild of .build.
test_plain_swift() (
    local clone=$local/plain-swift
    rm -rf "$clone" && git clone --quiet "$root" "$clone" && cd "$clone" || return
    unset "${!CARAMELO_@}"
    swift build && swift test && rm -rf "$clone"
)

# Runs the Swift tests whose ids match one of the regular expressions $@.
swift_tests() { swift_test --filter "$(IFS='|' && echo "$*")"; }

# Prints the filter for a folder of Tests/System/IntegrationTests. A test's id ends with its file and line.
tests_in() {
    printf '^IntegrationTests\\..*/(%s):' \
        "$(find "Tests/System/IntegrationTests/$1" -name '*.swift' -printf '%f\n' | sed 's/[+.]/\\&/g' | paste -sd '|')"
}

# Runs the Swift tests with the arguments. A timeout keeps a hanging test from using up the time of the other parts.
# After a timeout it prints the unfinished tests, the running programs, and what each thread waits for.
swift_test() {
    local status=0 limit=40m events=$CARAMELO_TEST_FOLDER/events.jsonl tests unfinished
    if [[ $part_tier == @(release|long) ]]; then limit=90m; fi
    "${SWIFT_TESTS[@]}" --event-stream-output-path "$events" --event-stream-version 0 "$@" &
    tests=$!
    if ! timeout "$limit" tail --pid="$tests" -s 0.1 -f /dev/null; then
        unfinished=$(LC_ALL=C comm -23 <(tests_with testStarted "$events") <(tests_with testEnded "$events") | paste -sd ' ')
        say "" "Error: stopped after $limit; ${unfinished:+unfinished tests: }${unfinished:-all tests had ended}"
        ps -L -o pid,ppid,tid,etimes,stat,wchan:24,comm,args -p "$(family_of "$tests" | paste -sd ,)" | cut -c 1-200
        kill_family "$tests"
    fi
    wait "$tests" || status=$?
    if ((status > 128)); then say "Error: the process of the tests ended by signal $((status - 128))"; fi
    skipped_tests "$events"
    uses_swift_tests "$events"
    [[ -n $(tests_with 'test(Started|Skipped)' "$events") ]] || { say "Error: no test matches $*" && return 1; }
    return "$status"
}

# Prints the tests with an event of kind $1 in file $2. Suites have no function in their ids. The last line may be
# incomplete.
tests_with() {
    jq -rR --arg kind "^$1\$" 'fromjson? | select(.kind == "event" and (.payload.kind | test($kind))) |
        .payload.testID // "" | select(contains("("))' "$2" | LC_ALL=C sort
}

# Prints a line for each suite in file $1 of which tests were skipped. A reason may begin with "unsupported: ".
skipped_tests() {
    jq -r 'select(.payload.kind == "testSkipped") | .payload | (.testID | split("/")[0]) as $suite |
        (.messages[0].text | sub("^.* skipped: \""; "") | rtrimstr("\"")) as $why |
        "\(if $why | startswith("unsupported: ") then "unsupported" else "skipped" end): \($suite): \($why | ltrimstr("unsupported: "))"' \
        "$1" | sort -u
}
