# The services on this machine. A folder keeps what belongs to one set of them: `env` has the servers' addresses,
# `services` a record and a port for each replica, `logs` their logs. A second replica is named SERVICE.2.

mapfile -t SERVICES < <("$root/.dev/list-services")
readonly SERVICES
readonly FIRST_HTTP_PORT=8081

# The demo, the tests and the manual's examples book the sample destinations, whose fares are in pesos.
use_sample_airline() {
    local name
    for name in CURRENCY SAMPLE_DESTINATIONS LOYALTY_POINT_AMOUNT; do
        [[ -z ${!name:-} ]] || echo "dev: $name is ignored, because this command uses the sample airline" >&2
        unset "$name"
    done
}

# Exports the servers' addresses in folder $1; $2 is a prefix for the variables' names.
export_servers() {
    local line
    while IFS= read -r line; do
        export "${2:-}$line"
    done <"$1/env"
}

# A service's usual port if it is free, else one of those that belong to the folder.
choose_http_port() {
    local folder=$1 index=$2 port=$((FIRST_HTTP_PORT + $2))
    if in_use "$port"; then port=$(($(<"$folder/port") + 6 + index)); fi
    echo "$port"
}

replicas_in() {
    local name
    for name in "${SERVICES[@]}"; do
        echo "$name"
        if [[ -e $1/services/$name.2.port ]]; then echo "$name.2"; fi
    done
}

# Gives a free port to each second replica in folder $1 that has none.
add_second_replicas() {
    local name port=$((FIRST_HTTP_PORT + 99))
    for name in "${SERVICES[@]}"; do
        while in_use $((++port)); do :; done
        [[ -e $1/services/$name.2.port ]] || echo "$port" >"$1/services/$name.2.port"
    done
}

# Starts the services that are not running yet, with the servers that the environment names, and waits until all are
# ready: start_services FOLDER CONFIGURATION [REPLICAS]
start_services() {
    local folder=$1 configuration=$2 index name port
    mkdir -p "$folder/services" "$folder/logs"
    echo "$configuration" >"$folder/configuration"
    if [[ ! -e $folder/admin-token ]]; then
        (umask 077 && head -c 18 /dev/urandom | base64 | tr '+/' '-_' >"$folder/admin-token")
    fi
    for index in "${!SERVICES[@]}"; do
        name=${SERVICES[index]}
        if alive "$folder/services/$name" >/dev/null; then continue; fi
        choose_http_port "$folder" "$index" >"$folder/services/$name.port"
    done
    if ((${3:-1} == 2)); then add_second_replicas "$folder"; fi
    for name in $(replicas_in "$folder"); do
        if alive "$folder/services/$name" >/dev/null; then continue; fi
        port=$(<"$folder/services/$name.port")
        FIGURES_PAGE_URL=$(page_of "$folder" stats) LETTERS_PAGE_URL=$(page_of "$folder" dead-letter) HTTP_HOST=127.0.0.1 \
            HTTP_PORT=$port HTTP_ADMIN_TOKEN=$(<"$folder/admin-token") \
            SAMPLE_DESTINATIONS=1 MAIL_WITHOUT_SERVER=${MAIL_WITHOUT_SERVER:-log} \
            launch "$folder/services/$name" "$folder/logs/$name.log" "$root/.build/$configuration/${name%.2}"
        # Otherwise bash prints the whole command if the service is killed.
        disown "$!" 2>/dev/null || true
    done
    for name in $(replicas_in "$folder"); do wait_until_ready "$folder" "$name"; done
}

page_of() {
    echo "http://127.0.0.1:$(<"$1/services/$2.port")/"
}

# Prints a link that logs in to the pages of both services, and opens the statistics.
login_link() {
    echo "$(page_of "$1" stats)login?name=dev&token=$(<"$1/admin-token")"
}

# Opens that link by way of a file, because every user can read a browser's arguments.
open_login_link() {
    # Without a desktop it would start a browser in this terminal.
    [[ -n ${DISPLAY:-}${WAYLAND_DISPLAY:-} ]] || return
    (umask 077 && echo "<!DOCTYPE html><meta http-equiv=\"refresh\" content=\"0; url=$(login_link "$1")\">" >"$1/login.html")
    xdg-open "$1/login.html" >/dev/null 2>&1 </dev/null
}

is_ready() {
    curl -fs -o /dev/null -m 5 --noproxy '*' "http://127.0.0.1:$(<"$1/services/$2.port")/readyz"
}

wait_until_ready() {
    local end=$((SECONDS + 300)) log=$1/logs/$2.log
    until is_ready "$1" "$2"; do
        alive "$1/services/$2" >/dev/null || fail_with_output "$log" "$2 ended while starting; its last lines are above"
        ((SECONDS < end)) || fail_with_output "$log" "$2 is not ready after 300 s; its last lines are above"
        sleep 0.1
    done
}

any_service_runs() {
    local name
    for name in "${SERVICES[@]}"; do
        if alive "$1/services/$name" >/dev/null; then return 0; fi
    done
    return 1
}

end_services() {
    local name pid enders=()
    # Only the demo has a mailbox.
    for name in $(replicas_in "$1") mailbox; do
        pid=$(alive "$1/services/$name") || continue
        { end_process "$pid" TERM 15 || echo "dev: $name did not stop within 15 s and was killed" >&2; } &
        enders+=($!)
    done
    for pid in "${enders[@]}"; do wait "$pid"; done
    rm -rf "$1/services"
}
