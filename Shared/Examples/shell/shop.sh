#!/usr/bin/env bash
# What a shop needs, from the shell: orders from an outbox table, a listener that misses nothing, a family, and the nightly check.
#
#     apt-get install amqp-tools jq postgresql-client        # and `bookings`, of this project's package
#     ./shop.sh publish | listen | family | check
#
# Environment: AMQP_URL with the login of a publisher's user (helm/publishers makes it), SHOP_DATABASE with the PostgreSQL URL of
# your own orders, and IDLE, after how many seconds `listen` ends (never).
# Exit status: 0 done, 1 rejected, or the check has found a difference, 2 no reply: run `publish` again.
set -euo pipefail

export AMQP_URL=${AMQP_URL:-amqp://guest:guest@127.0.0.1:5672/}
name=${AMQP_URL#*://}
name=${name%%:*}

# sql TEXT [NAME=VALUE...]: the values stand in the text as :'NAME', and stay text.
sql() {
    local text=$1 set=()
    shift
    for pair in "$@"; do set+=(--set="$pair"); done
    psql --dbname="$SHOP_DATABASE" --no-psqlrc --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 "${set[@]}" <<<"$text"
}

# `booking` is the refusal or the latest event, which has the whole booking; `change` is that event's number.
add_columns() {
    sql "SET client_min_messages = warning;
         ALTER TABLE orders ADD COLUMN IF NOT EXISTS booking text, ADD COLUMN IF NOT EXISTS change bigint NOT NULL DEFAULT 0"
}

# send REQUEST: prints the reply. Exit status 64 means that `bookings request` cannot send the request.
send() {
    local lines options
    lines=$(jq -r '{request_id: "id", passenger_name: "name", passenger_age: "age", has_pet: "pet", hold_id: "hold",
            has_promotion: "promotion", flight_id: "flight", expires_at: "expires", expected_total: "expected-total",
            email: "email", destination: "destination", phone: "phone", language: "language"} as $names
        | if .request_id then . else error("request_id is missing") end
        | if .expected_total then .expected_total /= 100 else . end
        | to_entries[] | select(.value) | ($names[.key] // error("unknown field \(.key)")) as $name
        | if .value == true then "--\($name)" else "--\($name)=\(.value)" | gsub("\n"; " ") end' <<<"$1") || return 64
    mapfile -t options <<<"$lines"
    bookings request --publisher "$name" --yes --json "${options[@]}" </dev/null
}

case ${1:-} in
    publish)
        # A duplicate is booked only once, so this command can be interrupted at any point.
        add_columns
        ids=$(sql "SELECT request_id FROM orders WHERE state = 'new'")
        count=0
        while read -r id; do
            [[ -n $id ]] || continue
            request=$(sql "SELECT request FROM orders WHERE request_id = :'id'" id="$id")
            # A refusal is only a reply, not an event, so wait for each reply.
            reply=$(send "$request") || case $? in
                1) ;; # rejected or refused
                64) reply='{"ok": false, "code": "invalid_request"}' ;;
                *) exit 2 ;; # no reply, so the order stays new
            esac
            code=$(jq -r '.code // empty' <<<"$reply")
            if [[ -n $code ]]; then
                sql "UPDATE orders SET state = 'refused', booking = :'reply' WHERE request_id = :'id' AND state = 'new'" \
                    id="$id" reply="$reply"
                echo "refused $id $code"
            else
                sql "UPDATE orders SET state = 'sent' WHERE request_id = :'id' AND state = 'new'" id="$id"
            fi
            count=$((count + 1))
        done <<<"$ids"
        echo "published: $count"
        ;;
    listen)
        add_columns
        # amqp-consume runs this program once for each message, and acknowledges it if that succeeds.
        timeout "${IDLE:-0}" amqp-consume --url="${AMQP_URL%/}" --queue="$name.outcomes" --prefetch-count=10 "$0" store ||
            [[ $? == 124 ]]
        ;;
    store)
        # Any message but the events that this program knows is skipped: it must not stop the listener.
        event=$(jq --raw-input --slurp --compact-output 'fromjson? | objects
            | select([.event, .status] | IN(["booking.confirmed", "confirmed"], ["booking.changed", "confirmed"],
                ["booking.rejected", "rejected"], ["booking.cancelled", "cancelled"]))
            | select([.request_id, .change // 0, .total_price // 0] | map(type) == ["string", "number", "number"])')
        if [[ -z $event ]]; then
            echo "skipped an unknown message"
            exit 0
        fi
        field() { jq -r "$1" <<<"$event"; }
        # Events come in any order. A cancellation is final; otherwise the highest `change` is the latest.
        # A booking that another program has made with this login gets a new row.
        sql "INSERT INTO orders (request_id, request, state, total_price, booking, change)
             VALUES (:'id', '', :'state', nullif(:'price', '')::bigint, :'event', :'change')
             ON CONFLICT (request_id) DO UPDATE
             SET state = :'state', total_price = excluded.total_price, booking = :'event', change = :'change'
             WHERE orders.state <> 'cancelled' AND (:'state' = 'cancelled' OR orders.change <= :'change')" \
            id="$(field .request_id)" state="$(field .status)" price="$(field '.total_price // ""')" \
            change="$(field '.change // 0')" event="$event"
        field '"\(.event | ltrimstr("booking.")) \(.request_id)"'
        ;;
    family)
        # Three together, or none. The same --id again books nothing more.
        bookings request --publisher "$name" --id "${GROUP_ID:-$(</proc/sys/kernel/random/uuid)}" \
            --name "Ana Gómez" --age 34 --email ana@example.com --destination "${DESTINATION:-Cartagena}" \
            --with "Luis Gómez, 9" --with "Eva Gómez, 7" --json | jq -r '.bookings[]? | "\(.status) \(.request_id) \(.reason // "")"'
        ;;
    check)
        add_columns
        there=$(bookings list --publisher "$name" --json | jq -c '.bookings[]')
        here=$(sql "SELECT json_build_object('request_id', request_id, 'status', state, 'change', change) FROM orders")
        # Compares in both directions. A cancellation is final, so only the changes of a confirmed booking matter.
        lines=$(jq -nr --slurpfile orders <(echo "$here") --slurpfile bookings <(echo "$there") '
            def version: .status + if .status == "confirmed" and .change > 0 then " (change \(.change))" else "" end;
            def by_id: map({key: .request_id, value: version}) | from_entries;
            ($orders | by_id) as $here | ($bookings | by_id) as $there | $here + $there | keys[]
            | {id: ., here: ($here[.] // "missing"), there: ($there[.] // "unknown")}
            | select(.here != .there and ([.here, .there] | IN(["new", "unknown"], ["refused", "unknown"]) | not))
            | "differs: \(.id) is \(.here) here, \(.there) there"')
        [[ -z $lines ]] || echo "$lines"
        differences=$(grep -c . <<<"$lines" || true)
        total=$(jq -s 'map(select(.status == "confirmed").total_price) | add // 0' <<<"$there")
        collected=$(bookings report --publisher "$name" --json | jq .total_collected)
        if [[ $total != "$collected" ]]; then
            echo "differs: the bookings make $total, the report says $collected"
            differences=$((differences + 1))
        fi
        echo "checked: $(grep -c . <<<"$there" || true) bookings, $differences differences"
        ((differences == 0))
        ;;
    *)
        sed -n '2,/^set/{/^set/d; s/^# \{0,1\}//; p}' "$0" >&2
        exit 64
        ;;
esac
