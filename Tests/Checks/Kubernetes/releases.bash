# Upgrades from each release's chart with Helm itself, which Tests/Checks/Chart/test_released_values.py only imitates. No pod runs.

# without_pods COMMAND...
without_pods() {
    in_cluster create quota no-pods --hard pods=0
    trap 'in_cluster delete quota no-pods' EXIT
    "$@"
}

# unpack_chart VERSION: into $scratch/VERSION/helm/caramelo.
unpack_chart() {
    local commit
    commit=$(awk -v version="$1" '$1 == version { print $2 }' Tests/Checks/Releases/releases.txt)
    git cat-file -e "$commit" || skip "Git lacks the commit of $1 (git fetch --unshallow)"
    mkdir -p "$scratch/$1"
    git archive "$commit" helm/caramelo | tar -x -C "$scratch/$1"
}

upgrades_releases() {
    local version
    while read -r version _ <&3; do
        unpack_chart "$version"
        upgrades_release "release-${version//./-}" "$scratch/$version/helm/caramelo"
    done 3<Tests/Checks/Releases/releases.txt
}

# upgrades_release NAME CHART
upgrades_release() {
    local name=$1 images before
    local reuse=(helm upgrade "$name" helm/caramelo -n "$namespace" --reuse-values)
    helm install "$name" "$2" -n "$namespace" --set defaults.replicas=0,defaults.env.LOG_FORMAT=null,caSecret=null
    images=$(server_images "$name")
    before=$(pricing_of "$name" .spec.template)

    "${reuse[@]}"
    pricing_of "$name" '.spec.template.spec.tolerations | length == 2'
    "${reuse[@]}" --set assistant.enabled=true,assistant.model.url=https://llm.example.com/v1,assistant.model.name=some
    in_cluster get networkpolicy "$name-caramelo-assistant"
    pricing_of "$name" '.spec | .replicas == 0 and (.template.spec | (.tolerations | length == 2)
        and all(.containers[0].env[]; .name != "LOG_FORMAT"))'
    "${reuse[@]}" --set defaults.tolerations=null
    "${reuse[@]}"
    pricing_of "$name" '.spec.template.spec.tolerations == null'
    [[ $(server_images "$name") == "$images" ]]

    helm rollback "$name" 1 -n "$namespace"
    [[ $(pricing_of "$name" .spec.template) == "$before" ]]
    "${reuse[@]}"
    pricing_of "$name" '.spec.template.spec.tolerations | length == 2'
    helm uninstall "$name" -n "$namespace"
}

# pricing_of NAME FILTER: fails if jq's filter gives false or null.
pricing_of() { in_cluster get deployment "$1-caramelo-pricing" -o json | jq -e "$2"; }

server_images() {
    in_cluster get statefulset "$1"-caramelo-{rabbitmq,postgresql,redis} -o 'jsonpath={..containers[0].image}'
}
