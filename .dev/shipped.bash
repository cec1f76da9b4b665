# Tests the programs as they are shipped. The tests and the chaos command themselves remain debug builds.

readonly SHIPPED_TESTS='^IntegrationTests\.(BadInputTests|MessagePropertyTests|ExtremeValueTests)/'

# Builds only the shipped products, and links to them from folder $1.
build_release_programs() {
    local product
    mkdir -p "$1"
    for product in "${SERVICES[@]}" bookings; do
        compile -c release --product "$product"
        ln -sf "$root/.build/release/$product" "$1"
    done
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
    local -x CARAMELO_TEST_BINARIES=$1-$2
    step "Preparing $title"
    Tests/Tools/Servers/with-libraries "$2" "$CARAMELO_TEST_BINARIES" "$1"/* || return
    ln -s "$root"/.build/debug/{carameloPackageTests.xctest,caramelo-chaos} "$CARAMELO_TEST_BINARIES"
    with_shared_servers part "Sending bad input to $title" swift_test --filter "$SHIPPED_TESTS" || return
    # Without the fault `gaps`, which needs debug builds.
    part "Breaking $title" env CARAMELO_TEST_FOLDER="$CARAMELO_TEST_FOLDER/${1##*/}-$2" \
        "$CARAMELO_TEST_BINARIES/caramelo-chaos" --seconds 20 --rate 100 \
        --faults kill,kill-all,connections-closed,postgres-restarted,redis-restarted,listener-refuses
}
