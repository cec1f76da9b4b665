# The nodes of a cluster, and the network cables between them.

readonly NODES=(1 2 3)

# --- Network --------------------------------------------------------------------------------------------------------

# Chooses the folder's addresses at the first start. Cables join every two nodes, and each node with this machine. A bridge
# would be simpler, but this machine's firewall may filter it.
use_network() {
    local lock
    exec {lock}</tmp
    flock -w 60 "$lock" || die "another start holds the lock on /tmp for too long"
    if [[ ! -s $folder/network ]]; then
        until network=$((RANDOM % 250 + 1)) && ! ip link show "caramelo$network-1" >/dev/null 2>&1; do :; done
        echo "$network" >"$folder/network"
    fi
    network=$(<"$folder/network")
    # 198.18.0.0/15 is reserved for tests, so these are nobody's real addresses.
    clients=198.18.$network peers=198.19.$network space=caramelo$network-
    prefix=()
    if [[ $command == start ]]; then make_network; fi
    exec {lock}>&-
}

make_network() {
    local node other
    [[ ! -e /run/netns/${space}3 ]] || return 0
    for node in "${NODES[@]}"; do
        ip netns add "$space$node"
        ip -n "$space$node" link set lo up
        ip -n "$space$node" address add "$clients.$node/32" dev lo
        ip -n "$space$node" address add "$peers.$node/32" dev lo
        ip link add "$space$node" type veth peer name c netns "$space$node"
        ip address add "$clients.254/32" dev "$space$node"
        ip link set "$space$node" up
        ip route add "$clients.$node" dev "$space$node" src "$clients.254"
        ip -n "$space$node" link set c up
        ip -n "$space$node" route add "$clients.254" dev c src "$clients.$node"
        for ((other = 1; other < node; other++)); do join_nodes "$node" "$other"; done
    done
}

join_nodes() {
    ip -n "$space$1" link add "p$2" type veth peer name "p$1" netns "$space$2"
    plug_in "$1" "$2"
    plug_in "$2" "$1"
}

plug_in() {
    ip -n "$space$1" link set "p$2" up
    ip -n "$space$1" route add "$peers.$2" dev "p$2" src "$peers.$1"
}

# Calls function $1 for both ends of each cable between node $2 and the other nodes, and of the one to the clients unless
# $3 is `peers`.
for_each_cable() {
    local other
    for other in "${NODES[@]}"; do
        [[ $other != "$2" ]] || continue
        "$1" "-n $space$2" "$peers.$other" "p$other"
        "$1" "-n $space$other" "$peers.$2" "p$2"
    done
    if [[ ${3:-} != peers ]]; then
        "$1" "-n $space$2" "$clients.254" c
        "$1" "" "$clients.$2" "$space$2"
    fi
}

# Sends packets for a neighbour to a hardware address that nobody has, where they are lost without an error.
cut_cable() {
    # shellcheck disable=SC2086 # The namespace option is two words, or none.
    ip $1 neighbour replace "$2" dev "$3" lladdr 02:00:00:00:00:01 nud permanent
}

mend_cable() {
    # shellcheck disable=SC2086
    ip $1 neighbour delete "$2" dev "$3" 2>/dev/null || true
}

cut_node() {
    [[ ${2:-peers} == peers ]] || die "$2 is unknown: a node is cut off from its peers, or without this word from everything"
    for_each_cable cut_cable "$@"
}

mend_node() {
    for_each_cable mend_cable "$1"
}

# --- Nodes ----------------------------------------------------------------------------------------------------------

