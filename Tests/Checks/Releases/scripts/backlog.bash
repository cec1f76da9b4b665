# shellcheck shell=bash
# The functions of backlog.txt and backlog-done.txt. Each booking is for a child, with the address ID@example.com.

send() { "${BASH_SOURCE[0]%/*}/send" "$@"; }
sql() { psql -XAtq -v ON_ERROR_STOP=1 -d "$DATABASE_URL" -c "$1"; }

# request_of ID: prints the body of a booking.request for flight B1.
request_of() {
    jq -nc --arg id "$1" '{request_id: $id, passenger_name: "Luis Gómez", passenger_age: 9, email: "\($id)@example.com",
        destination: "Leticia", flight_id: "B1"}'
}

# promotion_of ID [HOLD]: prints the body of a booking.request for flight C1, with a pet and the promotion.
promotion_of() {
    request_of "$1" | jq -c --arg hold "${2:-}" '. + {destination: "Cartagena", flight_id: "C1", has_pet: true, has_promotion: true}
        + if $hold == "" then {} else {hold_id: $hold} end'
}

# group_of ID: prints the body of a booking.group with the members ID.1 and ID.2.
group_of() {
    { request_of "$1.1" && request_of "$1.2"; } | jq -sc --arg id "$1" '{group_id: $id, requests: .}'
}

# child ID OPTION...
child() { seat "$1" --flight B1 --age 9 --email "$1@example.com" "${@:2}"; }

# children ID...
children() {
    local id
    for id; do child "$id" || return; done
}

# Makes PostgreSQL refuse to write the bookings that meet the condition $1, so that their messages are retried.
fail_writes() {
    sql "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''a passing fault''; END';
        CREATE TRIGGER fail BEFORE INSERT OR UPDATE ON bookings FOR EACH ROW WHEN ($1) EXECUTE FUNCTION fail()"
}

# Prints the number of messages in the queues whose names match $1, with those that are not acknowledged.
messages_in() {
    curl -sSf --noproxy '*' "$(admin_login)/api/queues/${AMQP_URL##*/}" |
        jq --arg name "$1" '[.[] | select(.name | test($name)) | .messages // 1] | add'
}

is_idle() { [[ $(messages_in '^(?!dead-letter.store|booking-intake.database)') == 0 && $(sql 'SELECT count(*) FROM inbox') == 0 ]]; }

# booking ID OPTION...: prints the booking. The command's exit status depends on the booking's status.
booking() { bookings status "$@" --json || true; }

# are STATUS ID...
are() {
    local id
    for id in "${@:2}"; do
        booking "$id" | holds ".[0].status == \"$1\"" || return
    done
}

# costs FARE DISCOUNT TAX PET-TAX ID...: succeeds if each booking is confirmed with these amounts, in the minor unit.
costs() {
    local id
    for id in "${@:5}"; do
        booking "$id" | holds ".[0] | [.status, .base_fare, .discount, .tax, .pet_tax, .total_price]
            == [\"confirmed\", $1, $2, $3, $4, $1 - $2 + $3 + $4]" || return
    done
}

# mailed COUNT KIND ID...: succeeds if each booking's address got so many different mails of that kind.
mailed() {
    local id
    for id in "${@:3}"; do
        holds "map(select(.to == \"$id@example.com\" and .kind == \"$2\") | .id) | unique | length == $1" <mails.jsonl || return
    done
}

# has_steps COUNT STEP ID: succeeds if the booking's history has the step so many times.
has_steps() {
    booking "$3" --story | holds "[.[0].steps[] | select(.step == \"$2\")] | length == $1"
}
