# Runs a shop as a publisher with the rights that helm/publishers gives it, and with orders in a database of its own.

: "${DATABASE_URL:?is a PostgreSQL server}"

# check_shop LANGUAGE PROGRAM
check_shop() {
    local database admin_url=$AMQP_URL
    add_publisher
    database=${publisher//-/_}
    psql -X -q -d "$DATABASE_URL" -c "CREATE DATABASE $database" </dev/null
    export SHOP_DATABASE=${DATABASE_URL%/*}/$database
    psql -X -q -d "$SHOP_DATABASE" <<END
CREATE TABLE orders (request_id text PRIMARY KEY, request text NOT NULL, state text NOT NULL DEFAULT 'new', total_price bigint);
INSERT INTO orders SELECT '$publisher.' || n, format('{"request_id": "$publisher.%s", "passenger_name": "Ñandú O''Brien", '
    '"passenger_age": %s, "email": "shop@example.com", "destination": "Cali"}', n, CASE n WHEN 7 THEN 200 ELSE 30 END)
FROM generate_series(1, 20) n;
END
    if [[ -n ${is_current:-} ]]; then
        orders "UPDATE orders SET request = request::jsonb || '{\"has_pet\": true, \"expected_total\": 24800000,
            \"phone\": \"+57 300 1234567\", \"language\": \"en\"}' WHERE request_id = '$publisher.8'"
    fi
    # The driver for Go wants TLS unless told otherwise.
    AMQP_URL=$publisher_url PGSSLMODE=disable run_shop "$@"
    psql -X -q -d "$DATABASE_URL" -c "DROP DATABASE $database WITH (FORCE)" </dev/null
    remove_publisher
}

# The check of the releases sets `version`.
is_before_0_5() { [[ ${version:-} == 0.[1-4] ]]; }

run_shop() {
    local sent=20 before=$failed
    # Up to 0.4 the shell used `bookings import`, which doesn't send the order with an impossible age.
    if [[ $1 == shell ]] && is_before_0_5; then sent=19; fi
    expect "publishes its orders" 0 "published: $sent" "$@" publish
    expect "publishes each once" 0 "published: 0" "$@" publish
    # Else there is nothing to wait for.
    ((failed == before)) || return 0
    start_background "$@" listen
    expect_lines "$1, $2: hears of each" "$sent" "^(confirmed|rejected) $publisher\\.[0-9]+"
    # The shops of earlier releases are checked only for what all releases can do.
    if [[ -n ${is_current:-} ]]; then
        check_listener "$1, $2"
        expect_order "$1, $2: books at the expected total" "$publisher.8" "confirmed|Ñandú O'Brien"
        check_refused_orders "$@"
    fi
    # shop_async.py only publishes and listens; shop.py does the rest.
    expect "books a family" 0 confirmed "$1" shop family
    DESTINATION=Atlantis expect "books a whole family or none" 1 unknown_destination "$1" shop family
    # Since 0.5 `check` also reports bookings that the table lacks, so the listener must store the families first.
    if ! is_before_0_5 && ((failed == before)); then
        expect_lines "$1, $2: stores both families" 6 '^(confirmed|rejected) [0-9a-f-]{32,}\.[0-9]'
    fi
    stop_background
    IDLE=1 expect "ends when it is idle" 0 "" "$@" listen
    ((failed == before)) || return 0
    wait_for_report 22
    expect "agrees in the end" 0 "checked: $((sent + 6)) bookings, 0 differences" "$1" shop check
    psql -X -q -d "$SHOP_DATABASE" -c "UPDATE orders SET state = 'sent' WHERE request_id = '$publisher.3'" </dev/null
    expect "notices a lost outcome" 1 "differs: $publisher.3 is sent here, confirmed there" "$1" shop check
    if [[ -n ${is_current:-} ]]; then
        check_reconciliation "$@"
    elif [[ $1/$2 == python/shop ]]; then
        expect "books with a publisher's user" 0 "confirmed: booking" python simplest
        expect "books with a publisher's user" 0 "confirmed: booking" python robust
    fi
}

# Bookings are counted after they are announced. Waits until the publisher's report has $1.
wait_for_report() {
    local end=$((SECONDS + HANG))
    until bookings report --publisher "$publisher" --json | jq -e ".bookings_confirmed >= $1" >/dev/null; do
        ((SECONDS < end)) || { fail "the report of $publisher never had $1 bookings" && return; }
        sleep 0.2
    done
}
