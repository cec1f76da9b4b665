# What the chart works with: autoscalers, network policies, an ingress, and what scrapes it.

replicas_of() { in_cluster get "deployment/caramelo-$1" -o 'jsonpath={.spec.replicas}'; }

# Kubernetes alone would leave one replica of each service until the autoscaler acts.
keeps_replicas() {
    upgrade --set defaults.autoscaling.type=hpa
    (($(replicas_of pricing) == 2))
    helm rollback caramelo -n "$namespace"
}

# Redis may connect to nobody. If it can, although its policy says so, no policy has an effect here.
keeps_strangers_out() {
    local in_redis=(in_cluster exec caramelo-redis-0 -- bash -c) broker answer
    broker=$(in_cluster get service caramelo-rabbitmq -o 'jsonpath={.spec.clusterIP}')
    "${in_redis[@]}" ": </dev/tcp/127.0.0.1/6379"
    # The pod gives the answer, so that a failure of kubectl doesn't count as a closed port. Dropped packets get no reply.
    answer=$("${in_redis[@]}" "timeout 10 bash -c ': </dev/tcp/$broker/5672' && echo open || echo closed")
    if [[ $answer == closed ]]; then return; fi
    in_cluster get networkpolicy caramelo-redis -o json | jq -e '.spec | (.policyTypes | index("Egress")) and .egress == null'
    [[ -z $own ]]
    unsupported "this cluster doesn't enforce network policies"
}

shows_pages() {
    local page
    if [[ -n $own ]]; then
        "$here/cluster" ingress "$own"
    elif ! kubectl get ingressclass -o json | grep is-default-class; then
        unsupported "this cluster has no default ingress controller"
    fi
    openssl rand -hex 16 | in_cluster create secret generic pages --from-file=token=/dev/stdin
    for page in figures deadLetter; do
        upgrade --set "${page}Page.tokenSecret=pages,${page}Ingress.enabled=true,${page}Ingress.host=${page,,}.example.com"
    done
    are_ready
    for page in figures deadletter; do
        eventually fetch_page "$page" login
        grep 'HTTP Error 40[34]' <(fetch_page "$page" metrics 2>&1)
    done
}

# fetch_page PAGE PATH
fetch_page() {
    local address
    address=$(in_cluster get ingress -o json | jq -er '.items[0].status.loadBalancer.ingress[0] | .ip // .hostname') &&
        fetch "http://$address/$2" "$1.example.com"
}

# addresses_of COMPONENT FIELD: prints a field of its pods' status as the hosts of URLs.
addresses_of() {
    in_cluster get pods -l "app.kubernetes.io/component=$1" -o json |
        jq -r ".items[].status | $2"' // empty | if contains(":") then "[\(.)]" else . end'
}

# The kubelet probes a pod's first address only, and nothing probes these ports of the broker.
answers_at_all_addresses() {
    local service address addresses
    for service in "${services[@]}"; do
        for address in $(addresses_of "$service" '.podIPs[].ip'); do fetch "http://$address:8080/metrics"; done
    done
    mapfile -t addresses < <(addresses_of rabbitmq '.podIPs[].ip')
    [[ -z $own ]] || ((${#addresses[@]} == $(wc -w <<<"${families//,/ }")))
    for address in "${addresses[@]}"; do
        fetch "http://$address:15692/metrics"
        # The network policy keeps other pods from the management API.
        in_cluster exec caramelo-rabbitmq-0 -- bash -c ": </dev/tcp/${address//[\[\]]/}/15672"
    done
    # Where pods have no IPv6 the kernel may lack it, so a service must not ask for it. 1F90 is port 8080.
    if [[ ${addresses[*]} != *:* ]]; then
        in_cluster exec deployment/caramelo-pricing -- cat /proc/net/tcp | grep ' 00000000:1F90 '
    fi
}
