# Runs a part of the tests, and records its result. A failure does not stop the parts that follow.
#
# A test that skips something prints "skipped: WHAT: WHY" if the missing tool can be installed, or "unsupported: WHAT:
# WHY" if this machine can't run it.

readonly failures=$local/failures.log skips=$local/skips.log test_logs=$local/test-logs
# Has a folder for each failure of a part. No run deletes them, because a failure may not recur.
readonly failure_logs=$local/failure-logs
readonly LEFT_OUT='^(skipped|unsupported): '
# Has a line for each part that has run: its number and its duration.
readonly durations=$local/durations.log

start_results() {
    tested_commit=$(clean_commit)
    [[ -z $resume || -n $tested_commit ]] || die "--resume needs a Git checkout without uncommitted changes"
    : >"$failures"
    : >"$skips"
    : >"$durations"
    [[ -n $resume ]] || rm -rf "$test_logs"
    mkdir -p "$test_logs" "$passed_parts"
}

# Runs the command $@ of a part in a new folder, and stops whatever it has started.
run_part() {
    local name="$part_group: $part_title" start=$SECONDS status=0 part_logs=$test_logs/$part_group-$part_number
    local -x CARAMELO_CONFIGURATION=${part_programs/none/debug} CARAMELO_TEST_FOLDER=$CARAMELO_TEST_FOLDER/$part_number
    local -x CARAMELO_TEST_BINARIES=$root/.build/$CARAMELO_CONFIGURATION
    local log=$CARAMELO_TEST_FOLDER/part.log own_tests=$CARAMELO_TEST_FOLDER/own-tests
    if [[ -n $tested_commit ]]; then
        if [[ -n $resume ]] && has_passed "$@"; then step "$name (has passed with this code)" && return; fi
        rm -f "$(record_of "$@")"
    fi
    step "$name"
    rm -rf "$part_logs"
    mkdir "$CARAMELO_TEST_FOLDER"
    if part_has root && ((EUID != 0)); then set -- say "unsupported: $name: needs root"; fi
    run logged "$log" "$@" || status=$?
    step "$name" | cat - "$log" >>"$test_logs/$part_group.log"

    if grep -aE "$LEFT_OUT" "$log" >>"$skips"; then
        grep -qvE "$LEFT_OUT" "$log" || say "not run: $name" >>"$skips"
    elif ((status == 0)) && [[ -n $tested_commit ]]; then
        remember_pass "$@"
    fi
    if ((status != 0)); then
        step "Failed: $name"
        [[ -n $verbose ]] || tail -n 200 "$log"
        say "failed: $name" "$(grep -aE -m 30 '✘|FAILED|^ERROR|[Ee]rror:' "$log" || tail -n 20 "$log")" >>"$failures"
        keep_failure
    elif [[ -z $verbose ]]; then
        step "Ended: $name"
        grep -aE 'Test run with |^Valid: |^=+ [0-9]+ passed' "$log" | sed -E 's/^=+ | =+$//g; s/^/  /' || true
    fi
    remove_folder "$CARAMELO_TEST_FOLDER"
    say "$part_number $(duration_line $((SECONDS - start)) "$name")" >>"$durations"
}

# Keeps the logs of the current part, and its chaos report if it has one.
keep_failure() {
    local kept
    mkdir -p "$failure_logs"
    kept=$(mktemp -u "$failure_logs/$(date +%F-%H%M)-$part_group.XXXX")
    keep_logs "$CARAMELO_TEST_FOLDER" "$kept"
    if [[ -d $part_logs ]]; then cp -r "$part_logs/." "$kept"; fi
}

# duration_line SECONDS TEXT
duration_line() { printf '%4d:%02d  %s\n' $(($1 / 60)) $(($1 % 60)) "$2"; }

logged() {
    if [[ -n $verbose ]]; then "${@:2}" 2>&1 | tee "$1"; else with_progress count_tests "$@"; fi
}

# Prints how many tests of the part with log $1 have finished: Swift's, pytest's or those of a script.
count_tests() {
    local events=$CARAMELO_TEST_FOLDER/events.jsonl count
    printf '%.60s: ' "$part_title"
    if [[ -e $events ]]; then
        say "finished tests: $(tests_with testEnded "$events" | wc -l) of $(tests_with testStarted "$events" | wc -l)"
    elif count=$(grep -acE '::.* (PASSED|FAILED|SKIPPED|ERROR)|^(ok|FAILED) ' "$1"); then
        say "finished tests: $count"
    else
        say running
    fi
}

# Prints the last lines, which are what people see of a long run. The first part has started at second $1.
sum_up() {
    local verdict="The tests passed" status=0 colour=$green
    if [[ -s $skips ]]; then verdict+=", but some were left out"; fi
    if { [[ -s $skips ]] && is_strict; } ||
        { [[ -n $no_skips ]] && grep -qE '^(skipped|not run): ' "$skips"; }; then
        verdict="The tests failed, because some were skipped" status=1
    fi
    if [[ -s $failures ]]; then verdict="The tests failed" status=1; fi
    if ((status)); then colour=$red; fi
    sort -n "$durations" | cut -d ' ' -f 2-
    duration_line $((SECONDS - $1)) "all parts together"
    duration_line "$1" "setup and builds"
    cat "$failures"
    sort -u "$skips"
    step "$colour$verdict$plain: ${names[*]}"
    return "$status"
}
