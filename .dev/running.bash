# The commands that run the system: up and down, and those that show what is running.

up_command() {
    local release='' configuration=debug folder=$local/up replicas=1
    while (($#)); do
        case $1 in
            --replicas) set -- "$1=${2:-}" "${@:3}" && continue ;;
            --replicas=*) replicas=${1#*=} ;;
            *) read_flags up release "$1" ;;
        esac
        shift
    done
    [[ $replicas == [12] ]] || wrong_usage "--replicas is 1 or 2"
    if [[ -n $release ]]; then configuration=release; fi
    CARAMELO_TARGETS=services setup_and_fetch
    lock_folder "$folder"
    if any_service_runs "$folder"; then
        say "Already running, and left as it is. To run what you have changed since: ./dev down, then ./dev up"
    else
        starting=$folder
    fi
    step "Building ($configuration), and starting RabbitMQ, PostgreSQL and Redis meanwhile"
    CARAMELO_TARGETS=services run compile_and_start_servers "$folder" -c "$configuration"
    step "Starting the services"
    export_servers "$folder"
    curl -fsS --noproxy '*' -u guest:guest -H 'Content-Type: application/json' \
        --data-binary "@$root/helm/caramelo/files/policies.json" "$ADMIN_URL/api/definitions"
    start_services "$folder" "$configuration" "$replicas"
    # `swift test` gets servers of its own, so that no test can touch the data of the running system.
    "$servers" start "$folder/tests" postgres
    "$servers" start "$folder/tests" redis
    starting=''
    step "${green}Everything is ready$plain"
    print_addresses "$folder"
}

# Prints where everything in folder $1 is; its servers' addresses are exported.
print_addresses() {
    local name
    say "" "${bold}Addresses$plain" \
        "  RabbitMQ          $AMQP_URL" \
        "    in a browser    $ADMIN_URL  (user guest, password guest)" \
        "  PostgreSQL        $DATABASE_URL" \
        "  Redis             $REDIS_URL"
    for name in "${SERVICES[@]}"; do
        printf '  %-17s http://127.0.0.1:%s/metrics\n' "$name" "$(<"$1/services/$name.port")"
    done
    cat <<END
  statistics        $(page_of "$1" stats)
  health            $(page_of "$1" stats)health
  dead letters      $(page_of "$1" dead-letter)
  log in to them    $(login_link "$1")
  logs              ${1#"$root/"}/logs

${bold}What to try$plain
  eval "\$(./dev env)"       lets this shell use it: sets AMQP_URL and the others, and PATH
  bookings --help           book, query, cancel, watch
  bookings report           what has been sold; the statistics page shows more
  dead-letter summary       what could not be processed, and why
  ./dev kill pricing        crash a service, and watch the health page
  ./dev status              what is running
  ./dev down                stops it
END
}

# Prints the folder of the running services: that of `up`, or else the demo's, with a warning that it is temporary.
running_folder() {
    if any_service_runs "$local/up"; then
        echo "$local/up"
    elif any_service_runs "$local/demo"; then
        echo "dev: this is ./dev demo, whose data is deleted when it ends; the services of ./dev up are not running" >&2
        echo "$local/demo"
    else
        return 1
    fi
}

env_command() {
    local folder
    read_flags env '' "$@"
    folder=$(running_folder) || die "nothing runs here; start it with ./dev up"
    sed 's/^\([A-Z_]*\)=\(.*\)/export \1="\2"/' "$folder/env"
    # shellcheck disable=SC2016 # The shell that reads this expands PATH.
    printf 'export PATH=%q:"$PATH"\n' "$root/.build/$(<"$folder/configuration")"
}

status_command() {
    local folder name state
    read_flags status '' "$@"
    for folder in "$local/up" "$local/demo"; do
        [[ -e $folder/port ]] || continue
        say "$bold${folder#"$root/"}$plain"
        "$servers" status "$folder" || true
        for name in $(replicas_in "$folder"); do
            state=stopped
            if alive "$folder/services/$name" >/dev/null; then
                state="${red}running, not ready$plain"
                if is_ready "$folder" "$name"; then state=ready; fi
                state+=", port $(<"$folder/services/$name.port")"
            fi
            printf '%-18s %s\n' "$name" "$state"
        done
    done
    [[ -n ${state:-} ]] || say "Nothing runs here; ./dev up starts it."
}

cpu_ticks() { awk '{ print $14 + $15 }' "/proc/$1/stat"; }

# Prints the replica of service $2 in folder $1 that does the work, so that the other replica must take over. The first
# replica of stats is spared, because it serves the health page.
replica_to_kill() {
    local first second lead
    second=$(alive "$1/services/$2.2") || { echo "$2" && return; }
    if [[ $2 == stats ]] || ! first=$(alive "$1/services/$2"); then echo "$2.2" && return; fi
    lead=$(($(cpu_ticks "$second") - $(cpu_ticks "$first")))
    sleep 1
    if (($(cpu_ticks "$second") - $(cpu_ticks "$first") > lead)); then echo "$2.2"; else echo "$2"; fi
}

kill_command() {
    local name=${1:-} seconds=${2:-15} folder=$local/up pid
    [[ " ${SERVICES[*]} " == *" $name "* && $name != *' '* && $seconds =~ ^[0-9]+$ && $# -le 2 ]] ||
        wrong_usage "kill needs a service (${SERVICES[*]}), and takes a number of seconds"
    name=$(replica_to_kill "$folder" "$name")
    pid=$(alive "$folder/services/$name") || die "$name is not running; start it with ./dev up"
    lock_folder "$folder"
    kill -KILL "$pid"
    say "Killed $name; it starts again in $seconds s. Watch $(page_of "$folder" stats)health"
    wait_gone 10 "$pid"
    sleep "$seconds"
    export_servers "$folder"
    start_services "$folder" "$(<"$folder/configuration")"
    say "$name is ready again"
}

# Examines the broker that --url names, or else the one that runs here.
doctor_command() {
    local folder binaries=$root/.build/debug
    if has_option '--url|--help|-h' "$@"; then
        if [[ ! -x $binaries/dead-letter ]]; then
            setup
            run compile --product dead-letter
        fi
    else
        folder=$(running_folder) || {
            say "dev: nothing runs here; start it with ./dev up, or name a broker with --url (- reads it from standard input)" >&2
            exit 4
        }
        export_servers "$folder"
        binaries=$root/.build/$(<"$folder/configuration")
        # The demo has short retry delays, which are part of the queues.
        if [[ $folder == "$local/demo" ]]; then export FAST_RETRY=1; fi
    fi
    exec "$binaries/dead-letter" doctor "$@"
}

down_command() {
    local remove='' folder any=''
    read_flags down remove "$@"
    for folder in "$local"/{up,demo,test,chaos-run,bench-run}; do
        [[ -d $folder ]] || continue
        any=1
        if ! flock -n "$folder" true; then
            say "${folder#"$root/"} is in use by another ./dev, which stops it when it ends (Ctrl-C there)"
        elif [[ $folder == "$local/up" && -z $remove ]]; then
            stop_folder "$folder"
            say "Stopped. Its data stays in ${folder#"$root/"}; ./dev down --remove deletes it."
        else
            remove_folder "$folder"
            say "Stopped, and removed ${folder#"$root/"}"
        fi
    done
    [[ -n $any ]] || say "Nothing runs here."
}