# Runs a program in the network of node $1, as this node or as a tool that speaks to it.
in_node() {
    local environment
    set_node_environment "$folder/node$1"
    "${prefix[@]}" ip netns exec "$space$1" "${environment[@]}" ERL_EPMD_ADDRESS="$peers.$1" \
        RABBITMQ_USE_LONGNAME=true RABBITMQ_NODENAME="rabbit@$peers.$1" \
        RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-kernel inet_dist_use_interface {${peers//./,},$1}" \
        "${below_root[@]}" "${@:2}"
}

write_node_configuration() {
    local node=$1 home=$folder/node$1 other
    {
        cat <<END
listeners.tcp.default = $clients.$node:5672
management.tcp.ip = $clients.$node
management.tcp.port = 15672
vm_memory_high_watermark.relative = 0.3
log.file.level = info
cluster_formation.peer_discovery_backend = classic_config
END
        for other in "${NODES[@]}"; do echo "cluster_formation.classic_config.nodes.$other = rabbit@$peers.$other"; done
    } | write_node_files "$home"
    # Erlang refuses a cookie that others can read.
    (umask 077 && echo "$space" >"$home/.erlang.cookie")
}

launch_node() {
    local node=$1 prefix
    if ! alive "$folder/run/epmd$node" >/dev/null; then
        prefix=(launch "$folder/run/epmd$node" "$folder/run/epmd$node.log")
        in_node "$node" epmd
    fi
    if alive "$folder/run/node$node" >/dev/null; then return; fi
    write_node_configuration "$node"
    prefix=(launch "$folder/run/node$node" "$folder/node$node/log/out.log")
    in_node "$node" /usr/lib/rabbitmq/bin/rabbitmq-server
}

answers() {
    curl -fs -o "$folder/run/answer$1" -m 5 --noproxy '*' -u guest:guest \
        "http://$clients.$1:15672/api/health/checks/port-listener/5672"
}

# Fails if the node has ended, or does not answer within 120 s.
answers_in_time() {
    local end=$((SECONDS + 120))
    until answers "$1"; do
        if ! alive "$folder/run/node$1" >/dev/null || ((SECONDS >= end)); then return 1; fi
        sleep 0.2
    done
}

wait_for_node() {
    if answers_in_time "$1"; then return; fi
    tail -n 15 "$folder/node$1/log/out.log" >&2
    alive "$folder/run/node$1" >/dev/null || die "node $1 ended while starting"
    die "node $1 does not answer within 120 s"
}

# A node that has paused itself resumes when it sees the others again. The management plugin of RabbitMQ 3.10 may crash
# then, and the node stays paused. This kills such a node, as a liveness probe would.
kill_if_stuck() {
    if answers_in_time "$1" || ! alive "$folder/run/node$1" >/dev/null; then return; fi
    echo "node $1 has not resumed, and is restarted" >&2
    kill_node "$1"
}

# Puts the data of a node, or of all, on file systems whose power can be cut, if that is wanted.
supply_nodes() {
    local node
    for node in ${1:-"${NODES[@]}"}; do
        if has_power_cuts "$folder/node$node"; then supply_power "$folder/node$node"; fi
    done
}

start_cluster() {
    local node nodes=("${NODES[@]}")
    if [[ -n ${1:-} ]]; then
        nodes=("$1")
        kill_if_stuck "$1"
    fi
    for node in "${nodes[@]}"; do launch_node "$node"; done
    for node in "${nodes[@]}"; do wait_for_node "$node"; done
    if [[ -z ${1:-} ]]; then in_node 1 /usr/lib/rabbitmq/bin/rabbitmqctl -q --timeout 60 await_online_nodes 3; fi
    for node in "${nodes[@]}"; do sync_all "$folder/node$node"; done
    cat >"$folder/env" <<END
AMQP_HOSTS=$clients.1:5672,$clients.2:5672,$clients.3:5672
ADMIN_HOSTS=$clients.1:15672,$clients.2:15672,$clients.3:15672
END
}

shut_down_node() {
    local pid
    pid=$(alive "$folder/run/node$1") || die "node $1 is not running"
    end_process "$pid" TERM 300 || die "node $1 did not stop within 300 s, and was killed"
}

# Evaluates the Erlang expression $2 in node $1, and fails if the expression does.
evaluate_in_node() {
    local value
    value=$(in_node "$1" erl_call -name "rabbit@$peers.$1" -h "call-$$" -c "$space" -e <<<"$2")
    [[ $value == '{ok,'* ]] || die "$value"
    echo "$value"
}

kill_node() {
    local pid
    pid=$(alive "$folder/run/node$1") || die "node $1 is not running"
    kill_family "$pid" || die "node $1 survived SIGKILL for 10 s"
}

stop_cluster() {
    local node kind pid
    for node in "${NODES[@]}"; do
        for kind in node epmd; do
            if pid=$(alive "$folder/run/$kind$node"); then kill_family "$pid" || true; fi
        done
        # This removes its other cables too, though not at once.
        ip link delete "$space$node" 2>/dev/null || true
        ip netns delete "$space$node" 2>/dev/null || true
    done
    for node in "${NODES[@]}"; do end_power "$folder/node$node" USR1; done
    rm -rf "$folder"/{node1,node2,node3}* "$folder"/{run,env,network}
    rmdir "$folder" 2>/dev/null || true
}
