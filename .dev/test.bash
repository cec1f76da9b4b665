# `./dev test`: builds, runs groups of tests one after the other, and sums up. A failure does not stop what follows.

readonly failures=$local/failures.log skips=$local/skips.log test_logs=$local/test-logs

test_command() {
    local folder=$local/test groups=() filters=() all='' no_skips='' verbose='' group
    while (($#)); do
        case $1 in
            --list) list_groups && return ;;
            --all) all=1 ;;
            --no-skips) no_skips=1 ;;
            --verbose) verbose=1 ;;
            --filter | --servers)
                (($# > 1)) || wrong_usage "$1 needs a value"
                set -- "$1=$2" "${@:3}"
                continue
                ;;
            --filter=*) filters+=(--filter "${1#*=}") ;;
            --servers=*)
                [[ ${1#*=} =~ ^[a-z]+$ ]] || wrong_usage "--servers needs the name of a Debian release, such as trixie"
                ((EUID == 0)) || die "--servers needs root: the servers run below another root folder"
                export CARAMELO_SERVERS_RELEASE=${1#*=}
                ;;
            -*) wrong_usage "test does not know $1" ;;
            *)
                grep -qxF -- "$1" <(group_names) || wrong_usage "there is no group $1; these are: $(group_names | xargs)"
                groups+=("$1")
                ;;
        esac
        shift
    done
    if ((${#filters[@]})); then
        ((${#groups[@]} == 0)) || wrong_usage "--filter chooses among all Swift tests: leave the group out"
        groups=(filtered) verbose=1
    elif ((${#groups[@]} == 0)); then
        if [[ -n $all ]]; then mapfile -t groups < <(group_names); else groups=(quick); fi
    fi
    if [[ -n $all ]]; then export CARAMELO_TEST_ALL=1; else export CARAMELO_SMALL_BROKER=1; fi
    export CARAMELO_TEST_SERVERS=$servers CARAMELO_TEST_FOLDER=$folder CARAMELO_TEST_BINARIES=$root/.build/debug

    use_memory "$folder"
    take_folder "$folder"
    : >"$failures"
    : >"$skips"
    rm -rf "$test_logs"
    mkdir "$test_logs"
    # The image is built by Docker, with a Swift of its own.
    if [[ ${groups[*]} != containers ]]; then prepare_tests "${groups[@]}"; fi
    for group in "${groups[@]}"; do run_group "$group" "${filters[@]}"; done
    sum_up "$no_skips" "${groups[@]}"
}

# Installs and builds what the groups $@ need.
prepare_tests() {
    local packages
    mapfile -t packages < <(packages_for "$@")
    if [[ " $* " == *' tools '* || " $* " == *' chaos '* ]]; then export CARAMELO_BROKEN_CONSUMERS=1; fi
    # Root is asked for no password, so what the compiler doesn't need can be installed while it runs.
    if ((EUID == 0)); then install_missing "${LIBRARIES[@]}"; else setup "${packages[@]}"; fi
    step "Building"
    run install_and_compile "$@"
}

install_and_compile() {
    local installer
    setup "${packages[@]}" &
    installer=$!
    compile_for "$@"
    wait "$installer"
}

# Runs a group in the empty folder of the tests, and stops whatever it has started: run_group NAME ARGUMENT...
run_group() {
    local current_group=$1 before start=$SECONDS
    before=$(wc -l <"$failures")
    run "group_${1//-/_}" "${@:2}" || say "failed: $1 ended early" >>"$failures"
    [[ -e $test_logs/$1.log ]] || say "not run: $1: none of its tests has run" >>"$skips"
    if (($(wc -l <"$failures") > before)); then keep_logs "$CARAMELO_TEST_FOLDER" "$test_logs/$1"; fi
    empty_folder "$CARAMELO_TEST_FOLDER"
    step "$1 took $(((SECONDS - start) / 60)) min $(((SECONDS - start) % 60)) s"
}

# Prints the last lines, which are what people see of a long run: sum_up NO-SKIPS GROUP...
sum_up() {
    local verdict="The tests passed" status=0 colour=$green
    if [[ -s $skips ]]; then verdict+=", but some were left out"; fi
    if [[ -n $1 ]] && grep -qE '^(skipped|not run): ' "$skips"; then
        verdict="The tests failed, because some were skipped" status=1
    fi
    if [[ -s $failures ]]; then verdict="The tests failed" status=1; fi
    if ((status)); then colour=$red; fi
    cat "$failures"
    sort -u "$skips"
    step "$colour$verdict$plain: ${*:2}"
    return "$status"
}

# Makes folder $1 a link into /dev/shm if there is room. On a slow disk the servers would wait for each flush. Nothing
# is lost by it: the tests kill servers, not this machine.
use_memory() {
    local room=$((12 << 20)) free available folder
    if [[ -L $1 && ! -d $1 ]]; then rm "$1"; fi
    if [[ -e $1 ]]; then return; fi
    free=$(df --output=avail /dev/shm 2>/dev/null | tail -n 1)
    available=$(awk '/^MemAvailable/ { print $2 }' /proc/meminfo)
    if ((${free:-0} < room || available < room)); then return; fi
    folder=$(mktemp -d /dev/shm/caramelo-test.XXXXXX)
    chmod 755 "$folder"
    mkdir -p "${1%/*}"
    ln -s "$folder" "$1"
}
