# Tests updates and rollbacks: every replica of every service is replaced under load.

# Replaces all replicas twice at the full rate: test_rollout SIGNAL OPTION...
test_rollout() {
    local rate
    rate=$(sustainable_rate 1000) && chaos --rate "$rate" --seconds 600 --rollout "$@"
}

test_upgrade() {
    local rate
    rate=$(sustainable_rate 1000) || return
    # The previous release gets less, because the rate was measured with this version.
    rate=$(((rate + 2) / 3))
    # Three rounds end with this version, because the earlier one may not know all queues.
    chaos --rate "$rate" --seconds 600 --rollout sigterm --rounds 3 --from "$(previous_programs)"
}

# Prints the commit of the release from which the upgrades start. CARAMELO_UPDATE_FROM names another release or commit.
previous_commit() {
    awk -v wanted="${CARAMELO_UPDATE_FROM:-}" 'wanted == "" || $1 "" == wanted { commit = $2 }
        END { print commit ? commit : wanted }' Tests/Checks/Releases/releases.txt
}

# Prints the folder with the files of that release. Its name is a hash, because the name of a branch can move.
previous_files() { say "$local/previous/$(git rev-parse --quiet --verify "$(previous_commit)^{commit}" 2>/dev/null)"; }

previous_programs() { say "$(previous_files)/unpacked/usr/libexec/caramelo"; }

# Builds the files of the previous release in the worktree .local/before, with that release's own ./dev.
build_previous_release() {
    local commit files worktree=$local/before
    commit=$(git rev-parse --quiet --verify "$(previous_commit)^{commit}") ||
        die "Git lacks the previous release, $(previous_commit): run git fetch --unshallow"
    files=$(previous_files)
    if [[ -d $files ]]; then return; fi
    step "Building the previous release: $(git log -1 --format='%h %s' "$commit")"
    git worktree prune
    [[ -e $worktree/.git ]] || git worktree add --quiet --detach "$worktree"
    git -C "$worktree" checkout --quiet --detach "$commit"
    run "$worktree/dev" release
    dpkg-deb --extract "$worktree"/.local/release/*.deb "$worktree/.local/release/unpacked"
    mkdir -p "${files%/*}"
    mv "$worktree/.local/release" "$files"
}
