# The load, which is the manual's Job, and its verdict.

# start_load SECONDS: starts the manual's Job, and waits until it books. In our own cluster it runs on the node that is
# never lost.
start_load() {
    in_cluster delete job chaos --ignore-not-found --cascade=foreground
    in_cluster create job chaos --from cronjob/caramelo-chaos --dry-run=client -o json |
        jq --arg seconds "$1" --arg node "${own:+kube-1}" '.spec.template.spec |=
            (.nodeName = $node | (.containers[0].env[] | select(.name == "CHAOS_SECONDS")).value = $seconds)' |
        with_current_verifier | in_cluster create -f -
    eventually has_logged ' outcomes'
}

# Across an upgrade, the Job needs this release's verifier, which knows the rules of both releases.
with_current_verifier() {
    if [[ -z ${is_upgrading:-} ]]; then cat && return; fi
    jq --arg image "$image" '.spec.template.spec.containers[0].image = $image'
}

has_logged() { [[ $(in_cluster logs job/chaos) == *"$1"* ]]; }

# job_is JOB CONDITION
job_is() { [[ $(in_cluster get job "$1" -o 'jsonpath={.status.conditions[?(@.status=="True")].type}') =~ $2 ]]; }

judge_load() {
    in_cluster logs -f job/chaos
    eventually job_is chaos 'Complete|Failed'
    job_is chaos Complete
    in_cluster logs job/chaos --tail 1 | jq -e '.findings == [] and .counts.confirmed > 0'
}

# under_load SECONDS FAULT...: the faults are functions, which take about that long.
under_load() {
    local load_seconds=$1 fault
    start_load "$load_seconds"
    for fault in "${@:2}"; do "$fault"; done
    judge_load
}

# A fault of several steps calls this before each, since it may outlast the load on a slow machine. A later step would
# then meet no bookings, or break the Job while it judges. So a Job that is near its end is followed by another.
keep_load() {
    local time
    time=$(in_cluster logs job/chaos | grep -oP '^\[\K\d+:\d+' | tail -n 1)
    # The Job logs every 5 s.
    if ((10#${time%:*} * 60 + 10#${time#*:} + 15 < load_seconds)); then return; fi
    judge_load
    start_load "$load_seconds"
}
