# `./dev test`: selects parts of the table in tiers.bash, builds, runs the parts, and sums up.

readonly TIERS=(edit ci release long)
# How many parts run at a time. Three parts keep two processors busy, and need about 5 GiB of memory.
readonly DEFAULT_JOBS=3

test_command() {
    local folder=$local/test names=() filters=() all='' list='' no_skips='' verbose='' debug='' resume='' kubeconfig=''
    local jobs='' start
    read_test_options "$@"
    if [[ -n $list ]]; then for_each_part print_part && return; fi
    if is_strict && ((EUID == 0)); then export CARAMELO_SERVERS_RELEASE=${CARAMELO_SERVERS_RELEASE:-forky}; fi
    export CARAMELO_SMALL_BROKER=1 CARAMELO_TEST_SERVERS=$servers CARAMELO_TEST_FOLDER=$folder

    use_memory "$folder"
    take_folder "$folder"
    start_results
    prepare_parts
    start=$SECONDS
    run run_parts
    sum_up "$start"
}

# Sets the local variables of test_command.
read_test_options() {
    local known
    known=$(say "${TIERS[@]}" && for_each_part print_part | awk '!seen[$1]++ { print $1 }')
    while (($#)); do
        case $1 in
            --no-skips) no_skips=1 ;;
            --filter | --jobs | --servers | --kubeconfig)
                (($# > 1)) || wrong_usage "$1 needs a value"
                set -- "$1=$2" "${@:3}"
                continue
                ;;
            --filter=*) filters+=("${1#*=}") ;;
            --jobs=*)
                [[ ${1#*=} =~ ^[1-9][0-9]?$ ]] || wrong_usage "--jobs needs a number from 1 to 99"
                jobs=${1#*=}
                ;;
            --kubeconfig=*)
                # The path is relative to the caller's folder, and the checks run in other folders.
                kubeconfig=$(cd "$OLDPWD" && realpath -eq -- "${1#*=}") || wrong_usage "--kubeconfig: there is no file '${1#*=}'"
                [[ -n ${CARAMELO_IMAGE:-} ]] || wrong_usage "--kubeconfig needs CARAMELO_IMAGE, an image that the nodes can get"
                ;;
            --servers=*)
                [[ ${1#*=} =~ ^[a-z]+$ ]] || wrong_usage "--servers needs the name of a Debian release, such as trixie"
                ((EUID == 0)) || die "--servers needs root: the servers run below another root folder"
                export CARAMELO_SERVERS_RELEASE=${1#*=}
                ;;
            -*) read_flags test "all list verbose debug resume" "$1" ;;
            *)
                grep -qxF -- "$1" <<<"$known" || wrong_usage "there is no tier or group $1; these are: $(xargs <<<"$known")"
                names+=("$1")
                ;;
        esac
        shift
    done
    if ((${#filters[@]})); then
        ((${#names[@]} == 0)) || wrong_usage "--filter chooses among all Swift tests: leave the tier or group out"
        names=(filtered) verbose=1
    elif [[ -n $all ]]; then
        names+=(edit ci release)
    elif ((${#names[@]} == 0)) && [[ -z $list ]]; then
        names=(edit)
    fi
    # The output of several parts would be mixed.
    if [[ -n $verbose ]]; then jobs=${jobs:-1}; else jobs=${jobs:-$DEFAULT_JOBS}; fi
    if is_strict && [[ -n $debug ]]; then
        wrong_usage "the release tier and the long tests test release builds: leave --debug out"
    fi
    [[ -n $(for_each_part print_part) ]] || wrong_usage "that tier has no part of that group; see ./dev test --list"
}

# Succeeds if the tier or group $1 is selected.
is_named() { [[ " ${names[*]} " == *" $1 "* ]]; }

# Succeeds if the run is a condition of a release: it tests release builds with the newest servers, and a skip fails it.
is_strict() { is_named release || is_named long; }

# Calls function $1 for each selected part, with the part's command as arguments, and its columns as variables.
# Tiers and groups restrict each other. Without names, all parts are selected.
for_each_part() {
    local visit=$1 has_tier='' has_group='' part_number=0 name
    for name in "${names[@]}"; do
        if [[ " ${TIERS[*]} " == *" $name "* ]]; then has_tier=1; else has_group=1; fi
    done
    # Scripts select the long tests of a group with `release GROUP` too.
    if [[ -n $has_group ]] && is_named release; then local names=("${names[@]}" long); fi
    if ((${#filters[@]})); then
        part ci filtered debug tests,integration,power,pika "${filters[*]}" with_servers swift_tests "${filters[@]}"
    else
        declare_parts
    fi
}

# A row of the table.
part() {
    local part_tier=$1 part_group=$2 part_programs=$3 part_needs=$4 part_title=$5
    part_number=$((part_number + 1))
    if [[ -n $has_tier ]] && ! is_named "$part_tier"; then return; fi
    if [[ -n $has_group ]] && ! is_named "$part_group"; then return; fi
    if [[ -n $debug && $part_programs == release ]]; then part_programs=debug; fi
    # The Docker checks would otherwise test the cluster's image instead of their own image.
    if [[ -n ${kubeconfig:-} ]] && ! part_accepts_kubeconfig; then local kubeconfig='' CARAMELO_IMAGE=''; fi
    "$visit" "${@:6}"
}

part_has() { [[ ,$part_needs, == *,$1,* ]]; }

# A part that needs the nodes skips steps outside its own cluster, and a skip fails the long tests.
part_accepts_kubeconfig() { part_has kubernetes && ! { part_has nodes && is_named long; }; }

print_part() { printf '%-16s %-8s %s\n' "$part_group" "$part_tier" "$part_title"; }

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
