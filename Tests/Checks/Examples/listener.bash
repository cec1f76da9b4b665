# What a shop's listener does with changes, and with messages that it doesn't know. It runs within `as_shop`.

# check_listener TITLE REQUEST_ID: gives the listener in the background messages that it doesn't know, and events out of order.
check_listener() {
    local body id=$publisher.made-up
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
    bookings change "$2" --name "Eva O'Neill" --yes --publisher "$publisher" --timeout "$HANG" >/dev/null </dev/null
    expect_lines "$1: survives unknown messages, and hears of a change" 1 "^changed $2\\b"
    expect_order "$1: stores a change" "$2" "confirmed|Eva O'Neill"
    expect_order "$1: keeps the latest change" "$id.1" "confirmed|changed 2"
    expect_order "$1: keeps a cancellation" "$id.2" "cancelled|cancelled"
    sql "DELETE FROM orders WHERE request_id LIKE '$id.%'"
}

# expect_order TITLE REQUEST_ID STATE|NAME
expect_order() {
    expect_equal "$1" "$(sql "SELECT state, booking::json ->> 'passenger_name' FROM orders WHERE request_id = '$2'")" "$3"
}

# deliver BODY: puts a message into the publisher's queue. Quotation marks are the only characters that it escapes.
deliver() {
    manage POST "exchanges/$vhost/amq.default/publish" "$(printf \
        '{"routing_key": "%s", "payload": "%s", "payload_encoding": "string", "properties": {}}' \
        "$publisher.outcomes" "${1//\"/\\\"}")"
}

# deliver_event KIND STATUS REQUEST_ID [CHANGE]: the passenger's name tells the event, such as `changed 2`.
deliver_event() {
    local name=$1${4:+ ${4//\"/}}
    deliver "$(printf '{"event": "booking.%s", "status": "%s", "request_id": "%s", "passenger_name": "%s", %s%s}' \
        "$1" "$2" "$3" "$name" '"total_price": 100' "${4:+, \"change\": $4}")"
}
