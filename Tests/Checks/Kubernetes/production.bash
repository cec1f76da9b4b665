# Runs the commands of docs/operating/production.md and chaos.md, with the names of the check's servers and namespace.

# code_in PAGE HEADING: the code blocks with a language in the sections whose headings match a regular expression.
code_in() {
    awk -v heading="^#+ $2" '/^```/ { code = !code; language = substr($0, 4); next }
        !code && /^#/ { wanted = $0 ~ heading } wanted && code && language' "$1"
}

# follow PAGE HEADING: in a folder that stands for the operator's clone.
follow() (
    commands=$(code_in "docs/operating/$1.md" "$2" | sed -E "s/PASSWORD/secret/; s/(-n|namespace) caramelo /\1 $namespace /
        s/create namespace caramelo\$/create namespace $namespace/
        s/rabbitmq\.example\.com/broker-1.$own_namespace/; s/(postgresql|redis)\.example\.com/servers.$own_namespace/
        s/mail\.example\.com/mail.$own_namespace/; s|^  repository: .*|  repository: ${image%:*}\n  tag: '${image##*:}'|")
    [[ -n $commands ]]
    cd "$scratch/operator" || exit
    trap 'jobs -p | xargs -r kill' EXIT
    if [[ $commands == *port-forward* ]]; then
        commands+=$'\n'"eventually health_page_has \"\$(url page token)\" 'All is well'"
    fi
    eval "$commands"
)

# The page's `docker run` runs in the pod of the tools, which gets a copy of the timetable.
docker() {
    until [[ $1 == "$image" ]]; do shift; done
    # shellcheck disable=SC2016 # The inner shell reads these.
    with_login "AMQP_URL=$AMQP_URL" env "BROKER_ADMIN_URL=${BROKER_ADMIN_URL:-}" \
        sh -c 'cd /tmp && echo "$0" >timetable.csv && exec "$@"' "$(cat timetable.csv 2>/dev/null)" "${@:2}" |
        tee -a "$scratch/publisher"
}

# The prerequisites.
provide_servers() {
    start_own_servers 1
    control add_user admin secret
    control set_user_tags admin administrator
    in_cluster wait pod/servers --for condition=Ready --timeout "${hang}s"
    accept_objects keda.sh v1alpha1 ScaledObject TriggerAuthentication
    accept_objects monitoring.coreos.com v1 PodMonitor PrometheusRule
    accept_objects monitoring.coreos.com v1alpha1 ScrapeConfig
    mkdir -p "$scratch/operator/helm"
    ln -s "$scratch/ca.crt" "$scratch/operator"
    if [[ -n $own ]]; then
        tar -xf "$release_files/caramelo-$release_version.tgz" -C "$scratch/operator/helm"
    else
        cp -r helm/caramelo "$scratch/operator/helm"
    fi
}

# accept_objects GROUP VERSION KIND...: a cluster without their operator only stores such objects.
accept_objects() {
    local kind
    for kind in "${@:3}"; do
        if kubectl get "crd/${kind,,}s.$1"; then continue; fi
        kubectl create -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind,,}s.$1, labels: {created-by: $own_namespace}}
spec:
  group: $1
  scope: Namespaced
  names: {kind: $kind, plural: ${kind,,}s}
  versions:
    - {name: $2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
END
        eventually kubectl get "${kind,,}s.$1"
    done
}

follow_page() {
    follow production '[23]'
    echo 'chaos: {seconds: 40}' >>"$scratch/operator/your-values.yaml"
    restrict_namespace
    in_cluster apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny-all}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
END
    follow production '[45]'
    eventually has_mail ana@example.com
}

# shop_books NAME: of the flight and the passenger's mailbox.
shop_books() {
    local operator password
    operator=$(in_cluster get secret caramelo-rabbitmq -o 'jsonpath={.data.operator}' | base64 -d)
    password=$(sed -n 's/^shop-7: //p' "$scratch/publisher")
    with_login "AMQP_URL=$operator" bookings flight schedule "$1" --destination Tenerife --seats 9 \
        --departs "$(date -u -d '+30 days' +%FT%TZ)" --timeout "$hang"
    with_login "AMQP_URL=amqps://shop-7:$password@broker-1/caramelo" bookings request --name 'Ana Gómez' --age 34 \
        --email "$1@example.com" --destination Tenerife --flight "$1" --timeout "$hang"
    eventually has_mail "$1@example.com"
}

hides_administrator() {
    in_cluster get pods --field-selector status.phase=Running -o json |
        jq -e '[.. | .secretKeyRef?.name] | index("caramelo-smtp") and (index("caramelo-broker-admin") | not)'
}

keeps_setup_log() { in_cluster logs job/caramelo-broker-setup | grep 'is up to date'; }

# doctor_ends CONDITION
doctor_ends() {
    in_cluster delete job doctor --ignore-not-found --cascade=foreground
    in_cluster create job doctor --from cronjob/caramelo-doctor
    eventually job_is doctor 'Complete|Failed'
    in_cluster logs job/doctor | tee "$scratch/doctor"
    job_is doctor "$1"
}

finds_missing_binding() {
    control set_permissions -p caramelo admin '.*' '.*' '.*'
    in_python -c 'import pika, sys
pika.BlockingConnection(pika.URLParameters(sys.argv[1])).channel().exchange_unbind(*sys.argv[2:])' \
        amqp://admin:secret@broker-1/caramelo booking_outcomes event_bundles \
        "$(jq -r 'first(.bindings[] | select(.destination == "booking_outcomes")).routing_key' helm/caramelo/files/definitions.json)"
    doctor_ends Failed
    grep booking_outcomes "$scratch/doctor"
}

pod_templates() { in_cluster get deployments -o json | jq -c '[.items[].spec.template]'; }

stops_at_failed_setup() {
    local before
    before=$(pod_templates)
    cat >>"$scratch/operator/your-values.yaml" <<END
defaults:
  podLabels: {example.com/team: bookings}
  extraVolumes: [{name: scratch, emptyDir: {}}]
  extraVolumeMounts: [{name: scratch, mountPath: /scratch}]
  initContainers:
    - name: prepare
      command: [sh, -c, echo prepared >/scratch/state]
      volumeMounts: [{name: scratch, mountPath: /scratch}]
END
    control change_password admin other
    if follow production 4; then return 1; fi
    control change_password admin secret
    in_cluster logs job/caramelo-broker-setup | grep login
    [[ $(pod_templates) == "$before" ]]
}

upgrades_by_page() {
    local pod
    follow production 4
    pod=$(in_cluster get pods -l example.com/team=bookings,app.kubernetes.io/component=pricing -o 'jsonpath={.items[0].metadata.name}')
    [[ $(in_cluster exec "$pod" -c pricing -- cat /scratch/state) == prepared ]]
    doctor_ends Complete
}

# The page's commands end with the verdict, so the fault comes from beside them.
survives_killed_consumer() {
    (eventually has_logged ' outcomes' && delete_pods booking-intake) &
    follow chaos 'In Kubernetes'
    wait $!
    judge_load
}
