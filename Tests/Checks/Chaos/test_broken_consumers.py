#!/usr/bin/env bash
# Runs the chaos command with broken consumers in the place of two services, and fails unless it names each of their faults:
#   Tests/Fakes/Broken/check FOLDER [OPTION OF CHAOS...]
# `./dev test tools` runs it; CARAMELO_TEST_BINARIES has the programs, CARAMELO_TEST_SERVERS starts servers
set -euo pipefail

readonly folder=$1/broken binaries=${CARAMELO_TEST_BINARIES:?./dev test sets it}
here=$(realpath "$(dirname "$0")")

fail() {
    tail -n 40 "$folder/run.log" >&2
    echo "FAILED: $*"
    exit 1
}

# finds FAULT PATTERN: a finding, as "kind: subject: problem", matches the regular expression.
finds() {
    local count
    count=$(jq -r '.findings[] | "\(.kind): \(.subject): \(.problem)"' "$folder/report.json" | grep -cE "$2") ||
        fail "nothing shows that $1"
    echo "  $1: $count findings"
}

# breaks OPTION...: the chaos command finds errors.
breaks() {
    local status=0
    CARAMELO_TEST_FOLDER=$folder "$binaries/caramelo-chaos" --seed 1 --patience 5 --report "$folder" "$@" \
        >"$folder/run.log" 2>&1 || status=$?
    ((status == 1)) || fail "the chaos command ended with status $status"
}

mkdir -p "$folder"
breaks --seconds 15 --faults gaps,kill-several --rate 200 \
    --replace "booking-intake=$binaries/broken-intake" --replace "stats=$binaries/broken-stats" "${@:2}"
finds "requests are acknowledged before they are stored" '^lost: .*: has no outcome'
finds "events count twice" '^duplicated: report'
finds "seats are taken without a lock" '^(lost: .* seats taken, not|unexpected: .* seats are taken, of) '
finds "requests ignore holds" '^(oversold|dishonoured): '
finds "trip.change leaves out half of the bookings" '^partial: .*-t[0-9]+: '

# By itself and without faults, so that nothing else can be the cause.
breaks --seconds 6 --faults none --rate 200 --replace "booking-intake=$here/swaps_changes.py" "${@:2}"
finds "two changes of a booking are swapped" '^misordered: .*-k[0-9]+: '
