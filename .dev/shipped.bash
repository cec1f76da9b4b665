# Tests the programs as they are shipped.

readonly DEBIAN_RELEASES='bookworm trixie forky'
readonly BAD_INPUT_TESTS='^IntegrationTests\.(BadInputTests|MessagePropertyTests|ExtremeValueTests)/'
readonly SHORT_CHAOS=(
    --seconds 20 --rate 100 --faults 'kill,kill-all,connections-closed,postgres-restarted,redis-restarted,listener-refuses'
)

this_debian() { (. /etc/os-release && echo "$VERSION_CODENAME"); }

# Prints the supported releases of Debian that are later than this machine's.
later_debians() { say "${DEBIAN_RELEASES#*"$(this_debian)"}"; }

# Fails, with the reason, if the programs were built on a later release of Debian than $1.
runs_on() {
    if [[ ${DEBIAN_RELEASES%"$1"*}$1 == *"$(this_debian)"* ]]; then return; fi
    say "unsupported: the programs on $1: they were built on $(this_debian)"
    return 1
}

# Runs a script of Tests/Checks/Package in an empty system: test_package DEBIAN-RELEASE SCRIPT [ARGUMENT]
test_package() {
    # Not in memory: a root folder needs devices and programs.
    local debian=$local/debian-$1-$2 status=0 valid=true
    runs_on "$1" || return 0
    rm -rf --one-file-system "$debian"
    # A machine that uses a snapshot of Debian accepts expired lists of packages, and so must the new system.
    eval "$(apt-config shell valid Acquire::Check-Valid-Until)"
    mmdebstrap --variant=apt --aptopt="Acquire::Check-Valid-Until $valid" "$1" "$debian" &&
        run_check "Package/$2" "$debian" "$release_files" "${@:3}" || status=1
    rm -rf --one-file-system "$debian"
    return "$status"
}

# Makes the packaged programs use the C libraries of Debian release $1, sends them bad input, and injects faults.
test_shipped() {
    # Not in memory, where programs may not be executable.
    local folder=$local/shipped
    local -x CARAMELO_TEST_BINARIES=$folder/usr/programs
    runs_on "$1" || return 0
    rm -rf "$folder"
    dpkg-deb --extract "$release_files"/*.deb "$folder" &&
        Shared/Tools/Servers/with-libraries "$1" "$CARAMELO_TEST_BINARIES" \
            "$folder"/usr/{bin/{bookings,caramelo-chaos},libexec/caramelo/*} "$root/.build/release/caramelo-faults" &&
        with_servers swift_tests "$BAD_INPUT_TESTS" && chaos "${SHORT_CHAOS[@]}" && rm -rf "$folder"
}
