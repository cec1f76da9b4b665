# Runs the commands of helm/README.md in the check's namespace.

# trial_commands HEADING: one command a line.
trial_commands() { code_in helm/README.md "$1" | sed -z "s/\\\\\n//g; s/-n caramelo /-n $namespace /g"; }

# The nodes already have the image.
install_trial() { eval "$(trial_commands Install | grep '^helm ') --set $(image_values "$image")"; }

# health_page_has TOKEN REGEX: reads the page through the manual's forwarded port.
health_page_has() {
    [[ $(${own:+nsenter --net=/run/netns/kube-1} curl -fsS --noproxy '*' -H "Authorization: Bearer $1" \
        'http://127.0.0.1:8084/health?lang=en') =~ $2 ]]
}

# The kubelet doesn't always keep the old container's exit status.
has_crashed() {
    in_cluster get pods -l app.kubernetes.io/component=booking-intake \
        -o 'jsonpath={.items[*].status.containerStatuses[*].restartCount}' | grep -q '[1-9]'
}

# After each command, it waits for what a reader would wait for.
follow_walk() {
    local commands command token
    mapfile -t commands < <(trial_commands Try)
    ((${#commands[@]} <= 10))
    cd "$scratch" || return
    trap 'jobs -p | xargs -r kill' EXIT
    token=$(eval "${commands[0]}")
    for command in "${commands[@]:1}"; do
        eval "$command"
        case $command in
            *port-forward*)
                eventually health_page_has "$token" 'All is well'
                while sleep 1; do health_page_has "$token" . || true; done &
                ;;
            *'create job'*) eventually has_logged ' outcomes' ;;
            *'kill -ABRT'*)
                eventually has_crashed
                eventually health_page_has "$token" 'booking-intake lost a replica'
                are_ready
                ;;
            *'delete pod'*)
                eventually health_page_has "$token" 'pricing (shut down|replaced|stopped|gained)'
                are_ready
                ;;
            *scale*) are_ready ;;
        esac
    done
    judge_load
    grep -q '</html>' report.html
}

page_token() { in_cluster get secret caramelo-bundled -o 'jsonpath={.data.page-token}'; }

keeps_page_token() {
    local token
    token=$(page_token)
    upgrade
    [[ -n $token && $(page_token) == "$token" ]]
}

# A trial that was installed with 1.1 or earlier has no token.
keeps_page_closed() {
    in_cluster patch secret caramelo-bundled --type json --patch '[{"op": "remove", "path": "/data/page-token"}]'
    upgrade
    are_ready
    [[ -z $(page_token) ]]
}

has_disk_limit() {
    in_cluster exec caramelo-rabbitmq-0 -- rabbitmqctl -q eval 'rabbit_disk_monitor:get_disk_free_limit().' | grep -x 1000000000
}
