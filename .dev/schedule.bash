# Runs the selected parts, several at a time, because most parts spend their time waiting.

# Starts the parts in the order of the table, as soon as may_start allows it, and waits until all have ended.
run_parts() {
    local -A needs_of=() # of the running parts, by process
    local started=' ' pid count
    while true; do
        for_each_part start_part
        count=${#needs_of[@]}
        ((count > 0)) || break
        while ((${#needs_of[@]} == count)); do
            sleep 0.1
            for pid in "${!needs_of[@]}"; do
                if kill -0 "$pid" 2>/dev/null; then continue; fi
                wait "$pid" || say "failed: ./dev could not finish a part" >>"$failures"
                unset "needs_of[$pid]"
            done
        done
    done
}

# Starts the current part with the command $@ in the background, unless it has been started or must wait.
start_part() {
    # The first tier keeps all processors busy, and the long tests measure what the machine sustains.
    if [[ $part_tier == @(edit|long) ]]; then part_needs+=,alone; fi
    if [[ $started == *" $part_number "* ]] || ! may_start; then return; fi
    started+="$part_number "
    run_part "$@" &
    needs_of[$!]=$part_needs
}

may_start() {
    ((${#needs_of[@]} < jobs)) || return
    if part_has alone; then ((${#needs_of[@]} == 0)) || return; fi
    if a_running_part_has alone; then return 1; fi
    # A machine has only one cluster.
    ! { part_has kubernetes && a_running_part_has kubernetes; }
}

a_running_part_has() {
    local IFS=,
    [[ ,${needs_of[*]}, == *,$1,* ]]
}
