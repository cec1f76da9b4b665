# Runs a part of the tests, and records its result. A failure does not stop the parts that follow.
#
# A test that skips something prints "skipped: WHAT: WHY" if the missing tool can be installed, or "unsupported: WHAT:
# WHY" if this machine can't run it.

readonly failures=$local/failures.log skips=$local/skips.log test_logs=$local/test-logs
# The parts whose latest run with the same inputs has passed without a skip, for --resume.
readonly passed_parts=$local/passed-parts
readonly LEFT_OUT='^(skipped|unsupported): '
tested_commit=''
# A line for each part that has run, and the total of their seconds.
part_durations=() parts_seconds=0

# Prints the current commit, or nothing if the files differ from it.
clean_commit() {
    local changes
    if changes=$(git status --porcelain 2>/dev/null) && [[ -z $changes ]]; then git rev-parse HEAD; fi
}

# Prints what the result of the current part depends on. Of the manual, that is only the headings and the code blocks,
# which tests execute, unless the part has the need `manual`.
part_inputs() {
    say "$part_title" "$part_programs" "${CARAMELO_SERVERS_RELEASE:-}" "${CARAMELO_UPDATE_FROM:-}"
    if [[ -n $kubeconfig ]]; then say "$kubeconfig" "${CARAMELO_IMAGE:-}" "${CARAMELO_PREVIOUS_IMAGE:-}"; fi
    if [[ -e Package.resolved ]]; then cat Package.resolved; fi
    if part_has manual; then git ls-files --stage && return; fi
    git ls-files --stage ':!docs' ':!*.md'
    # shellcheck disable=SC2016 # awk reads it.
    git ls-files -z 'docs/*.md' | xargs -0 -r awk '/^ *```/ { is_code = !is_code } is_code || /^#/ { print FILENAME, $0 }'
}

start_results() {
    tested_commit=$(clean_commit)
    [[ -z $resume || -n $tested_commit ]] || die "--resume needs a Git checkout without uncommitted changes"
    : >"$failures"
    : >"$skips"
    [[ -n $resume ]] || rm -rf "$test_logs"
    mkdir -p "$test_logs" "$passed_parts"
}

# Runs the command $@ of a part in the empty folder of the tests, and stops whatever it has started.
run_part() {
    local name="$part_group: $part_title" log=$CARAMELO_TEST_FOLDER/part.log start=$SECONDS status=0 record
    local -x CARAMELO_CONFIGURATION=${part_programs/none/debug}
    local -x CARAMELO_TEST_BINARIES=$root/.build/$CARAMELO_CONFIGURATION
    if [[ -n $tested_commit ]]; then
        record=$passed_parts/$(part_inputs | sha256sum | cut -c 1-32)
        if [[ -n $resume && -e $record ]]; then step "$name (has passed with this code)" && return; fi
        rm -f "$record"
    fi
    step "$name"
    if part_has root && ((EUID != 0)); then set -- say "unsupported: $name: needs root"; fi
    run logged "$log" "$@" || status=$?
    step "$name" | cat - "$log" >>"$test_logs/$part_group.log"

    if grep -aE "$LEFT_OUT" "$log" >>"$skips"; then
        grep -qvE "$LEFT_OUT" "$log" || say "not run: $name" >>"$skips"
    elif ((status == 0)) && [[ -n $tested_commit && $(clean_commit) == "$tested_commit" ]]; then
        touch "$record"
    fi
    if ((status != 0)); then
        [[ -n $verbose ]] || tail -n 200 "$log"
        say "failed: $name" "$(grep -aE -m 30 '✘|FAILED|^ERROR|[Ee]rror:' "$log" || tail -n 20 "$log")" >>"$failures"
        keep_logs "$CARAMELO_TEST_FOLDER" "$test_logs/$part_group-$start"
    elif [[ -z $verbose ]]; then
        grep -aE 'Test run with |^Valid: |^=+ [0-9]+ passed' "$log" | sed -E 's/^=+ | =+$//g; s/^/  /' || true
    fi
    empty_folder "$CARAMELO_TEST_FOLDER"
    part_durations+=("$(duration_line $((SECONDS - start)) "$name")")
    parts_seconds=$((parts_seconds + SECONDS - start))
}

# duration_line SECONDS TEXT
duration_line() { printf '%4d:%02d  %s\n' $(($1 / 60)) $(($1 % 60)) "$2"; }

logged() {
    if [[ -n $verbose ]]; then "${@:2}" 2>&1 | tee "$1"; else with_progress count_tests "$@"; fi
}

# Prints how many tests of the part with log $1 have finished: Swift's, pytest's or those of a script.
count_tests() {
    local events=$CARAMELO_TEST_FOLDER/events.jsonl count
    if [[ -e $events ]]; then
        say "finished tests: $(tests_with testEnded "$events" | wc -l) of $(tests_with testStarted "$events" | wc -l)"
    elif count=$(grep -acE '::.* (PASSED|FAILED|SKIPPED|ERROR)|^(ok|FAILED) ' "$1"); then
        say "finished tests: $count"
    else
        say running
    fi
}

# Prints the last lines, which are what people see of a long run.
sum_up() {
    local verdict="The tests passed" status=0 colour=$green
    if [[ -s $skips ]]; then verdict+=", but some were left out"; fi
    if { [[ -s $skips ]] && is_strict; } ||
        { [[ -n $no_skips ]] && grep -qE '^(skipped|not run): ' "$skips"; }; then
        verdict="The tests failed, because some were skipped" status=1
    fi
    if [[ -s $failures ]]; then verdict="The tests failed" status=1; fi
    if ((status)); then colour=$red; fi
    if ((${#part_durations[@]})); then say "${part_durations[@]}"; fi
    duration_line "$parts_seconds" "all parts"
    duration_line $((SECONDS - parts_seconds)) "setup and builds"
    cat "$failures"
    sort -u "$skips"
    step "$colour$verdict$plain: ${names[*]}"
    return "$status"
}
