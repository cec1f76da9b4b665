# Runs the commands of docs/operating/production.md. The names under example.com exist only in the test's cluster.

in_production() { kubectl -n caramelo "$@"; }

# code_in PAGE HEADING: the code blocks of the sections whose headings match a regular expression.
code_in() {
    awk -v heading="^## $2" '/^## / { wanted = $0 ~ heading } /^```/ { code = !code; next } wanted && code' "docs/operating/$1.md"
}

# follow_steps PATTERN: in a folder that stands for the operator's checkout.
follow_steps() (
    commands=$(code_in production "$1")
    [[ -n $commands ]]
    cd "$scratch/checkout" || exit
    eval "${commands//PASSWORD/secret}"
)

# on_workstation COMMAND...: outside the pods, with the servers' names and CA.
on_workstation() {
    # shellcheck disable=SC2016 # The inner shell reads these.
    PATH=$scratch/programs:$PATH TLS_CA_FILE=$scratch/ca.crt no_proxy='*' nsenter --net=/run/netns/kube-1 \
        unshare --mount sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' "$own/hosts" "$@"
}

# The nodes already have the page's image. `docker run` runs the executable from which that image was made.
docker() {
    [[ $1 == run ]] || return 0
    until [[ $1 == "$image" ]]; do shift; done
    on_workstation "${@:2}" | tee "$scratch/publisher"
}

address_of() { in_cluster get pod "$1" -o 'jsonpath={.status.podIP}'; }

# Step 1.
provide_servers() {
    start_own_servers 1
    control add_user admin secret
    control set_user_tags admin administrator
    in_cluster wait pod/servers --for condition=Ready --timeout "${hang}s"
    printf '%s\n' "$(address_of broker-1) rabbitmq.example.com" '10.90.0.1 mail.example.com' \
        "$(address_of servers) postgresql.example.com redis.example.com" >"$own/hosts"
    # It ends with the cluster.
    on_workstation "$here/mail-server" 10.90.0.1 "$scratch"/{ca.crt,tls.key} >"$scratch/mails" 2>"$own/log/mail" &
    accept_objects keda.sh v1alpha1 ScaledObject TriggerAuthentication
    accept_objects monitoring.coreos.com v1 PodMonitor PrometheusRule
    accept_objects monitoring.coreos.com v1alpha1 ScrapeConfig
    mkdir "$scratch/checkout"
    ln -s "$PWD/helm" "$scratch/ca.crt" "$scratch/checkout"
    ln -s "$PWD/$programs" "$scratch/programs"
}

# accept_objects GROUP VERSION KIND...: the cluster stores such objects, but no operator acts on them.
accept_objects() {
    local kind
    for kind in "${@:3}"; do
        kubectl apply -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind,,}s.$1}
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
    follow_steps '[234]'
    kubectl label namespace caramelo pod-security.kubernetes.io/enforce=restricted
    in_production apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny-all}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
END
    # Step 6 uses the variable of step 2.
    follow_steps '[256]'
}

# shop_books NAME: of the flight and the passenger's mailbox.
shop_books() {
    local operator password
    operator=$(in_production get secret caramelo-rabbitmq -o 'jsonpath={.data.operator}' | base64 -d)
    password=$(sed -n 's/^shop-7: //p' "$scratch/publisher")
    AMQP_URL=$operator on_workstation bookings flight schedule "$1" --destination Tenerife --seats 9 \
        --departs "$(date -u -d '+30 days' +%FT%TZ)" --timeout "$hang"
    AMQP_URL=amqps://shop-7:$password@rabbitmq.example.com/ on_workstation bookings request --name 'Ana Gómez' --age 34 \
        --email "$1@example.com" --destination Tenerife --flight "$1" --timeout "$hang"
    eventually grep -x "$1@example.com" "$scratch/mails"
}

hides_administrator() {
    in_production get pods -o json | jq -e '[.. | .secretKeyRef?.name] | index("caramelo-smtp") and (index("caramelo-broker-admin") | not)'
}

# doctor_ends CONDITION
doctor_ends() {
    in_production delete job doctor --ignore-not-found --cascade=foreground
    in_production create job doctor --from cronjob/caramelo-doctor
    eventually doctor_is 'Complete|Failed'
    in_production logs job/doctor | tee "$scratch/doctor"
    doctor_is "$1"
}

doctor_is() { [[ $(in_production get job doctor -o 'jsonpath={.status.conditions[?(@.status=="True")].type}') =~ $1 ]]; }

finds_missing_binding() {
    local api=(on_workstation curl -fsS --cacert "$scratch/ca.crt" -u admin:secret) key
    local bindings=https://rabbitmq.example.com:15671/api/bindings/%2F/e/event_bundles/e/booking_outcomes
    control set_permissions admin '.*' '.*' '.*'
    key=$("${api[@]}" "$bindings" | jq -r '.[0].properties_key | @uri')
    "${api[@]}" -X DELETE "$bindings/$key"
    doctor_ends Failed
    grep booking_outcomes "$scratch/doctor"
}

generations() { in_production get deployments -o 'jsonpath={.items[*].metadata.generation}'; }

stops_at_failed_setup() {
    local before
    before=$(generations)
    code_in kubernetes Labels >>"$scratch/checkout/your-values.yaml"
    control change_password admin other
    if follow_steps 5; then return 1; fi
    control change_password admin secret
    in_production logs job/caramelo-broker-setup | grep login
    [[ $(generations) == "$before" ]]
}

upgrades_by_page() {
    local pod
    follow_steps 5
    pod=$(in_production get pods -l example.com/team=bookings,app.kubernetes.io/component=pricing -o name)
    [[ $(in_production exec "$pod" -c pricing -- cat /work/state) == prepared ]]
    doctor_ends Complete
}
