# The steps that check the bulk publisher of this release and of the latest. They run within `as_shop`.

# Adds 20 orders to the table. Order 7 has an impossible age. They name no flight, so no check may schedule one to Santa Marta.
add_orders() {
    psql -X -q -d "$SHOP_DATABASE" <<END
INSERT INTO orders SELECT '$publisher.' || n, format('{"request_id": "$publisher.%s", "passenger_name": "Ñandú O''Brien", '
    '"passenger_age": %s, "email": "shop@example.com", "destination": "Santa Marta"}', n, CASE n WHEN 7 THEN 200 ELSE 30 END)
FROM generate_series(1, 20) n;
END
}

# publish_orders COUNT LANGUAGE PROGRAM: leaves the listener in the background. Fails if there is nothing to wait for.
publish_orders() {
    local before=$failed
    expect "publishes its orders" 0 "published: $1" "${@:2}" publish
    expect "publishes each once" 0 "published: 0" "${@:2}" publish
    ((failed == before)) || return
    start_background "${@:2}" listen
    expect_lines "$2, $3: hears of each" "$1" "^(confirmed|rejected) $publisher\\.[0-9]+"
}

# check_agreement BOOKINGS CONFIRMED LANGUAGE PROGRAM: leaves order 3 with a lost outcome.
check_agreement() {
    wait_for_report "$2"
    expect "agrees in the end" 0 "checked: $1 bookings, 0 differences" "${@:3}" check
    sql "UPDATE orders SET state = 'sent' WHERE request_id = '$publisher.3'"
    expect "notices a lost outcome" 1 "differs: $publisher.3 is sent here, confirmed there" "${@:3}" check
}

# Bookings are counted after they are announced. Waits until the publisher's report has $1.
wait_for_report() {
    local end=$((SECONDS + HANG))
    until bookings report --publisher "$publisher" --json | jq -e ".bookings_confirmed >= $1" >/dev/null; do
        ((SECONDS < end)) || { fail "the report of $publisher never had $1 bookings" && return; }
        sleep 0.2
    done
}
