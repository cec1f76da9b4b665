# Tests updates and rollbacks: every replica of every service is replaced under load.

# Replaces all replicas twice at the full rate: test_rollout SIGNAL OPTION...
test_rollout() {
    local rate
    rate=$(sustainable_rate 1000) && chaos --rate "$rate" --seconds 600 --rollout "$@"
}

test_upgrade() {
    local rate version commit releases=Tests/Checks/Releases/releases.txt
    rate=$(sustainable_rate 1000) || return
    # The previous release gets less, because the rate was measured with this version.
    rate=$(((rate + 2) / 3))
    version=${CARAMELO_UPDATE_FROM:-$(awk 'END { print $1 }' "$releases")}
    commit=$(awk -v version="$version" '$1 "" == version { print $2 }' "$releases")
    commit=$(git rev-parse --quiet --verify "${commit:-$version}^{commit}") ||
        die "there is no commit $version here; CARAMELO_UPDATE_FROM names a release or a commit"
    build_version "$commit" || return
    # Three rounds end with this version, because the earlier one may not know all queues.
    chaos --rate "$rate" --seconds 600 --rollout sigterm --rounds 3 --from "$local/versions/$commit"
}

# Builds the services of commit $1 in the worktree .local/before, and keeps them in .local/versions/$1 for the next time.
build_version() {
    local kept=$local/versions/$1 service
    git log -1 --format='  %h %s' "$1"
    if [[ -d $kept ]]; then return; fi
    git worktree prune
    if [[ ! -e $local/before/.git ]]; then git worktree add --quiet --detach "$local/before" || return; fi
    git -C "$local/before" checkout --quiet --detach "$1" || return
    mkdir -p "$kept.partial"
    for service in "${SERVICES[@]}"; do
        # That version may not have it yet.
        grep -q "\"$service\"" "$local/before/Package.swift" || continue
        compile -c release --package-path "$local/before" --product "$service"
        cp "$local/before/.build/release/$service" "$kept.partial" || return
    done
    mv "$kept.partial" "$kept"
}
