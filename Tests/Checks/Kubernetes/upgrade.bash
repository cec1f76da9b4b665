# The upgrade from the previous release and the rollback, with the commands of docs/upgrading.md and running pods.

# Prints the name of the previous release's image, after loading the image into the check's own cluster.
previous_image() {
    if [[ -z $own ]]; then echo "$CARAMELO_PREVIOUS_IMAGE" && return; fi
    gunzip --stdout "$CARAMELO_PREVIOUS_FILES"/caramelo-image-* >"$scratch/previous.tar"
    "$here/cluster" load "$own" "$scratch/previous.tar" >&2
    tar -xOf "$scratch/previous.tar" manifest.json | jq -r '.[0].RepoTags[0]'
}

install_previous() {
    local version previous
    if [[ -n $own ]]; then
        [[ -d ${CARAMELO_PREVIOUS_FILES:-} ]] || skip "CARAMELO_PREVIOUS_FILES names no folder"
    else
        [[ -n ${CARAMELO_PREVIOUS_IMAGE:-} ]] || skip "CARAMELO_PREVIOUS_IMAGE names no image"
    fi
    version=$(awk 'END { print $1 }' Tests/Checks/Releases/releases.txt)
    unpack_chart "$version"
    previous=$(previous_image)
    helm install caramelo "$scratch/$version/helm/caramelo" -n "$namespace" --set "$(image_values "$previous")"
    cancels_first_booking
    in_cluster exec deployment/caramelo-pricing -- bookings --version >"$scratch/previous-runs"
}

upgrade_to_this_release() {
    upgrade --set "$(image_values "$image")"
    runs_version "$release_version"
}

roll_back_to_previous() {
    helm rollback caramelo -n "$namespace"
    runs_version "$(<"$scratch/previous-runs")"
}

# runs_version VERSION: waits until the rollout is complete, and the pods that it has replaced are gone.
runs_version() {
    are_ready
    eventually has_no_terminating_pods
    [[ $(bookings --version) == "$1" ]]
}

has_no_terminating_pods() { in_cluster get pods -o json | jq -e 'all(.items[]; .metadata.deletionTimestamp == null)'; }
