# What a shop's listener does with changes, and with messages that it doesn't know. It runs within shop.bash.

# check_listener TITLE: gives the listener in the background messages that it doesn't know, and events out of order.
check_listener() {
    local body id=$publisher.made-up
    orders "INSERT INTO orders VALUES ('$id.1', '{}', 'sent'), ('$id.2', '{}', 'sent')"
    for body in '' 'no JSON' '[1]' null '{"ok": true}' '{"ok": false}' '{"event": {}, "status": []}' \
        '{"event": "booking.confirmed", "status": "confirmed"}'; do
        deliver "$body"
    done
    deliver_event changed confirmed "$id.1" 2
    deliver_event changed confirmed "$id.1" 1
    deliver_event confirmed confirmed "$id.1"
    deliver_event upgraded confirmed "$id.1" 3
    deliver_event changed boarded "$id.1" 4
    deliver_event changed confirmed "$id.1" '"five"'
    deliver_event changed confirmed "$id.2" 1
    deliver_event cancelled cancelled "$id.2"
    deliver_event changed confirmed "$id.2" 2
    # A real change comes last, by the binding that helm/publishers has made.
    bookings change "$publisher.1" --name "Eva O'Neill" --publisher "$publisher" >/dev/null </dev/null
    expect_lines "$1: survives unknown messages, and hears of a change" 1 "^changed $publisher\\.1"
    expect_order "$1: stores a change" "$publisher.1" "confirmed|Eva O'Neill"
    expect_order "$1: keeps the latest change" "$id.1" "confirmed|changed 2"
    expect_order "$1: keeps a cancellation" "$id.2" "cancelled|cancelled"
    orders "DELETE FROM orders WHERE request_id LIKE '$id.%'"
}

orders() {
    psql -X -q -t -A -d "$SHOP_DATABASE" -c "$1" </dev/null
}

# expect_order TITLE REQUEST_ID STATE|NAME
expect_order() {
    local found
    found=$(orders "SELECT state, booking::json ->> 'passenger_name' FROM orders WHERE request_id = '$2'")
    if [[ $found == "$3" ]]; then pass "$1"; else fail "$1: \"$found\" instead of \"$3\""; fi
}

# deliver BODY: puts a message into the publisher's queue.
deliver() {
    AMQP_URL=$admin_url manage POST "exchanges/$vhost/amq.default/publish" "$(jq -n --arg body "$1" \
        --arg queue "$publisher.outcomes" '{routing_key: $queue, payload: $body, payload_encoding: "string", properties: {}}')"
}

# deliver_event KIND STATUS REQUEST_ID [CHANGE]: the passenger's name tells the event, such as `changed 2`.
deliver_event() {
    deliver "$(jq -n --arg kind "$1" --arg status "$2" --arg id "$3" --argjson change "${4:-null}" '
        {event: "booking.\($kind)", $status, request_id: $id, passenger_name: $kind, total_price: 100}
        | if $change then . + {$change, passenger_name: "\($kind) \($change)"} else . end')"
}
