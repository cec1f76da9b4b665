# Tests updates and rollbacks: every replica of every service is replaced under load.

# Replaces all replicas at the full rate by both signals, and from the previous release to this version and back.
test_updates() {
    local rate signal version commit releases=Tests/Checks/Releases/releases.txt
    part "Building for the full load (release)" compile -c release
    local -x CARAMELO_CONFIGURATION=release
    rate=$(sustainable_rate "$1" 1000) || return
    for signal in "sigterm --max-p99 2" sigkill; do
        # shellcheck disable=SC2086 # The signal and its option are words.
        part "Replacing every replica twice at $rate commands a second: $signal" \
            break_everything "$1" --rate "$rate" --seconds 600 --rollout $signal
    done
    # The previous release gets less, because the rate was measured with this version.
    rate=$(((rate + 2) / 3))
    version=${CARAMELO_UPDATE_FROM:-$(awk 'END { print $1 }' "$releases")}
    commit=$(awk -v version="$version" '$1 "" == version { print $2 }' "$releases")
    commit=$(git rev-parse --quiet --verify "${commit:-$version}^{commit}") ||
        die "there is no commit $version here; CARAMELO_UPDATE_FROM names a release or a commit"
    part "Building $version" build_version "$commit"
    # Three rounds end with this version, because the earlier one may not know all queues.
    part "Updating from $version at $rate commands a second, going back, and updating again" \
        break_everything "$1" --rate "$rate" --seconds 600 --rollout sigterm --rounds 3 --from "$local/versions/$commit"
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
