# Remembers the parts that have passed without a skip, for --resume.
#
# A result depends on the product, on the support code of the tests, and on the part's own tests. The name of a record
# is a checksum of the first two. The record lists the paths of the part's own tests, after their checksum.

readonly passed_parts=$local/passed-parts
# The files that matter only to the parts that name them with uses_tests.
readonly TEST_FILES=('Tests/Checks/[A-Z]*/*' 'Tests/*Tests.swift' 'Tests/*Tests+*.swift')
# The only file among them on which all parts depend.
readonly RELEASE_LIST=Releases/releases.txt
tested_commit=''

# Prints the current commit, or nothing if the files differ from it.
clean_commit() {
    local changes
    if changes=$(git status --porcelain 2>/dev/null) && [[ -z $changes ]]; then git rev-parse HEAD; fi
}

# Succeeds if the current part, with the command $@, has passed with the same files.
has_passed() {
    local record
    record=$(record_of "$@")
    [[ -e $record && $(head -n 1 "$record") == "$(tail -n +2 "$record" | checksum_of_files)" ]]
}

remember_pass() {
    [[ $(clean_commit) == "$tested_commit" ]] || return 0
    touch "$own_tests"
    { checksum_of_files <"$own_tests" && cat "$own_tests"; } >"$(record_of "$@")"
}

record_of() { say "$passed_parts/$(shared_inputs "$@" | sha256sum | cut -c 1-32)"; }

# Prints the checksum of the files that Git's pathspecs on standard input match.
checksum_of_files() { sed '/^$/d' | xargs -r -d '\n' git ls-files --stage -- | sha256sum; }

# Prints what the current part depends on, besides its own tests. Of the manual, that is only the headings and the code
# blocks, which tests execute, unless the part has the need `manual`.
shared_inputs() {
    local others=("${TEST_FILES[@]/#/:!}")
    say "$part_title" "$part_programs" "$@" "${CARAMELO_SERVERS_RELEASE:-}" "${CARAMELO_UPDATE_FROM:-}"
    if [[ -n $kubeconfig ]]; then say "$kubeconfig" "${CARAMELO_IMAGE:-}" "${CARAMELO_PREVIOUS_IMAGE:-}"; fi
    if [[ -e Package.resolved ]]; then cat Package.resolved; fi
    git ls-files --stage "Tests/Checks/$RELEASE_LIST"
    if part_has manual; then git ls-files --stage "${others[@]}" && return; fi
    git ls-files --stage "${others[@]}" ':!docs' ':!*.md'
    # shellcheck disable=SC2016 # awk reads it.
    git ls-files -z 'docs/*.md' |
        xargs -0 -r awk '/^ *```/ { is_code = !is_code } is_code || /^#/ { print FILENAME, $0 }'
}

# --- A part's own tests ----------------------------------------------------------------------------------------------

# Adds the files that Git's pathspecs $@ match to the tests of the running part, if any.
uses_tests() { say "$@" >>"${own_tests:-/dev/null}"; }

# Adds the folders $@ of Tests/Checks, and the support code in other folders that they use, directly or not.
uses_checks() (
    local folders=("${@%%/*}") known=0
    uses_tests "${folders[@]/#/Tests/Checks/}"
    cd Tests/Checks || return
    while ((${#folders[@]} > known)); do
        known=${#folders[@]}
        mapfile -t folders < <({ say "${folders[@]}" && checks_named_in "${folders[@]}"; } | sort -u)
    done
    uses_tests "$(find "${folders[@]}" -type f ! -name 'test_*.py' -printf 'Tests/Checks/%p\n')"
)

# Prints the folders of the current directory that the code in folders $@ imports from, or names in a path.
checks_named_in() {
    grep -rhIvE "^ *#|$RELEASE_LIST" "$@" | grep -oP '(^ *from |^ *import |Checks/|\.\./)\K[A-Z]\w+' | grep -xFf <(ls)
}

# Adds the folders of the Swift tests in the event stream $1, and their suites, whose files can be in several folders.
uses_swift_tests() {
    uses_tests "$(jq -rR 'fromjson? | select(.kind == "test") | .payload | select(.kind == "function") |
        (.id | split("[./]"; "")) as [$target, $suite] |
        "Tests/Modules/\($target)", "Tests/*/\($target)/*/\($suite)[.+]*",
        (.sourceLocation._filePath | sub("^.*/Tests/"; "Tests/") | sub("/[^/]*$"; ""))' "$1" | sort -u)"
}
