# Formats the source files, and checks them.

readonly SOURCES=(Package.swift Services Shared Tests)
# Types are checked outside of Tests only, and not in these files, which are older than that check.
readonly UNTYPED_PYTHON=(
    .dev/generate/{chart,definitions,kustomize}.py
)
# Findings are ignored in these sourced files, which belong to the system or are older than the check of sourced files.
readonly UNCHECKED_SHELL='^/etc/|^[^:]*/(demo|running|postgres|rabbitmq|shop)\.bash:'

format_command() {
    read_flags format '' "$@"
    require_swift
    swift format --in-place --parallel --recursive "${SOURCES[@]}"
}

lint_command() {
    read_flags lint '' "$@"
    setup_for lint
    lint
}

# Runs all checks, and fails if one of them finds anything.
lint() {
    local status=0 file shell python
    swift format lint --strict --parallel --recursive "${SOURCES[@]}" || status=1
    has_no_mutex || status=1
    has_no_retired_names || status=1
    # Sourced files are checked with the scripts that source them.
    mapfile -t shell < <(scripts_for '(ba)?sh')
    if grep -vE "$UNCHECKED_SHELL" <(shellcheck --external-sources --check-sourced --format=gcc \
        --source-path=SCRIPTDIR:Shared/Tools/Servers "${shell[@]}" 2>&1); then status=1; fi
    mapfile -t python < <({ find "${SOURCES[@]}" .dev -name '*.py' && scripts_for 'python3?'; } | sort -u)
    pyflakes3 "${python[@]}" || status=1
    # One by one, since each script is a program of its own.
    for file in "${python[@]}"; do
        [[ $file != Tests/* && " ${UNTYPED_PYTHON[*]} " != *" $file "* ]] || continue
        mypy --strict --follow-imports=silent --ignore-missing-imports --no-error-summary --cache-dir="$local/mypy" \
            --config-file=.dev/mypy.ini "$file" || status=1
    done
    python_tests Links || status=1
    return "$status"
}

# The optimizer can break Mutex in asynchronous code; see Locked.swift.
has_no_mutex() {
    grep -rnw Mutex --include='*.swift' --exclude=Locked.swift --exclude-dir=.build Services Shared || return 0
    say "Error: use Locked instead of Mutex"
    return 1
}

# Keeps private synonyms for the glossary's terms out of declarations.
has_no_retired_names() {
    local words='Asker|Checkup|Gatekeeper|Judge|Mend|News|Patience|Rung|Say|Takings|Truth|Turn|Visit|Witness'
    local declaration='^[^/"]*\b(actor|case|class|enum|func|let|protocol|struct|var) '
    grep -rnE "$declaration(${words,,}|\w*($words))s?([^a-z]|\$)" --include='*.swift' --exclude-dir=.build \
        Services Shared || return 0
    say "Error: use the terms of docs/glossary.md in these names"
    return 1
}

# Prints the files whose first line names the interpreter $1, a regular expression.
scripts_for() {
    find "${SOURCES[@]}" helm dev .dev .ci -type f -exec awk -v first="^#!.*[/ ]$1( |\$)" \
        'FNR == 1 { if ($0 ~ first) print FILENAME; nextfile }' {} +
}
