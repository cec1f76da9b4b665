# Compiles.

# These flags shorten debug builds. Backtraces still have lines; for a debugger use `swift build`.
readonly QUICKLY=(
    -debug-info-format none -Xswiftc -gline-tables-only
    -Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify -Xswiftc -Xfrontend -Xswiftc -sil-verify-none
)
# The compiler reads further flags from this file. SwiftPM does not, so a change of the file causes no rebuild.
readonly compilation_mode=$root/.build/compilation-mode
readonly DEBUG_FLAGS=(-Xswiftc -use-ld=lld -Xswiftc -index-ignore-system-modules -Xswiftc "@$compilation_mode")

# A new clone compiles each module as a whole, which saves a third of the time. From the first edit on, modules are
# compiled file by file, so that further edits recompile only the affected files. The mode never changes back: the
# compiler's records of incremental builds (*.priors) would not match the object files.
choose_compilation_mode() {
    mkdir -p "$root/.build"
    if [[ ! -e $compilation_mode ]]; then
        say -whole-module-optimization -no-emit-module-separately-wmo -num-threads 1 \
            -Xfrontend -enable-single-module-llvm-emission >"$compilation_mode"
    fi
    if compgen -G "$root/.build/*/debug/*.build/*.priors" >/dev/null ||
        [[ -n $(find Services Shared Tests -name '*.swift' -newer "$compilation_mode" -print -quit) ]]; then
        : >"$compilation_mode"
    fi
}

# Runs a command with huge pages, which make the compiler faster.
with_huge_pages() { GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864 "$@"; }

# Runs SwiftPM: swiftpm build|package ARGUMENT...
# The scripts rely on the folders of the native build system, which is not the default from Swift 6.4 on.
swiftpm() { with_huge_pages swift "$1" --build-system native "${@:2}"; }

# Runs the build $@, and repeats it once if SwiftPM itself dies of SIGSEGV, as it occasionally does while it plans a
# build (swiftlang/swift issue 87033). After a compile error or a crash of the compiler, SwiftPM exits with status 1.
repeating_after_crash() {
    local status=0
    "$@" || status=$?
    ((status == 128 + 11)) || return "$status"
    step "Swift's package manager has crashed with signal 11, which is a fault of the toolchain; repeating the build"
    "$@"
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
# A release build takes no other arguments than `-c release`, so that every release build equals the shipped build.
compile() {
    local log=$local/build.log
    mkdir -p "$local"
    if [[ $* == "-c release" ]]; then
        set -- with_huge_pages Shared/Packaging/compile
    else
        choose_compilation_mode
        set -- swiftpm build "$@" "${DEBUG_FLAGS[@]}" "${QUICKLY[@]}"
    fi
    if repeating_after_crash with_progress build_progress "$log" "$@"; then
        grep -F ': warning: ' "$log" | grep -F -e "$root/Services/" -e "$root/Shared/" -e "$root/Tests/" | sort -u | head || true
        return
    fi
    grep -m 10 -A 8 'error:' "$log" >&2 || tail -n 40 "$log" >&2
    die "the build failed; all of its output is in ${log#"$root/"}"
}

# The compiler comments on its flags for every module.
build_progress() { grep -avE '^(remark|warning): |^$' "$1" | tail -n 1; }

# Compiles while the servers of folder $1 start: building needs the CPUs, starting mostly waits.
compile_and_start_servers() {
    local starter
    "$servers" start "$1" &
    starter=$!
    compile "${@:2}"
    wait "$starter"
}

build_command() {
    local release='' configuration=debug targets=usual
    read_flags build release "$@"
    if [[ -n $release ]]; then configuration=release targets=products; fi
    setup
    step "Building ($configuration)"
    CARAMELO_TARGETS=$targets run compile -c "$configuration"
    step "Built: .build/$configuration"
}
