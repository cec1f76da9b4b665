# Compiles, and makes the Debian package.

# Debug builds are quicker like this. Backtraces still have lines; for a debugger use `swift build`.
readonly QUICKLY=(
    -debug-info-format none -Xswiftc -gline-tables-only -Xswiftc -use-ld=lld -Xswiftc -index-ignore-system-modules
    -Xswiftc -whole-module-optimization -Xswiftc -no-emit-module-separately-wmo -Xswiftc -num-threads -Xswiftc 2
    -Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify -Xswiftc -Xfrontend -Xswiftc -sil-verify-none
)

# The compiler is faster with huge pages. Every SwiftPM command gets the same variables, because SwiftPM recompiles
# all manifests when the environment changes.
swiftpm() {
    CARAMELO_WARNINGS_AS_ERRORS=1 GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864 swift "$@"
}

# Installs Debian's packages, including the packages $@. Before the first build it fetches Swift's at the same time:
# each uses only one CPU.
setup_and_fetch() {
    if [[ -d $root/.build/checkouts ]]; then
        setup "$@"
        return
    fi
    set -m
    swiftpm package resolve </dev/null &>/dev/null &
    running=$!
    set +m
    setup "$@"
    # The build says what went wrong.
    wait "$running" || true
    running=''
}

# Runs `swift build` with the arguments; shows its progress every ten seconds, and its messages only if it fails.
compile() {
    local log=$local/build.log
    mkdir -p "$local"
    [[ $* == *"-c release"* ]] || set -- "$@" "${QUICKLY[@]}"
    if swiftpm build "$@" 2>&1 | tee "$log" |
        awk '/^\[[0-9]+\// && systime() >= next_time { print "  " $0; fflush(); next_time = systime() + 10 }'; then
        return
    fi
    grep -m 10 -A 8 'error:' "$log" >&2 || tail -n 40 "$log" >&2
    die "the build failed; all of its output is in ${log#"$root/"}"
}

# Compiles while the servers of folder $1 start: building needs the CPUs, starting mostly waits.
compile_and_start_servers() {
    local starter
    "$servers" start "$1" &
    starter=$!
    compile "${@:2}"
    wait "$starter"
}

build_command() {
    local release='' configuration=debug
    read_flags build release "$@"
    if [[ -n $release ]]; then configuration=release; fi
    setup
    step "Building ($configuration)"
    run compile -c "$configuration"
    step "Built: .build/$configuration"
}

# The package contains Swift's runtime, so its programs are linked apart from the others, in a folder of their own.
package_command() {
    local debug='' configuration=release folder=$root/.build/package product
    read_flags package debug "$@"
    if [[ -n $debug ]]; then configuration=debug; fi
    setup dpkg-dev python3
    step "Building ($configuration; several minutes the first time)"
    for product in "${SERVICES[@]}" bookings; do
        run compile -c "$configuration" --static-swift-stdlib --scratch-path "$folder" --product "$product"
    done
    step "Packing"
    run "$root/Services/Package/build" "$folder/$configuration" "$local/package"
}
