#!/usr/bin/env bash
# Step 1: the simplest booking that works. Publishes one request, waits for its outcome and prints it.
#
#     apt-get install amqp-tools jq        # with a publisher's login, also `bookings` from this project's package
#     ./simplest.sh [DESTINATION [AGE]]
#
# AMQP_URL names the broker. The exit status is 0 when the booking is confirmed, else 1.
# amqp-publish has neither `mandatory` nor confirms: if no service has run on this broker yet, the request is lost.
set -euo pipefail

url=${AMQP_URL:-amqp://guest:guest@127.0.0.1:5672/}
url=${url%/} # amqp-tools would take a URL that ends in "/" for the virtual host ""

id=$(</proc/sys/kernel/random/uuid) destination=${1:-San Andrés} age=${2:-9}

if [[ $url == *@* && ! $url =~ ://(guest|upstream|operator): ]]; then
    # A publisher owns a booking only if the request has its login as `user_id`. amqp-publish cannot set that property.
    outcome=$(bookings request --id "$id" --name "Juan Pérez" --age "$age" --email juan@example.com \
        --destination "$destination" --pet --timeout 30 --yes --json) || [[ -n $outcome ]]
else
    request=$(jq -cn --arg id "$id" --arg destination "$destination" --argjson age "$age" '
        {request_id: $id, passenger_name: "Juan Pérez", passenger_age: $age, email: "juan@example.com",
         destination: $destination, has_pet: true}')
    # The reply queue is deleted when amqp-consume exits. amqp-consume prints the queue's name, then the outcome.
    exec {answer}< <(timeout 30 amqp-consume --url="$url" --exclusive --count=1 cat 2>&1)
    read -r said <&"$answer" || true
    [[ $said == "Server provided queue name: "* ]] || {
        echo "no queue for the outcome: $said" >&2
        exit 1
    }
    amqp-publish --url="$url" --exchange=bookings --routing-key=booking.request --persistent \
        --content-type=application/json --reply-to="${said##* }" --body="$request"
    outcome=$(cat <&"$answer")
fi
[[ -n $outcome ]] || {
    echo "no outcome within 30 s" >&2
    exit 1
}

jq -r 'if .status == "confirmed"
       then "confirmed: booking \(.booking_number), \(.total_price / 100) \(.currency)"
       else "\(.status // "refused"): \(.reason // .code) " +
            ([.problems[]? | "\(.field) \(.problem)"] | join("; ")) end' <<<"$outcome"
[[ $(jq -r .status <<<"$outcome") == confirmed ]]
