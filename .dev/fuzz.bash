# Fuzzes the readers of data from outside with libFuzzer and the address sanitizer. The program is in Tests/Fuzz.

# Usage: test_fuzzed [READER...]. By default it fuzzes all readers, each for CARAMELO_FUZZ_SECONDS or a minute.
test_fuzzed() {
    local program=$root/.build/fuzz/debug/caramelo-fuzz readers=("$@") reader status=0
    # Not `compile`, whose mode of compilation belongs to the usual build folder. `--sanitize` selects libFuzzer's main
    # function. A second `--sanitize` would replace the first, so the compiler gets both sanitizers in one flag.
    CARAMELO_TARGETS=fuzz repeating_after_crash swiftpm build --scratch-path "$root/.build/fuzz" --product caramelo-fuzz \
        --sanitize fuzzer -Xswiftc -sanitize=fuzzer,address -Xswiftc -use-ld=lld --disable-index-store \
        "${QUICKLY[@]}" || return
    if (($# == 0)); then mapfile -t readers < <("$program"); fi
    ((${#readers[@]})) || { say "Error: $program lists no readers" && return 1; }
    for reader in "${readers[@]}"; do fuzz_reader "$program" "$reader" || status=1; done
    return "$status"
}

# Runs program $1 on reader $2. The input of a failure is saved as a log, because only logs are kept.
fuzz_reader() {
    local corpus=$CARAMELO_TEST_FOLDER/corpus-$2 log=$CARAMELO_TEST_FOLDER/fuzz-$2.log
    mkdir -p "$corpus"
    # An input takes less than a second, so only a hang reaches the timeout. libFuzzer keeps the input of a trap only if
    # Swift does not handle the signal. Searching for leaks and recording the stacks of allocations are slow.
    if SWIFT_BACKTRACE=enable=no ASAN_OPTIONS=handle_sigill=1:detect_leaks=0:malloc_context_size=0 "$1" "$2" "$corpus" \
        -max_total_time="${CARAMELO_FUZZ_SECONDS:-60}" -timeout=60 -malloc_limit_mb=256 -max_len=4096 -detect_leaks=0 \
        -dict=Tests/Fuzz/words.dict -exact_artifact_path="$CARAMELO_TEST_FOLDER/fuzz-$2-input.log" &>"$log"; then
        # A program without coverage counters fails here.
        sed -En "s/^#([0-9]+)\\s+DONE +cov: ([0-9]+).*/Valid: $2: \\1 inputs, \\2 edges covered/p" "$log" | grep . &&
            return
    fi
    grep -avE '^(#[0-9]|\s+NEW_FUNC|")' "$log" | tail -n 100
    say "Error: the reader $2 has failed; to repeat: ${1#"$root/"} $2 FOLDER/fuzz-$2-input.log"
    return 1
}
