# What another user of the machine can reach without a secret. The script that sources this file defines `as_stranger`,
# which runs a command as that user, and has its logs in the folder $work.

# Prints the server's name if it serves the user, and fails unless it either serves or refuses the login:
#   probe NAME SERVED REFUSED COMMAND...
probe() {
    local answer
    answer=$(as_stranger "${@:4}" 2>&1 </dev/null) || true
    if [[ $answer =~ $2 ]]; then echo "$1"; elif [[ ! $answer =~ $3 ]]; then echo "$1 has answered: $answer" >&2 && false; fi
}

# has_open_servers NAMES RABBITMQ-HOST POSTGRESQL-HOST REDIS-HOST
has_open_servers() {
    local open
    open=$(probe rabbitmq '^200$' '^401$' curl -s --noproxy '*' -u guest:guest -o /dev/null -w '%{http_code}' "http://$2:15672/api/queues" &&
        probe postgresql '^[0-9]+$' 'no password supplied' psql -XAtw -h "$3" -U postgres -c 'SELECT count(*) FROM bookings' bookings &&
        probe redis '^[0-9]+$' '^NOAUTH' redis-cli -h "$4" dbsize) || return
    [[ ${open//$'\n'/ } == "$1" ]] || { echo "The open servers are: ${open:-none}" && false; }
}

# page_status URL TOKEN
page_status() { curl -s --noproxy '*' -H @- -o /dev/null -w '%{http_code}' "$1" <<<"Authorization: Bearer $2"; }

# has_own_tokens STATISTICS-URL TOKEN DEAD-LETTERS-URL TOKEN
has_own_tokens() {
    [[ "$(page_status "$1" "$4") $(page_status "$1" "$2") $(page_status "$3" "$2") $(page_status "$3" "$4")" == '401 200 401 200' ]]
}

# Runs a command, and meanwhile records the arguments of the machine's processes.
watching_processes() {
    local watcher status=0
    while sleep 0.1; do ps -eww -o args=; done >>"$work/processes" &
    watcher=$!
    "$@" || status=$?
    kill "$watcher"
    return "$status"
}

# Fails if the recorded or the present processes show one of the secrets on standard input, of which there must be $1.
shows_no_secret() {
    sort -u >"$work/secrets"
    ps -eww -o args= >>"$work/processes"
    (($(wc -l <"$work/secrets") == $1)) && ! grep -m 3 -Ff "$work/secrets" "$work/processes"
}
