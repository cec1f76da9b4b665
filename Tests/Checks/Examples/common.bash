# What the checks of examples share: verdicts, waiting, and the broker's management. They work in a folder of examples.

: "${AMQP_URL:?names the broker, on which the services run}" "${ADMIN_URL:?is its management}"
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
work=$(mktemp -d)
passed=0 failed=0 skipped=0 background='' publisher_url=''
trap 'stop_background; stop_proxy; rm -rf "$work"' EXIT

# The only limit, in seconds. What takes longer hangs.
readonly HANG=300

# Debian's /usr/bin/psql is a Perl wrapper, which needs several times as long to start as psql itself.
for program in /usr/lib/postgresql/*/bin/psql; do
    if [[ -x $program ]]; then hash -p "$program" psql; fi
done

# Host, port and virtual host, as they stand behind the login.
broker=${AMQP_URL%%,*}
broker=${broker##*@}
vhost=${broker#*/}
vhost=${vhost:-%2F}

pass() {
    passed=$((passed + 1))
    echo "ok      $*"
}

fail() {
    failed=$((failed + 1))
    echo "FAILED  $*"
}

# skip WHAT WHY
skip() {
    skipped=$((skipped + 1))
    echo "skipped: $1: $2"
}

# The last command of a check. To check nothing without saying so is a failure.
conclude() {
    echo "$passed passed, $failed failed"
    ((failed == 0 && passed + skipped > 0))
}

# require WHAT PROGRAM...: ends the check, as skipped, if one of the programs is missing.
require() {
    local program
    for program in "${@:2}"; do
        command -v "$program" >/dev/null || { skip "$1" "$program is not installed" && exit 0; }
    done
}

# expect TITLE STATUS PATTERN LANGUAGE PROGRAM ARGUMENT...: leaves what the program printed in `printed`.
expect() {
    local title="$4, $5: $1" wanted=$2 pattern=$3 status=0
    printed=$(run_example "${@:4}" 2>&1) || status=$?
    if ((status != wanted)); then
        fail "$title: exit status $status instead of $wanted: $printed"
    elif [[ $printed != *$pattern* ]]; then
        fail "$title: no \"$pattern\" in: $printed"
    else
        pass "$title"
    fi
}

# expect_equal TITLE FOUND WANTED
expect_equal() {
    if [[ $2 == "$3" ]]; then pass "$1"; else fail "$1: \"$2\" instead of \"$3\""; fi
}

# --- Programs that don't end by themselves ---------------------------------------------------------------------------

# start_background LANGUAGE PROGRAM ARGUMENT...: one at a time. `input` can name a file for its standard input.
start_background() {
    : >"$work/heard"
    run_example "$@" <"${input:-/dev/null}" >>"$work/heard" 2>&1 &
    background=$!
}

# expect_lines TITLE COUNT REGEX: waits until the program in the background has printed so many different matches.
expect_lines() {
    local runs=1
    while [[ -n $runs ]]; do
        kill -0 "$background" 2>/dev/null || runs=''
        if (($(grep -oE -- "$3" "$work/heard" | sort -u | wc -l) >= $2)); then
            pass "$1"
            return
        fi
        sleep 0.1
    done
    fail "$1: it ended without $2 of \"$3\": $(<"$work/heard")"
}

stop_background() {
    [[ -n $background ]] || return 0
    # shellcheck disable=SC2046
    kill -s "${signal:-TERM}" $(family_of "$background") 2>/dev/null || true
    wait "$background" 2>/dev/null || true
    background=''
}

family_of() {
    local child
    echo "$1"
    for child in $(pgrep -P "$1"); do family_of "$child"; done
}

# --- The broker ------------------------------------------------------------------------------------------------------

# start_proxy FAULT: leaves the URL of proxy.py in `proxy_url`, with the login of the publisher if there is one.
start_proxy() {
    rm -f "$work/url" "$work/happened"
    AMQP_URL=${admin_url:-$AMQP_URL} python3 "$root/Tests/Checks/Examples/proxy.py" "$1" "$work" 2>"$work/proxy.log" &
    proxy=$!
    until [[ -s $work/url ]]; do
        kill -0 "$proxy" || { cat "$work/proxy.log" && exit 1; }
        sleep 0.05
    done
    proxy_url=$(<"$work/url")
    if [[ -n $publisher_url ]]; then proxy_url=${proxy_url%%:*}://$publisher_login@${proxy_url##*@}; fi
}

stop_proxy() {
    [[ -n ${proxy:-} ]] || return 0
    kill "$proxy" 2>/dev/null || true
    wait "$proxy" 2>/dev/null || true
    proxy=''
}

# manage METHOD PATH BODY: asks the broker's management.
manage() {
    local login=${admin_url:-$AMQP_URL}
    login=${login%%,*}
    login=${login#*://}
    curl -sS --fail -m "$HANG" --noproxy '*' -o /dev/null -u "${login%%@*}" -X "$1" \
        -H 'content-type: application/json' -d "$3" "$ADMIN_URL/api/$2"
}

# Makes a publisher by the helm/publishers that belongs to these examples. Sets `publisher` and `publisher_url`.
add_publisher() {
    publisher=shop-$RANDOM$RANDOM
    VHOST=$(printf '%b' "${vhost//%/\\x}") ../../helm/publishers "$publisher" >"$work/publisher.json" 2>"$work/password"
    manage POST definitions "@$work/publisher.json"
    publisher_login=$publisher:$(sed -n "s/^$publisher: //p" "$work/password")
    publisher_url=amqp://$publisher_login@$broker
}

remove_publisher() {
    manage DELETE "users/$publisher" ''
    # Before 2.1, helm/publishers has made no exchange.
    if grep -q '"exchanges"' "$work/publisher.json"; then manage DELETE "exchanges/$vhost/$publisher.outcomes" ''; fi
    manage DELETE "queues/$vhost/$publisher.outcomes" ''
    publisher_url=''
}

# --- A shop ----------------------------------------------------------------------------------------------------------

# as_shop COMMAND...: runs the command with the login and the database of a new publisher, which has the promotion.
# `admin_url` keeps all rights.
as_shop() {
    local database admin_url=$AMQP_URL
    add_publisher
    operator publisher set "$publisher" --promotion >/dev/null
    database=${publisher//-/_}
    psql -X -q -d "${DATABASE_URL:?is a PostgreSQL server}" -c "CREATE DATABASE $database" </dev/null
    # The driver for Go wants TLS unless told otherwise.
    AMQP_URL=$publisher_url SHOP_DATABASE=${DATABASE_URL%/*}/$database PGSSLMODE=disable "$@"
    psql -X -q -d "$DATABASE_URL" -c "DROP DATABASE $database WITH (FORCE)" </dev/null
    remove_publisher
}

# sql STATEMENT: runs it in the shop's database.
sql() {
    psql -X -q -t -A -d "$SHOP_DATABASE" -c "$1" </dev/null
}

# operator ARGUMENT...: runs `bookings` with all rights.
operator() {
    AMQP_URL=${admin_url:-$AMQP_URL} bookings "$@" --timeout "$HANG" </dev/null
}
