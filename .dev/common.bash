# What all commands use: messages, options, and an end that leaves nothing behind.

running=''   # the process that `run` waits for
starting=''  # a folder whose servers and services are stopped if this script ends now
temporary='' # a folder that is stopped and removed when this script ends

bold='' green='' red='' plain=''
if [[ -t 1 && -z ${NO_COLOR:-} ]]; then
    bold=$'\e[1m' green=$'\e[32m' red=$'\e[31m' plain=$'\e[0m'
fi

# Prints each argument on a line of its own.
say() { printf '%s\n' "$@"; }

# Prints what happens next, with the time since the start.
step() { printf '%s[%d:%02d] %s%s\n' "$bold" $((SECONDS / 60)) $((SECONDS % 60)) "$*" "$plain"; }

# Writes a command's output to a log, and prints twice a minute what a function makes of the log:
# with_progress FUNCTION LOG COMMAND...
with_progress() {
    "${@:3}" 2>&1 | tee "$2" | until timeout --foreground 30 cat >/dev/null; do
        printf '  %d:%02d  %.120s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$("$1" "$2")"
    done
}

wrong_usage() {
    printf 'dev: %s\n' "$*" "see: ./dev help" >&2
    exit 2
}

# Sets the variable `keep` to 1 for the argument --keep, and so on; refuses other arguments than those listed:
# read_flags COMMAND "keep open" ARGUMENT...
read_flags() {
    local argument
    for argument in "${@:3}"; do
        [[ $argument =~ ^--[a-z]+$ && " $2 " == *" ${argument#--} "* ]] || wrong_usage "$1 does not know $argument"
        printf -v "${argument#--}" 1
    done
}

# Succeeds if an option is among the arguments, alone or as --option=value: has_option '--url|--help' ARGUMENT...
has_option() {
    local argument
    for argument in "${@:2}"; do
        if [[ $argument =~ ^($1)(=|$) ]]; then return 0; fi
    done
    return 1
}

# --- Ending ----------------------------------------------------------------------------------------------------------

# Runs a command in the background and waits for it, because bash handles Ctrl-C only between foreground commands.
run() {
    local status=0
    set -m
    "$@" </dev/null &
    running=$!
    set +m
    wait "$running" || status=$?
    running=''
    return "$status"
}

session_of() {
    sed -E 's/.*\) . [0-9]+ [0-9]+ ([0-9]+) .*/\1/' "/proc/$1/stat" 2>/dev/null || true
}

# Ends the command of `run` and its children. Servers and services have sessions of their own and are stopped later.
end_running() {
    local pid family=()
    for pid in $(family_of "$running" | sort -n); do
        if [[ $(session_of "$pid") == "$(session_of "$$")" ]]; then family+=("$pid"); fi
    done
    signal TERM "${family[@]}"
    if wait_gone 10 "${family[@]}"; then return; fi
    for pid in "${family[@]}"; do kill_family "$pid"; done
}

on_exit() {
    local status=$?
    trap '' INT TERM HUP PIPE
    set +e
    if [[ -n $starting ]]; then
        step "Not everything could be started: stopping the rest"
    elif ((status > 128)) && [[ -n $running$temporary ]]; then
        step "Interrupted: stopping everything"
    fi
    if [[ -n $running ]]; then end_running; fi
    if [[ -n $starting ]]; then stop_folder "$starting"; fi
    if [[ -n $temporary ]]; then remove_folder "$temporary"; fi
    exit "$status"
}

# --- Folders with servers and services -------------------------------------------------------------------------------

# Keeps other ./dev commands out of folder $1 until this one ends.
lock_folder() {
    local lock
    mkdir -p "$1"
    exec {lock}<"$1"
    flock -n "$lock" || die "another ./dev is using ${1#"$root/"}: wait for it, or end it with Ctrl-C"
}

# Empties folder $1 and uses it until this script ends, which removes it.
take_folder() {
    lock_folder "$1"
    temporary=$1
    empty_folder "$1"
}

stop_folder() {
    end_services "$1"
    "$servers" stop "$1"
    if [[ -d $1/tests ]]; then remove_folder "$1/tests"; fi
}

# Stops what runs in folder $1, and the servers of parts and single tests in folders below it, and deletes the data.
empty_folder() {
    local file
    for file in "$1"{,/*,/*/*}/port; do
        [[ -e $file ]] || continue
        end_services "${file%/port}"
        "$servers" stop "${file%/port}" --remove
    done
    for file in "$1"{/*,/*/*}/network; do
        if [[ -e $file ]]; then "$root/Shared/Tools/Servers/cluster" stop "${file%/network}"; fi
    done
    rm -rf "${1:?}"/*
}

remove_folder() {
    empty_folder "$1"
    rm -rf "$(readlink -f "$1")" "$1"
}

# Copies the logs of a folder to a place where they stay, by default beside it: keep_logs FOLDER [PLACE]
keep_logs() {
    local kept=${2:-$local/${1##*/}-logs}
    rm -rf "$kept"
    mkdir -p "$kept"
    (cd "$1" && find . -name '*.log' -type f -exec cp --parents -t "$kept" {} +) || true
    say "The logs are in ${kept#"$root/"}"
}
