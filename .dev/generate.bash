# Writes the generated files, and checks that they are up to date. The generators are in .dev/generate.

generate_command() {
    local names name file json
    read_flags generate '' "$@"
    setup python3-yaml python3-venv
    step "Building the contract"
    run compile --product caramelo-routes
    step "Generating"
    names=$(.build/debug/caramelo-routes list)
    for name in $names; do
        file=Shared/AsyncAPI/$name.json
        json=$(.build/debug/caramelo-routes "$name")
        if [[ ! -f $file || $json != "$(<"$file")" ]]; then
            say "$json" >"$file"
            say "wrote $file"
        fi
    done
    # The order matters: the definitions and the lists are derived from the AsyncAPI documents, and the chart renders both.
    .dev/generate/version.py
    .dev/generate/asyncapi.py
    .dev/generate/definitions.py
    .dev/generate/lists.py
    .dev/generate/manifests.py
    .dev/generate/messages.py
    .dev/generate/wiring.py
    .dev/generate/schema.py
    step "The generated files are up to date; review them with git diff"
}

# Fails if a generated file is stale. The group `chart` checks what manifests.py writes, because that needs Helm.
check_generated() {
    local status=0 names name generator
    names=$("$CARAMELO_TEST_BINARIES/caramelo-routes" list) || status=1
    for name in $names; do
        if ! "$CARAMELO_TEST_BINARIES/caramelo-routes" "$name" | cmp -s - "Shared/AsyncAPI/$name.json"; then
            say "stale: Shared/AsyncAPI/$name.json"
            status=1
        fi
    done
    for generator in version asyncapi definitions lists messages wiring schema; do
        ".dev/generate/$generator.py" --check || status=1
    done
    ((status == 0)) || say "Error: generated files are stale; run ./dev generate"
    return "$status"
}
