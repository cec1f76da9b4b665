# Scaling by KEDA, with the chart's triggers and timing. The CPU limit makes booking-intake the bottleneck.

has_keda() { kubectl get apiservice v1beta1.external.metrics.k8s.io -o 'jsonpath={.spec.service.name}' | grep keda; }

install_with_keda() {
    in_cluster create secret generic caramelo-ca --from-file="$scratch/ca.crt"
    in_cluster create secret generic caramelo-smtp --from-literal=url=smtp://bookings:secret@mail:587
    install_chart --set defaults.autoscaling.type=keda,defaults.autoscaling.max=3,caSecret=caramelo-ca,chaos.rate=5 \
        --set services.booking-intake.resources.requests.cpu=100m,services.booking-intake.resources.limits.cpu=100m
    are_ready
    eventually reads_all_triggers
    has_scaled ''
    # The threshold of notifier is so low that the other backlogs can reach it too.
    pause_scaling notifier
}

# The status has an entry for each metric, but only the entries of readable metrics have a type.
reads_all_triggers() {
    in_cluster get hpa -o json | jq -e '.items | length > 0 and
        all((.spec.metrics | length) == ([.status.currentMetrics[]? | select(.type == "External")] | length))'
}

# has_scaled SERVICES: exactly these have more than one replica.
has_scaled() {
    [[ $(in_cluster get deployments -o json |
        jq -r '[.items[] | select(.spec.replicas > 1) | .metadata.labels["app.kubernetes.io/component"]] | join(" ")') == "$1" ]]
}

has_more_replicas() { (($(replicas_of "$1") > 1)); }

# start_backlog NAME KIND COUNT [BROKER_METRICS], and later: stop_backlog NAME PROCESS
start_backlog() {
    local password
    password=$(in_cluster get secret caramelo-bundled -o 'jsonpath={.data.rabbitmq-password}' | base64 -d)
    in_python /files/backlog "amqp://caramelo:$password@caramelo-rabbitmq" "$2" "$3" "/tmp/$1" "${@:4}" &
}

stop_backlog() { in_python -c "open('/tmp/$1', 'w')" && wait "$2"; }

# scales_up NAME KIND COUNT SERVICE METRIC [BROKER_METRICS]: under a backlog, the service gets replicas, in each of which
# the metric grows.
scales_up() {
    local start=$SECONDS backlog
    start_backlog "${@:1:3}" "${@:6}"
    backlog=$!
    eventually has_more_replicas "$4"
    echo "result: KEDA has added a replica after $((SECONDS - start)) s"
    eventually all_replicas_work "$4" "$5"
    echo "result: all $(replicas_of "$4") replicas work after $((SECONDS - start)) s"
    has_scaled "$4"
    stop_backlog "$1" "$backlog"
}

# all_replicas_work SERVICE METRIC
all_replicas_work() {
    local address count=0
    for address in $(addresses_of "$1" .podIP); do
        fetch "http://$address:8080/metrics" | awk -v metric="^$2" '$1 ~ metric { sum += $2 } END { exit sum < 100 }' || return
        count=$((count + 1))
    done
    ((count == $(replicas_of "$1")))
}

consumed() { echo "messaging_client_consumed_messages_total.*\"$1\""; }

# Returns to one replica without the autoscaler's stabilization window, which `scales_down` tests.
pause_scaling() {
    in_cluster annotate scaledobject "caramelo-$1" autoscaling.keda.sh/paused-replicas=1
    eventually has_scaled ''
}

resume_scaling() {
    in_cluster annotate scaledobject "caramelo-$1" autoscaling.keda.sh/paused-replicas-
    eventually in_cluster get hpa "keda-hpa-caramelo-$1"
    eventually reads_all_triggers
}

reset_replicas() {
    pause_scaling "$1"
    resume_scaling "$1"
}

scales_for_requests() {
    scales_up requests requests 9000 booking-intake "$(consumed booking-intake.requests)"
    reset_replicas booking-intake
}

# Only one replica consumes the changes, but each replica publishes the events of the changes that it executes.
scales_for_changes() {
    scales_up changes changes 9000 booking-intake messaging_client_sent_messages_total
    reset_replicas booking-intake
}

# The requests are too few to wait, but their mails exceed what one replica can send.
scales_for_mails() {
    eventually has_no_waiting_mails
    resume_scaling notifier
    upgrade --set smtp.urlSecret=caramelo-smtp,smtp.from=bookings@example.com
    are_ready
    scales_up mails requests 20 notifier "$(consumed 'notifier.(settled|welcomes)')"
    eventually has_mail mails-0@example.com
    eventually has_no_waiting_mails
    reset_replicas notifier
}

has_no_waiting_mails() {
    in_cluster exec caramelo-rabbitmq-0 -- rabbitmqctl -q list_queues name messages | awk '/^notifier/ && $2 > 0 { exit 1 }'
}

scales_for_searches() {
    scales_up searches searches 9000 booking-intake "$(consumed booking-intake.lists)" http://caramelo-rabbitmq:15692/metrics
}

scales_down() {
    local start=$SECONDS backlog
    start_backlog visitors searches 10
    backlog=$!
    start_load 400
    eventually has_scaled ''
    echo "result: one replica is left after $((SECONDS - start)) s"
    eventually has_one_pod booking-intake
    stop_backlog visitors "$backlog"
    judge_load
}

has_one_pod() { [[ $(addresses_of "$1" .podIP | wc -l) == 1 ]]; }
