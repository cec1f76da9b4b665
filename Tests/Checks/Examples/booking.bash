# What the examples that book one passenger do when nothing goes wrong.

# check_booking LANGUAGE PROGRAM: for the program in Swift.
check_booking() {
    expect "confirmed, with its price" 0 "confirmed: booking *292000" "$@" "Santa Marta"
    expect "unknown destination" 1 unknown_destination "$@" Atlantis
    expect "invalid age" 1 passenger_age "$@" Cali 200
}

# check_first_booking LANGUAGE: with a shared login, and with the login of a publisher, who then owns the booking.
check_first_booking() {
    local flight=F$RANDOM$RANDOM
    local program=("$1" first_booking "$flight" Cali)
    operator flight schedule "$flight" --destination Cali --seats 2 --departs 2099-03-15T15:00:00Z >/dev/null
    expect "confirmed with a shared login" 0 "confirmed: booking [1-9]" "${program[@]}"
    add_publisher
    AMQP_URL=$publisher_url expect "confirmed with a publisher's login" 0 "confirmed: booking [1-9]" "${program[@]}"
    expect_equal "$1, first_booking: the publisher owns the booking" \
        "$(AMQP_URL=$publisher_url bookings list --json --timeout "$HANG" | jq -r '.bookings[].status')" confirmed
    AMQP_URL=$publisher_url expect "each booking has taken a seat" 1 flight_full "${program[@]}"
    remove_publisher
}

# The program in Swift asks for the price, books, looks the booking up and cancels it, while another copy listens.
# check_swift_booking WHO
check_swift_booking() {
    local id=check-$RANDOM$RANDOM$RANDOM event
    start_background swift booking listen
    expect_lines "swift, booking: listens $1" 1 '^listening'
    REQUEST_ID=$id expect "books, looks up and cancels $1" 0 \
        $'price: 292000.00 COP\nconfirmed: booking *\ndecided at *\ncancelled' swift booking "Santa Marta"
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
