# The rollbacks of docs/operating/rollback.md, with Kubernetes' own autoscaler. No pod runs.

# deploy CHART TAG OPTION...: installs or upgrades the release $name.
deploy() { helm upgrade --install "$name" "$1" -n "$namespace" --reuse-values --set "image.tag=$2" "${@:3}"; }

roll_back() { helm rollback "$name" -n "$namespace" "$@"; }

readonly AUTOSCALED=(--set services.pricing.autoscaling.type=hpa --set services.pricing.autoscaling.min=2)

has_replicas() { pricing_of "$name" ".spec.replicas == $1"; }

has_tag() {
    in_cluster get deployments -l "app.kubernetes.io/instance=$name" -o json |
        jq -e --arg image "caramelo:$1" '[.items[].spec.template.spec.containers[0].image] | unique == [$image]'
}

# autoscale COUNT: there are no metrics, so the autoscaler gets a higher minimum until it has acted. Helm remains the
# owner of that minimum, and so has no conflict about it.
autoscale() {
    local hpa=hpa/$name-caramelo-pricing before
    before=$(in_cluster get "$hpa" -o json --show-managed-fields |
        jq -c '{metadata: {managedFields: .metadata.managedFields}, spec: {minReplicas: .spec.minReplicas}}')
    in_cluster patch "$hpa" -p "{\"spec\": {\"minReplicas\": $1}}"
    eventually has_replicas "$1"
    in_cluster patch "$hpa" -p "$(jq -c '{spec}' <<<"$before")"
    in_cluster patch "$hpa" --type merge -p "$(jq -c '{metadata}' <<<"$before")"
}

needs_helm_4() { [[ $(helm version --short) > v4 ]] || skip "it needs Helm 4"; }

# rolls_back_scaled SERVER_SIDE
rolls_back_scaled() {
    local name=scaled-$1
    needs_helm_4
    deploy helm/caramelo first "${AUTOSCALED[@]}" --server-side="$1"
    autoscale 3
    deploy helm/caramelo good
    deploy helm/caramelo bad
    has_replicas 3
    autoscale 6
    roll_back
    has_tag good
    has_replicas 6
    helm uninstall "$name" -n "$namespace"
}

rolls_back_across_switch() {
    local name=switched notes
    needs_helm_4
    deploy helm/caramelo fixed --set services.pricing.replicas=4
    notes=$(deploy helm/caramelo switch "${AUTOSCALED[@]}")
    [[ $notes == *'replicas for pricing.'*--force-conflicts* ]]
    has_replicas 4
    deploy helm/caramelo untouched
    has_replicas 4
    autoscale 5
    notes=$(deploy helm/caramelo good)
    [[ $notes != *--force-conflicts* ]]
    deploy helm/caramelo bad
    autoscale 6
    roll_back
    has_tag good
    has_replicas 6

    repeats_rollback 2 switch 4
    autoscale 6
    roll_back 1 --force-conflicts
    has_tag fixed
    has_replicas 4
    [[ -z $(in_cluster get "hpa/$name-caramelo-pricing" --ignore-not-found) ]]

    # After `kubectl scale` not even the switch stores a number.
    in_cluster scale "deployment/$name-caramelo-pricing" --replicas 3
    deploy helm/caramelo switch "${AUTOSCALED[@]}"
    has_replicas 3
    deploy helm/caramelo bad
    autoscale 6
    roll_back
    has_tag switch
    has_replicas 6

    deploy helm/caramelo off --set services.pricing.autoscaling.type=none --force-conflicts
    has_replicas 4
    # At its minimum, the autoscaler takes over with the upgrade after the switch.
    deploy helm/caramelo fixed --set services.pricing.replicas=2
    deploy helm/caramelo switch "${AUTOSCALED[@]}"
    has_replicas 2
    deploy helm/caramelo good
    eventually has_replicas 2
    deploy helm/caramelo bad
    autoscale 6
    roll_back
    has_tag good
    has_replicas 6
    helm uninstall "$name" -n "$namespace"
}

# repeats_rollback REVISION TAG REPLICAS: to a revision that stores a number, first without force.
repeats_rollback() {
    local said
    if said=$(roll_back "$1" 2>&1); then return 1; fi
    [[ $said == *conflict*.spec.replicas* ]]
    roll_back "$1" --force-conflicts
    has_tag "$2"
    has_replicas "$3"
}
