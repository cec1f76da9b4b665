# The steps of a check that ends at its first failure. The script that sources this file has its logs in the folder $work.

# Prints OK or ends with the command's output: expect WHAT COMMAND...
expect() {
    if "${@:2}" >"$work/output" 2>&1; then
        echo "ok      $1"
    else
        cat "$work/output" "$work"/*.log 2>/dev/null || true
        echo "FAILED  $1"
        exit 1
    fi
}

eventually() {
    local end=$((SECONDS + 300))
    until "$@"; do
        ((SECONDS < end)) || return 1
        sleep 0.5
    done
}
