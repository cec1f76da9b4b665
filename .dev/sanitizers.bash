# Runs the tests of the drivers and of the runtime under a sanitizer.

# Builds and runs them: test_sanitized thread|address
test_sanitized() {
    local folder=$root/.build/$1-sanitizer reports=$CARAMELO_TEST_FOLDER/sanitizer status=0
    local SWIFT_TESTS=("$folder/debug/${SWIFT_TESTS[0]##*/}" "${SWIFT_TESTS[@]:1}")
    build_sanitized "$1" "$folder" || return
    # The reports go to files, because no test reads the exit status of every service.
    local -x CARAMELO_TEST_BINARIES=$folder/debug TSAN_OPTIONS=log_path=$reports ASAN_OPTIONS=log_path=$reports
    with_servers run_sanitized_tests "$1" || status=1
    if compgen -G "$reports.*" >/dev/null; then
        cat "$reports".* | swift demangle --simplified
        say "Error: the $1 sanitizer has reported a fault"
        status=1
    fi
    return "$status"
}

# build_sanitized thread|address FOLDER
build_sanitized() {
    local flags=(--product carameloPackageTests) symbol
    if [[ $1 == thread ]]; then
        mkdir -p "$2"
        uses_checks Sanitizers
        clang -c -fPIC Tests/Checks/Sanitizers/mutex.c -o "$2/mutex.o" || return
        # With the services, for the smoke test.
        flags=(--build-tests -Xlinker "$2/mutex.o")
        for symbol in $(nm -j "$2/mutex.o" | sed -n 's/^__wrap_//p'); do flags+=(-Xlinker "--wrap=$symbol"); done
    fi
    CARAMELO_TARGETS=drivers compile --sanitize="$1" --scratch-path "$2" "${flags[@]}"
}

# The SMTP tests and the smoke test run separately, because the other tests occupy all threads.
run_sanitized_tests() {
    # The largest workbooks take minutes.
    local omitted=(--skip '^(SMTP|Smoke)Tests\.' --skip '/refusesWhatGrows\(') status=0
    if [[ $1 == thread ]]; then
        # No test of a module connects to a broker.
        swift_tests '^SmokeTests\.' || status=1
        # A workbook is read by one thread.
        omitted+=(--skip '\.WorkbookTests/')
    fi
    swift_test "${omitted[@]}" || status=1
    swift_tests '^SMTPTests\.' && return "$status"
}
