# The chart with an operator's own servers, and the loss of one of three nodes of RabbitMQ.

control() { kubectl -n "$own_namespace" exec broker-1 -- rabbitmqctl --timeout "$hang" -q "$@"; }

# start_own_servers NODES_OF_RABBITMQ
start_own_servers() {
    jq --slurp 'add | .users = [.permissions[] | {name: .user, tags: [select(.user == "monitor") | "monitoring"], password: "secret"}]' \
        helm/caramelo/files/{definitions,permissions}.json >"$scratch/definitions.json"
    in_cluster create secret generic servers --from-file="$scratch"/{tls.key,ca.crt,definitions.json}
    sed "s/NODE/${own:+kube-1}/" "$here/servers.yaml" | in_cluster apply -f -
    start_brokers "$1"
}

# with_own_servers NODES_OF_RABBITMQ: with definitions.json instead of the setup hook.
with_own_servers() {
    local user
    start_own_servers "$1"
    control import_definitions /files/definitions.json
    for user in "${services[@]}" upstream chaos; do echo "$user=$(broker_urls "$user" "$1")"; done |
        in_cluster create secret generic caramelo-rabbitmq --from-env-file=/dev/stdin
    in_cluster create secret generic caramelo-postgresql --from-literal=url=postgres://bookings:secret@servers/bookings
    in_cluster create secret generic caramelo-redis --from-literal=url=rediss://:secret@servers:6380/0
    in_cluster create secret generic caramelo-ca --from-file="$scratch/ca.crt"
    install_chart -f helm/caramelo/values-production.yaml --set defaults.autoscaling.type=none,monitoring.enabled=false \
        --set-string services.booking-intake.env.BROKER_FAILOVER_SECONDS=30,services.notifier.env.MAIL_WITHOUT_SERVER=log
    passes_helm_test
    are_ready
}

# broker_urls USER COUNT
broker_urls() { seq -s , -f "amqps://$1:secret@broker-%g/" "$2"; }

# start_brokers COUNT: with the settings that we ship. In our own cluster the third is on the machine that gets lost.
start_brokers() {
    local n
    {
        printf '%s\n' 'listeners.ssl.default = 5671' 'ssl_options.certfile = /files/ca.crt' \
            'ssl_options.keyfile = /files/tls.key' 'cluster_formation.peer_discovery_backend = classic_config' \
            'management.ssl.port = 15671' 'management.ssl.certfile = /files/ca.crt' 'management.ssl.keyfile = /files/tls.key'
        for n in $(seq "$1"); do echo "cluster_formation.classic_config.nodes.$n = rabbit@broker-$n"; done
    } >"$scratch/own.conf"
    in_cluster create configmap brokers --from-file={Shared/Broker/rabbitmq{,-4.3}.conf,"$scratch/own.conf"}
    for n in $(seq "$1"); do
        sed "s/BROKER/broker-$n/g; s/NODE/${own:+kube-$((n < 3 ? 1 : 2))}/" "$here/broker.yaml" | in_cluster apply -f -
    done
    # Only now, because a new node waits for the others.
    for n in $(seq "$1"); do in_cluster wait "pod/broker-$n" --for condition=Ready --timeout "${hang}s"; done
    control await_online_nodes "$1"
}

# has_members COUNT: of every replicated queue, also of those that dead-letter declares.
has_members() {
    control list_queues name type members --formatter json | jq -e --argjson count "$1" '
        map(select(.type != "classic")) | map(select(.members | length != $count)) as $others |
        $others, length > 0 and $others == []'
}

# matters BROKER: losing a node proves something only if it leads queues and has clients.
matters() {
    local queues connections
    queues=$(control list_queues leader | grep -c "rabbit@$1")
    connections=$(control list_connections pid | grep -c "rabbit@$1")
    echo "$1 leads $queues queues and has $connections connections"
}

crashes_broker() {
    matters broker-2
    under_load 60 crash_broker
    eventually in_cluster wait pod/broker-2 --for condition=Ready --timeout 5s
    control await_online_nodes 3
}

crash_broker() { crash pod/broker-2; }

# The machine also has replicas of the services. No connection to it is closed or refused.
loses_broker() {
    eventually consumes_requests_through broker-3
    matters broker-3
    under_load 120 lose_node stays_lost
    # A service also starts while a node of its URL is gone.
    in_cluster delete pod -l app.kubernetes.io/component=booking-intake --field-selector spec.nodeName=kube-1
    passes_helm_test
}

# consumes_requests_through BROKER: if no replica of booking-intake does, all replicas are sent to their next node.
consumes_requests_through() {
    local consumers
    consumers=$(control list_consumers queue_name channel_pid | grep -P '^booking-intake\.requests\t') || return
    if [[ $consumers == *"rabbit@$1"* ]]; then return; fi
    control close_all_user_connections booking-intake "connect to the next node"
    return 1
}

# Nothing is repaired, so the broker keeps counting the lost node's consumers until after the verdict.
stays_lost() {
    eventually has_logged 'All commands are sent'
    control cluster_status --formatter json | jq -e '.running_nodes | sort == ["rabbit@broker-1", "rabbit@broker-2"]'
}
