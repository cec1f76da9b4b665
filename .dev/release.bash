# Builds the files of a release, and publishes them. The scripts that pack them are in Shared/Packaging.

readonly release_files=$local/release
# Names the commit and the configuration of those files. A build with uncommitted changes has no commit.
readonly release_origin=$local/release-origin
readonly PACKAGING='dpkg-dev patchelf python3' IMAGE_BUILDING='buildah mmdebstrap'

release_command() {
    read_flags release '' "$@"
    # shellcheck disable=SC2086 # The names are words.
    setup $PACKAGING $IMAGE_BUILDING
    compile_products release
    pack_release release
    (cd "$release_files" && du --apparent-size -h -- *)
    step "Built: ${release_files#"$root/"}"
}

package_command() {
    local debug='' configuration=release
    read_flags package debug "$@"
    if [[ -n $debug ]]; then configuration=debug; fi
    # shellcheck disable=SC2086
    setup $PACKAGING
    compile_products "$configuration"
    step "Packing"
    stage_programs "$configuration"
    run Shared/Packaging/build "$local/stage" "$local/package"
}

compile_products() {
    step "Building ($1; several minutes the first time)"
    CARAMELO_TARGETS=products run compile -c "$1"
}

stage_programs() {
    rm -rf "$local/stage"
    Shared/Packaging/stage "$root/.build/$1" "$local/stage"
}

has_current_release() { [[ -n $(clean_commit) && $(cat "$release_origin" 2>/dev/null) == "$(clean_commit) $1" ]]; }

# Packs the compiled programs of configuration $1.
pack_release() {
    local stage=$local/stage log=$local/release.log origin as_root=() sums
    origin="$(clean_commit) $1"
    if ((EUID != 0)); then as_root=(sudo); fi
    rm -rf "$release_files" "$release_origin"
    mkdir -p "$release_files"
    step "Packing the Debian package and the archives"
    stage_programs "$1"
    run Shared/Packaging/build "$stage" "$release_files" >/dev/null
    run Shared/Packaging/archives "$stage" "$release_files"
    cp "$stage/Package.resolved" "$release_files"
    cp "$stage/copyright" "$release_files/THIRD-PARTY-NOTICES.txt"
    step "Building the image"
    "${as_root[@]}" Shared/Packaging/image "$stage" "$release_files" >"$log" 2>&1 ||
        fail_with_output "$log" "the image could not be built; all of the output is in ${log#"$root/"}"
    sums=$(cd "$release_files" && sha256sum -- *)
    say "$sums" >"$release_files/SHA256SUMS"
    say "$origin" >"$release_origin"
}

# Pushes the image to a registry, and attaches the files to a new release of the GitHub repository.
publish_command() {
    (($# == 2)) || wrong_usage "publish needs the release's tag, and the image's name without a tag"
    local tag=$1 image=${2,,} version digest options=()
    version=$(sed -n 's/^appVersion: //p' helm/caramelo/Chart.yaml)
    [[ ${tag#v} == "$version" ]] || die "the tag is $tag, but the version in Shared/Contract/Version.swift is $version"
    [[ $(git rev-parse --quiet --verify "refs/tags/$tag^{commit}") == "$(git rev-parse HEAD)" ]] ||
        die "the tag $tag does not name the commit that is checked out"
    [[ -n $(git ls-files Package.resolved) ]] ||
        die "the tag lacks Package.resolved, so the tests may have run with other versions of the Swift packages"
    has_current_release release || die "commit all changes, and run ./dev release first"
    (cd "$release_files" && sha256sum --check --quiet SHA256SUMS) || die "a file has changed; run ./dev release again"
    install_missing gh skopeo

    step "Pushing $image:$version"
    if [[ -n ${REGISTRY_PASSWORD:-} ]]; then
        skopeo login --username "${REGISTRY_USER:?}" --password-stdin "${image%%/*}" <<<"$REGISTRY_PASSWORD"
    fi
    # The skopeo of Debian 12 can't read a compressed archive.
    gunzip --stdout "$release_files"/caramelo-image-* >"$local/image.tar"
    skopeo copy --digestfile "$local/image-digest" "docker-archive:$local/image.tar" "docker://$image:$version"
    digest=$(<"$local/image-digest")
    rm "$local"/image{.tar,-digest}

    step "Creating the release $tag"
    if [[ $version == *-* ]]; then options=(--prerelease); fi
    gh release create "$tag" "${options[@]}" --verify-tag --title "Caramelo $version" \
        --notes "The image is \`$image:$version\` (\`$digest\`). \`docs/operating/release-files.md\` describes the files." \
        "$release_files"/*
}
