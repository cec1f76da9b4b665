# Tests the programs as they are shipped. The tests and the chaos command themselves remain debug builds.

readonly SHIPPED_TESTS='^IntegrationTests\.(BadInputTests|MessagePropertyTests|ExtremeValueTests)/'

# Builds only the shipped products, and links to them from folder $1.
build_release_programs() {
    local product
    mkdir -p "$1"
    CARAMELO_WITHOUT_TESTS=1 compile -c release
    for product in "${SERVICES[@]}" bookings; do ln -sf "$root/.build/release/$product" "$1"; done
}

# Builds the Debian package, unpacks it, and links to its programs from folder $1.
build_packaged_programs() {
    build_package && dpkg-deb --extract "$local"/package/*.deb "$1.files" && mkdir "$1" &&
        ln -s "$1.files"/usr/{bin/bookings,libexec/caramelo/*} "$1"
}

build_package() {
    rm -rf "$local/package"
    "$root/dev" package
}

# Tests the programs in a folder with the C libraries of a Debian release: test_shipped FOLDER RELEASE
test_shipped() {
    local title="the ${1##*/} programs with the libraries of $2"
    step "Preparing $title"
    Shared/Tools/Servers/with-libraries "$2" "$1-$2" "$1"/* || return
    test_programs "$1-$2" "$title"
}

# Sends bad input to the programs in a folder, and breaks them: test_programs FOLDER TITLE
test_programs() {
    local -x CARAMELO_TEST_BINARIES=$1
    ln -sf "$root"/.build/debug/{carameloPackageTests.xctest,caramelo-chaos} "$1"
    with_shared_servers part "Sending bad input to $2" swift_test --filter "$SHIPPED_TESTS" || return
    # Without the fault `gaps`, which needs debug builds.
    part "Breaking $2" env CARAMELO_TEST_FOLDER="$CARAMELO_TEST_FOLDER/${1##*/}" "$1/caramelo-chaos" --seconds 20 --rate 100 \
        --faults kill,kill-all,connections-closed,postgres-restarted,redis-restarted,listener-refuses
}
