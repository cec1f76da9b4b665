# Tests the programs as they are shipped.

readonly BAD_INPUT_TESTS='^IntegrationTests\.(BadInputTests|MessagePropertyTests|ExtremeValueTests)/'
readonly SHORT_CHAOS=(
    --seconds 20 --rate 100 --faults 'kill,kill-all,connections-closed,postgres-restarted,redis-restarted,listener-refuses'
)

this_debian() { (. /etc/os-release && echo "$VERSION_CODENAME"); }

build_package() {
    rm -rf "$local/package"
    "$root/dev" package
}

test_package() {
    # Not in memory: a root folder needs devices and programs.
    local debian=$local/debian mirror status=0
    rm -rf --one-file-system "$debian"
    # shellcheck disable=SC2016 # apt reads it.
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' | grep -m1 '/debian/*$')
    build_package && debootstrap --variant=minbase "$(this_debian)" "$debian" "$mirror" &&
        Tests/Checks/Package/check "$debian" "$local"/package/*.deb || status=1
    rm -rf --one-file-system "$debian"
    return "$status"
}

# Sends bad input to programs that use the C libraries of a Debian release, and injects faults:
# test_shipped release|packaged RELEASE
test_shipped() {
    # Not in memory, where programs may not be executable.
    local folder=$local/shipped programs
    if [[ $2 == bookworm && $(this_debian) != bookworm ]]; then
        say "unsupported: the C libraries of bookworm: programs must be built on bookworm"
        return
    fi
    rm -rf "$folder"
    if [[ $1 == packaged ]]; then
        build_package && dpkg-deb --extract "$local"/package/*.deb "$folder" || return
        programs=("$folder"/usr/{bin/{bookings,caramelo-chaos},libexec/caramelo/*})
    else
        programs=("${SERVICES[@]/#/$CARAMELO_TEST_BINARIES/}" "$CARAMELO_TEST_BINARIES"/{bookings,caramelo-chaos})
    fi
    Shared/Tools/Servers/with-libraries "$2" "$folder/programs" "${programs[@]}" || return
    local -x CARAMELO_TEST_BINARIES=$folder/programs
    with_servers swift_tests "$BAD_INPUT_TESTS" && chaos "${SHORT_CHAOS[@]}" && rm -rf "$folder"
}
