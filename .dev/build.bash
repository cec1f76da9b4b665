# Compiles, and makes the Debian package.

# Debug builds are quicker like this. Backtraces still have lines; for a debugger use `swift build`.
readonly QUICKLY=(
    -debug-info-format none -Xswiftc -gline-tables-only -Xswiftc -use-ld=lld -Xswiftc -index-ignore-system-modules
    -Xswiftc -whole-module-optimization -Xswiftc -no-emit-module-separately-wmo -Xswiftc -num-threads -Xswiftc 2
    -Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify -Xswiftc -Xfrontend -Xswiftc -sil-verify-none
)

# Runs SwiftPM: swiftpm build|package ARGUMENT...
# Every command gets the same variables, so that the demo, the tests and the tools share one build. The compiler is faster
# with huge pages. The scripts rely on the folders of the native build system, which is not the default from Swift 6.4 on.
swiftpm() {
    CARAMELO_OPTIMISED_BYTES=1 GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864 \
        swift "$1" --build-system native "${@:2}"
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

# Runs `swift build` with the arguments. Shows its progress, the warnings about this project, and any errors.
compile() {
    local log=$local/build.log
    mkdir -p "$local"
    [[ $* == *"-c release"* ]] || set -- "$@" "${QUICKLY[@]}"
    if with_progress 30 "$log" swiftpm build "$@"; then
        grep -F ': warning: ' "$log" | grep -F -e "$root/Services/" -e "$root/Shared/" -e "$root/Tests/" | sort -u | head || true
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
