# What the check breaks.

in_own_cluster() {
    [[ -n $own ]] || unsupported "it would disturb a cluster that is not the check's own"
    "$@"
}

delete_pods() { in_cluster delete pod --now --wait=false -l "app.kubernetes.io/component=$1"; }

delete_services() {
    local service
    for service in "${services[@]}"; do
        delete_pods "$service"
        sleep 1
    done
}

delete_databases() {
    delete_pods postgresql
    delete_pods redis
}

# crash POD: SIGKILL to the process of its container, as by container-kill of Chaos Mesh and Litmus.
crash() {
    local node container
    read -r node container < <(in_cluster get "$1" \
        -o 'jsonpath={.spec.nodeName} {.status.containerStatuses[0].containerID}{"\n"}')
    "$here/cluster" crash "$own" "$node" "$container"
    eventually has_restarted "$1" "$container"
}

# has_restarted POD CONTAINER: the kubelet doesn't always keep the old container's exit status.
has_restarted() {
    in_cluster get "$1" -o json |
        jq -e --arg id "$2" '.status.containerStatuses[0] | .containerID != $id and .restartCount > 0'
}

# In all pods. The broker is last, so that the others have work in hand.
crash_containers() {
    local names name pod
    names=$(sed -n '/^    containerNames:/,/]/p' docs/operating/chaos.md)
    for name in "${services[@]}" postgresql redis rabbitmq; do
        grep -qw -- "$name" <<<"$names"
        keep_load
        for pod in $(in_cluster get pods -o name -l "app.kubernetes.io/component=$name"); do crash "$pod"; done
    done
    are_ready
}

upgrade_and_roll_back() {
    upgrade --set defaults.env.LOG_FORMAT=text
    are_ready
    keep_load
    helm rollback caramelo -n "$namespace"
    are_ready
}

scale_pricing() {
    local count
    for count in 4 0 2; do
        # No Job ends without pricing.
        if ((count != 2)); then keep_load; fi
        upgrade --set "services.pricing.replicas=$count"
        are_ready
    done
}

drain_nodes() {
    local node
    for node in kube-1 kube-2; do
        keep_load
        kubectl drain "$node" --delete-emptydir-data --timeout "${hang}s" --pod-selector 'app.kubernetes.io/component!=test'
        kubectl uncordon "$node"
        are_ready
    done
}

wrong_image() {
    upgrade --set redis.image=localhost/missing:1
    eventually in_cluster wait pod/caramelo-redis-0 --for 'jsonpath={.spec.containers[0].image}=localhost/missing:1' --timeout 5s
    helm rollback caramelo -n "$namespace"
    eventually in_cluster wait pod/caramelo-redis-0 --for condition=Ready --timeout 5s
}

lose_disks() {
    in_cluster delete pvc data-caramelo-{rabbitmq,redis}-0 --wait=false
    in_cluster delete pod caramelo-{rabbitmq,redis}-0 --now
    eventually has_first_statistics
    are_ready
    sells_seat
}

fails_without_notifier() {
    local replicas
    replicas=$(replicas_of notifier)
    in_cluster scale deployment/caramelo-notifier --replicas 0
    start_load 10
    eventually job_is chaos 'Complete|Failed'
    in_cluster scale deployment/caramelo-notifier --replicas "$replicas"
    job_is chaos Failed
    in_cluster logs job/chaos --tail 1 | jq -e '.findings | tostring | contains("notifier")'
    are_ready
}

# With the only replica of dead-letter on it, and one of each other service.
loses_node() {
    kubectl cordon kube-1
    in_cluster rollout restart deployment/caramelo-dead-letter
    are_ready
    kubectl uncordon kube-1
    under_load 60 lose_node
    eventually has_dead_letter_again
}

lose_node() { "$here/cluster" lose "$own"; }

has_dead_letter_again() {
    in_cluster wait pod -l app.kubernetes.io/component=dead-letter --field-selector spec.nodeName=kube-1 --for condition=Ready
}
