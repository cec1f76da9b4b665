# Runs the dump and the restore of docs/operating/backups.md against an installation.

backups_page=$PWD/docs/operating/backups.md

# Prints a shell block of a page: block_of PAGE HEADING NUMBER
block_of() {
    awk -v heading="## $2" -v wanted="$3" '
        /^```/ { is_code = !is_code; is_wanted = $0 == "```sh" && is_section && ++count == wanted; next }
        !is_code && /^## / { is_section = $0 == heading }
        is_wanted' "$1"
}

bookings_in() { pg psql -XAt -d "$1" -c 'SELECT count(*) FROM bookings' </dev/null; }

restore_dump() { eval "$(block_of "$backups_page" Restore 1)"; }

# Tries a missing, a truncated and a good dump in the current folder: restores_by_manual DEFINITIONS BOOK HEALTH
# DEFINITIONS is the installation's block. BOOK sells a seat, and HEALTH prints the result of `bookings health`.
restores_by_manual() {
    local dumped former end=$((SECONDS + 300))
    eval "$1"
    eval "$(block_of "$backups_page" 'Choose your installation' 4)"
    "$2" && eval "$(block_of "$backups_page" Dump 1)" && dumped=$(bookings_in bookings) && mv bookings.dump good.dump || return
    if [[ $(stat -c %a good.dump) != 600 ]]; then echo "other users can read the dump" && return 1; fi
    if restore_dump; then echo "a missing dump was restored" && return 1; fi
    # The cut is at the zlib header of the last table, because a dump can end with a needless copy of its contents list.
    head -c "$(LC_ALL=C grep -abo $'x\x9c' good.dump | tail -n 1 | cut -d : -f 1)" good.dump >bookings.dump
    if restore_dump; then echo "a truncated dump was restored" && return 1; fi
    "$2" && (($(bookings_in bookings) == dumped + 1)) || return
    mv good.dump bookings.dump
    restore_dump && (($(bookings_in bookings) == dumped && $(bookings_in "$former") == dumped + 1)) && "$2" || return
    until [[ $("$3") == *lost-data.md* ]]; do
        ((SECONDS < end)) || return 1
        sleep 2
    done
}
