# shellcheck shell=bash
# What the lines of the scripts may call. `command bookings` is the program without this file's time limit.

# shellcheck source=Tests/Checks/Releases/scripts/backlog.bash
source "${BASH_SOURCE[0]%/*}/backlog.bash"

# The programs' own limits would fail on a slow machine.
bookings() { command bookings "$@" --timeout "$HANG"; }
dead-letter() { command dead-letter "$@" --timeout "$HANG" --wait "$HANG"; }

# book ID OPTION...: requests a booking for an adult to Cali. Later options win.
book() {
    local options=(--age 34 --email ana@example.com)
    # The command refuses a second name or destination.
    [[ " $* " == *" --name "* ]] || options+=(--name "Ana Gómez")
    [[ " $* " == *" --destination "* ]] || options+=(--destination Cali)
    # The scripts seat the same passenger repeatedly.
    [[ " $* " != *" --flight "* ]] || options+=(--doubles)
    # They also seat children alone.
    [[ " $* " != *" --flight "* || " $* " != *" --age "[0-9]" "* ]] || options+=(--yes)
    bookings request --json --id "$1" "${options[@]}" "${@:2}"
}

# book_flights ID FLIGHT FLIGHT OPTION...: books an adult and a child on both flights, without naming a destination.
book_flights() {
    bookings request --json --id "$1" --name "Ana Gómez" --age 34 --email "$1@example.com" --with "Luis Gómez, 9" \
        --flight "$2" --flight "$3" "${@:4}"
}

# schedule ID SEATS OPTION...: a flight to Cali that does not depart while these recordings are in use.
schedule() {
    bookings flight schedule "$1" --json --destination Cali --departs 2099-01-01T10:00:00Z --seats "$2" "${@:3}"
}

# Like `schedule` and `book`, but to Leticia, so that Cali can be booked without a flight.
flight() { schedule "$1" "$2" --destination Leticia "${@:3}"; }
seat() { if [[ " $* " == *" --destination "* ]]; then book "$@"; else book "$@" --destination Leticia; fi; }

# publish OPTION... < BODY: publishes anything as a booking request.
publish() {
    amqp-publish --url="$AMQP_URL" --exchange=bookings --routing-key=booking.request --persistent \
        --content-type=application/json "$@"
}

# hold ID FLIGHT SEATS: holds seats for the publisher shop-7.
hold() {
    amqp-publish --url="$AMQP_URL" --exchange=bookings --routing-key=seats.hold.shop-7 --persistent \
        --content-type=application/json --body="{\"hold_id\": \"$1\", \"flights\": [{\"flight_id\": \"$2\", \"seats\": $3}]}"
}

# Keeps all holds with seats left in force, whenever the recording is loaded.
extend_holds() {
    sql "UPDATE held_seats SET expires_at = '2098-01-01' WHERE seats > 0;
        UPDATE holds SET expires_at = '2098-01-01' WHERE hold_id IN (SELECT hold_id FROM held_seats WHERE seats > 0);
        UPDATE flights SET held_until = '2098-01-01' WHERE flight_id IN (SELECT flight_id FROM held_seats WHERE seats > 0)"
}

# Prints the URL of the management API with the login of AMQP_URL.
admin_login() {
    local login=${AMQP_URL#*://}
    echo "${ADMIN_URL%%://*}://${login%%@*}@${ADMIN_URL#*://}"
}

# Prints the same sales for each of the last 70 days, so that forecasts and advice are alike on any day.
recent_history() {
    local days
    head -n 1 history.csv
    for days in {1..70}; do echo "past-$days,Teo Gil,8,teo$days@example.com,Cali,$(date -d "-$days days" +%F),200000"; done
}

# Prints the id of the letter that has the text $1.
letter() {
    dead-letter list --status all --contains "$1" --json | jq -r .id
}

# Succeeds if the JSON lines on standard input, as one array, meet the condition $1.
holds() {
    jq -e --slurp "$1" >/dev/null
}

# exported ARGUMENT...: prints the CSV file of a `bookings` command as one JSON object for each row, including the
# headings. The keys are the columns' positions, so only a new last column counts as an addition.
exported() {
    rm -f exported.csv
    bookings "$@" --output exported.csv >&2 || return
    python3 -c '
import csv, json
for row in csv.reader(open("exported.csv", encoding="utf-8-sig", newline="")):
    print(json.dumps(dict(enumerate(row, 1))))'
}

# Books until `bookings watch` has printed something, since it doesn't say when it listens. Then ends it by Ctrl-C.
watch_bookings() {
    local watcher
    env --default-signal=INT bookings watch "$@" >watched &
    watcher=$!
    while [[ ! -s watched ]] && kill -0 "$watcher"; do book "watched-$RANDOM$RANDOM" >/dev/null; done
    kill -INT "$watcher"
    wait "$watcher"
    local status=$?
    cat watched
    return "$status"
}

# chaos OPTION...: a short run, by the program that ./dev chaos would choose. Later options win.
chaos() {
    local program=caramelo-faults
    if [[ $* == *--amqp-url* ]]; then program=caramelo-chaos; fi
    "$program" --seed 1 --seconds 3 --rate 50 --patience $((HANG / 3)) "$@" | tee -a chaos.log
}

# Prints a chaos report on one line, without the keys that depend on the course of the run.
report_fields() {
    jq -c '(.counts.commands, .counts.outcomes, .waitsByFault) |= with_entries(.key = "NAME") | .counts.unanswered |= with_entries(empty)'
}
