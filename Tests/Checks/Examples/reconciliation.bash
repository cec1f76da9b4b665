# How the bulk publisher learns of refused orders, missed events and lost rows. It runs within `bulk`.

# check_refused_orders LANGUAGE PROGRAM: the listener runs in the background.
check_refused_orders() {
    local id=$publisher.refused found
    AMQP_URL=$admin_url bookings request --id "$id.1" --name Otto --age 40 --email otto@example.com --destination "Santa Marta" \
        --timeout "$HANG" >/dev/null </dev/null
    sql "INSERT INTO orders SELECT '$id.1', jsonb_pretty(request::jsonb || '{\"request_id\": \"$id.1\"}')
        FROM orders WHERE request_id = '$publisher.2' UNION ALL VALUES ('$id.2', 'no JSON')"
    expect "publishes another publisher's id and a malformed order" 0 published "$@" publish
    expect_lines "$1, $2: receives its refusals" 2 "^refused $id.(1 request_id_reused|2 invalid_request)"
    found=$(sql "SELECT count(booking) FROM orders WHERE request_id LIKE '$id.%' AND state = 'refused'")
    if ((found == 2)); then pass "$1, $2: stores its refusals"; else fail "$1, $2: stored $found of 2 refusals: $printed"; fi
}

# check_reconciliation LANGUAGE PROGRAM: no listener runs, and order 3 already differs.
check_reconciliation() {
    local line
    bookings change "$publisher.4" --name "Eva Ruiz" --timeout "$HANG" >/dev/null </dev/null
    sql "DELETE FROM orders WHERE request_id = '$publisher.5';
        INSERT INTO orders VALUES ('$publisher.lost', '{}', 'sent'), ('$publisher.waiting', '{}', 'new')"
    expect "counts the differences" 1 " 4 differences" "$@" check
    for line in '4 is confirmed here, confirmed (change 1) there' '5 is missing here, confirmed there' \
        'lost is sent here, unknown there'; do
        if [[ $printed == *"differs: $publisher.$line"* ]]; then pass "$1, $2: finds that $line"; else
            fail "$1, $2: does not find that $line: $printed"
        fi
    done
    check_repair "$@"
}

# The repair that the manual describes: the listener stores the replies to query.booking.
check_repair() {
    local number
    sql "DELETE FROM orders WHERE request_id = '$publisher.lost'"
    manage DELETE "queues/$vhost/$publisher.outcomes/contents" ''
    start_background "$@" listen
    for number in 3 4 5; do
        amqp-publish --url="${AMQP_URL%/}" --exchange=bookings --routing-key="query.booking.$publisher" \
            --content-type=application/json --reply-to="$publisher.outcomes" --body="{\"request_id\": \"$publisher.$number\"}"
    done
    expect_lines "$1, $2: stores the queried bookings" 3 "^confirmed $publisher\\.[345]\\b"
    stop_background
    expect_order "$1, $2: has the missed change" "$publisher.4" "confirmed|Eva Ruiz"
    expect "agrees after the repair" 0 " 0 differences" "$@" check
}
