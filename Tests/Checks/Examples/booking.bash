# What the examples that book one passenger do when nothing goes wrong.

# check_booking LANGUAGE PROGRAM
check_booking() {
    expect "confirmed, with its price" 0 "confirmed: booking *395600" "$@"
    expect "unknown destination" 1 unknown_destination "$@" Atlantis
    expect "invalid age" 1 passenger_age "$@" Cali 200
}

# check_ownership LANGUAGE PROGRAM: a booking that is made with the publisher's login belongs to that publisher.
check_ownership() {
    local id
    AMQP_URL=$publisher_url check_booking "$@"
    id=$(AMQP_URL=$publisher_url bookings list --status confirmed --json --timeout "$HANG" | jq -r '.bookings[].request_id')
    if [[ -n $id ]] && AMQP_URL=$publisher_url bookings cancel "$id" --timeout "$HANG" >/dev/null </dev/null; then
        pass "$1, $2: the publisher can list and cancel the booking"
    else
        fail "$1, $2: the publisher cannot list and cancel the booking: ${id:-the list is empty}"
    fi
}

# The program in Swift asks for the price, books, looks the booking up and cancels it, while another copy listens.
# check_swift_booking WHO
check_swift_booking() {
    local id=check-$RANDOM$RANDOM$RANDOM event
    start_background swift booking listen
    expect_lines "swift, booking: listens $1" 1 '^listening'
    REQUEST_ID=$id expect "books, looks up and cancels $1" 0 \
        $'price: 395600.00 COP\nconfirmed: booking *\ndecided at *\ncancelled' swift booking
    # Else there is nothing to wait for.
    if [[ $printed == *cancelled ]]; then
        for event in confirmed cancelled; do
            expect_lines "swift, booking: hears of booking.$event $1" 1 "^booking.$event $id\$"
        done
    fi
    stop_background
}

check_swift_as_publisher() {
    add_publisher
    AMQP_URL=$publisher_url PUBLISHER=$publisher check_swift_booking "with a publisher's user"
    remove_publisher
}
