# RabbitMQ, and epmd, which tells its tools the port of a node. `cluster` uses the first two functions, too.

# Sets environment to what runs a RabbitMQ program with the node's files in folder $1 and without any other variable.
set_node_environment() {
    environment=(
        env -i PATH="$PATH:/usr/sbin:/sbin" LANG=C.UTF-8 HOME="$1" RABBITMQ_SCHEDULER_BIND_TYPE=u
        # By default the tools' threads spin while they wait, which takes minutes on a busy machine.
        RABBITMQ_CTL_ERL_ARGS='+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none'
        RABBITMQ_MNESIA_BASE="$1/mnesia" RABBITMQ_LOG_BASE="$1/log" RABBITMQ_PID_FILE="$1/pid"
        RABBITMQ_CONFIG_FILE="$1/rabbitmq.conf" RABBITMQ_ADVANCED_CONFIG_FILE="$1/advanced.config"
        RABBITMQ_CONF_ENV_FILE="$1/rabbitmq-env.conf" RABBITMQ_ENABLED_PLUGINS_FILE="$1/enabled_plugins"
    )
}

# Writes these files; what only this node has comes from standard input, as lines of rabbitmq.conf.
write_node_files() {
    mkdir -p "$1/log"
    : >"$1/rabbitmq-env.conf"
    echo '[rabbitmq_management].' >"$1/enabled_plugins"
    # A private broker may keep its data in a small RAM disk.
    sed '/^disk_free_limit/s/=.*/= 50MB/' "$parts/../../../Shared/Broker/rabbitmq.conf" - >"$1/rabbitmq.conf"
    local installed=("${CARAMELO_SERVERS_ROOT:-}"/usr/lib/rabbitmq/lib/rabbitmq_server-[0-9]*)
    if [[ -d ${installed[-1]} ]] && printf '%s\n' 4.3 "${installed[-1]##*server-}" | sort --version-sort --check=quiet; then
        cat "$parts/../../../Shared/Broker/rabbitmq-4.3.conf" >>"$1/rabbitmq.conf"
    fi
    cat >>"$1/rabbitmq.conf" <<END
loopback_users = none
collect_statistics_interval = 2000
END
    if [[ -n ${CARAMELO_BROKER_METRICS_PORT:-} ]]; then
        echo '[rabbitmq_management, rabbitmq_prometheus].' >"$1/enabled_plugins"
        printf 'prometheus.tcp.ip = 127.0.0.1\nprometheus.tcp.port = %s\n' "$CARAMELO_BROKER_METRICS_PORT" >>"$1/rabbitmq.conf"
    fi
}

# Prints Erlang's flags for a broker that shares few processors with many others: one scheduler, small tables, and from Erlang 27 on
# (erts 15) huge pages. A retry queue whose message was not confirmed, as after a restart, tries again after a tenth of the usual three
# minutes, like the services with FAST_RETRY.
small_broker_flags() {
    local erts=("${CARAMELO_SERVERS_ROOT:-}"/usr/lib/erlang/erts-*)
    [[ -n ${CARAMELO_SMALL_BROKER:-} ]] || return 0
    echo -n '+S 1:1 +SDcpu 1:1 +SDio 2 +P 65536 +Q 8192 -rabbit dead_letter_worker_publisher_confirm_timeout 18000'
    if [[ ${erts[-1]##*-} > 15 ]]; then echo ' +MMlp on +MMscs 2048 +MMsco false +MMscrpm false'; fi
}

# Runs a program as this folder's broker, or as a tool that speaks to it.
with_rabbitmq_environment() {
    local environment
    set_node_environment "$folder/rabbitmq"
    "${prefix[@]}" "${environment[@]}" ERL_EPMD_PORT="$epmd_port" ERL_EPMD_ADDRESS=127.0.0.1 \
        RABBITMQ_NODENAME="caramelo-$epmd_port@localhost" RABBITMQ_DIST_PORT="$distribution_port" \
        RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-kernel inet_dist_use_interface {127,0,0,1} $(small_broker_flags)" \
        "${below_root[@]}" "$@"
}

# Evaluates the Erlang expression $1 in the broker. It fails if the expression does, or if its value has an error.
evaluate() {
    local value
    # The broker refuses a second caller of the same name, so each has its own.
    value=$(with_rabbitmq_environment erl_call -sname "caramelo-$epmd_port@localhost" -h "call-$$" -e \
        -c "$(<"$folder/rabbitmq/.erlang.cookie")" <<<"$1")
    [[ $value == '{ok,'* && $value != *'{error'* ]] || die "$value"
    echo "$value"
}

start_epmd() {
    local prefix=(launch "$folder/run/epmd" "$folder/run/epmd.log")
    if alive "$folder/run/epmd" >/dev/null; then return; fi
    refuse_foreign_port "$epmd_port" epmd
    with_rabbitmq_environment epmd
    wait_for epmd 300 "$folder/run/epmd.log"
}

answers_epmd() {
    in_use "$epmd_port"
}

write_rabbitmq_configuration() {
    {
        cat <<END
listeners.tcp.default = 127.0.0.1:$amqp_port
management.tcp.ip = 127.0.0.1
management.tcp.port = $admin_port
vm_memory_high_watermark.relative = 0.4
log.file.level = warning
END
        if has_tls; then write_rabbitmq_tls; fi
    } | write_node_files "$folder/rabbitmq"
}

# Clients must have a certificate, but not for the management API.
write_rabbitmq_tls() {
    cat <<END
listeners.ssl.default = 127.0.0.1:$amqps_port
ssl_options.cacertfile = $folder/tls/ca.pem
ssl_options.certfile = $folder/tls/server.pem
ssl_options.keyfile = $folder/tls/server.key
ssl_options.verify = verify_peer
ssl_options.fail_if_no_peer_cert = true
management.ssl.ip = 127.0.0.1
management.ssl.port = $admin_tls_port
management.ssl.cacertfile = $folder/tls/ca.pem
management.ssl.certfile = $folder/tls/server.pem
management.ssl.keyfile = $folder/tls/server.key
END
}

launch_rabbitmq() {
    local prefix=(launch "$folder/run/rabbitmq" "$folder/rabbitmq/log/out.log")
    refuse_foreign_port "$amqp_port" RabbitMQ
    refuse_foreign_port "$admin_port" "RabbitMQ's management"
    refuse_foreign_port "$distribution_port" "RabbitMQ's distribution"
    write_rabbitmq_configuration
    with_rabbitmq_environment /usr/lib/rabbitmq/bin/rabbitmq-server
}

# RabbitMQ's own message does not name the reason.
refuse_older_data() {
    if grep -qs failed_to_initialize_feature_flags_registry "$(log_of rabbitmq)"; then
        die "the data in $folder is of an older RabbitMQ, which this one can't open: delete it (./dev down --remove)"
    fi
}

answers_rabbitmq() {
    curl -fs -o "$folder/run/answer" -m 5 --noproxy '*' -u guest:guest \
        "http://127.0.0.1:$admin_port/api/health/checks/port-listener/$amqp_port"
}
