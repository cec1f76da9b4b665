# Sales with the checkout of any language and release. It runs within `as_shop`.

# The price of a cart, in hundredths: on each of two flights, a passenger with a pet and a passenger with a promotion.
readonly TOTAL=$((2 * ((20000 + 1500 + 4000000) + (18000 + 1500))))

# schedule FLIGHT DATE SEATS: the origin is named after the order, so that a search finds only the order's flights.
schedule() {
    operator flight schedule "$1" --origin "$order" --destination Cali --departs "$2T15:00:00Z" --seats "$3" \
        --base-fare 200 --tax 15 >/dev/null
}

# new_order [JQ_FILTER]: sets `order`, schedules its two flights, and writes its cart, which the filter can change.
new_order() {
    order=o$RANDOM$RANDOM
    schedule "$order-out" 2099-03-15 "${capacity:-2}"
    schedule "$order-back" 2099-03-22 2
    jq -n --arg order "$order" --argjson fields "${cart_flight:-null}" '{
        flights: [$fields + {flight_id: "\($order)-\("out", "back")"}], payment_token: "accepted", passengers: [
            {passenger_name: "Ana Gómez", passenger_age: 34, email: "ana@example.com", has_pet: true},
            {passenger_name: "Luis", passenger_age: 9, email: "ana@example.com", has_promotion: true}]} | '"${1:-.}" >"$work/cart"
}

# buy TITLE STATUS PATTERN LANGUAGE
buy() {
    expect "$@" checkout buy "$order" <"$work/cart"
}

# seats FLIGHT: prints TAKEN+HELD.
seats() {
    operator flight show "$1" --json | jq -r '"\(.seats_taken)+\(.seats_held)"'
}

# expect_result TITLE STATE PAYMENT TAKEN: the payment is CHARGED-REFUNDED, or empty. TAKEN counts the seats of one flight.
expect_result() {
    expect_equal "$1: the state, the payment and the seats" "$(sql "SELECT state, charged || '-' || refunded
        FROM checkouts LEFT JOIN payments ON key = id WHERE id = '$publisher.$order'")|$(seats "$order-back")" "$2|$3|$4+0"
}

check_sale() {
    new_order
    expect "finds a flight" 0 "$order-out 2099-03-15T15:00*215.00 COP 2 free" "$1" checkout search "$order" Cali 2099-03-15 2
    buy "sells a return trip" 0 "booked $publisher.$order: charged $((TOTAL / 100)).00 COP" "$1"
    buy "sells the same order once" 0 "$printed" "$1"
    expect_result "$1, checkout: a sale" booked "$TOTAL-0" 2
}

check_sale_without_promotion() {
    local total=$((TOTAL + 2 * 2000))
    operator publisher set "$publisher" --no-promotion >/dev/null
    new_order
    buy "sells at the full price without the promotion" 0 "booked $publisher.$order: charged $((total / 100)).00 COP" "$1"
    expect_result "$1, checkout: a sale without the promotion" booked "$total-0" 2
    operator publisher set "$publisher" --promotion >/dev/null
}

check_failed_sales() {
    capacity=1 new_order
    buy "a full flight" 1 flight_full "$1"
    expect_result "$1, checkout: a full flight" failed '' 0
    new_order '.payment_token = "declined"'
    buy "a declined payment" 1 payment_declined "$1"
    expect_result "$1, checkout: a declined payment" failed '' 0
    new_order 'del(.passengers[1].passenger_age)'
    buy "an invalid passenger" 1 invalid_request "$1"
    expect_result "$1, checkout: an invalid passenger" failed "$TOTAL-$TOTAL" 0
    echo '{"flights": [], "passengers": [], "payment_token": "accepted"}' >"$work/cart"
    buy "another cart for the same order" 1 "different cart" "$1"
}
