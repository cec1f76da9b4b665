#!/usr/bin/env bash
# Step 2: a booking from the shell that survives what can go wrong between you and the broker.
#
#     apt-get install jq        # and `bookings`, from this project's package
#     ./robust.sh [DESTINATION [AGE [EMAIL]]]
#
# Environment: AMQP_URL (several, separated by commas, are the nodes of one cluster), TIMEOUT in seconds (60), and
# REQUEST_ID, to ask again for a request whose outcome stayed unknown.
# Exit status: 0 confirmed, 1 rejected or refused, 2 unknown.
#
# amqp-publish supports neither publisher confirms, `mandatory` nor `user_id`, so this script uses `bookings request`.
# That command also reconnects, and repeats a request whose reply is lost. The script retries if the command gives up.
set -euo pipefail

timeout=${TIMEOUT:-60}
id=${REQUEST_ID:-$(</proc/sys/kernel/random/uuid)}

errors=$(mktemp)
trap 'rm -f "$errors"' EXIT

# Ends the program where the broker refuses what no repetition can mend: a wrong password or virtual host, a missing permission.
stop_if_refused() {
    local reason
    # A limit of connections passes.
    reason=$(grep -E 'ACCESS_REFUSED|NOT_ALLOWED' "$errors" | grep -v limit) || return 0
    if ((attempt > 0)); then # An earlier attempt may have booked it.
        echo "unknown: $reason; to ask again: REQUEST_ID=$id"
        exit 2
    fi
    echo "refused: access_refused: $reason"
    exit 1
}

for ((attempt = 0; (remaining = timeout - SECONDS) > 0; attempt++)); do
    # Every attempt has the same id and contents, so the passenger is booked only once.
    answer=$(bookings request --id "$id" --name "Juan Pérez" --age "${2:-9}" --email "${3:-juan@example.com}" \
        --destination "${1:-San Andrés}" --pet --timeout "$remaining" --yes --json 2>"$errors") || stop_if_refused
    cat "$errors" >&2
    case $(jq -r '.status // .code' <<<"$answer") in
        confirmed)
            jq -r '"confirmed: booking \(.booking_number), \(.total_price / 100) \(.currency)"' <<<"$answer"
            exit 0
            ;;
        rejected)
            jq -r '"rejected: \(.reason)" + ([.problems[]? | "\(.field) \(.problem)"] | join("; ") |
                if . == "" then . else ": " + . end)' <<<"$answer"
            exit 1
            ;;
        cancelled)
            jq -r '"cancelled: booking \(.booking_number) was confirmed, and cancelled since"' <<<"$answer"
            exit 1
            ;;
        pending | '') ;;
        *) # such as request_id_reused: another request, with other contents, has this id
            jq -r '"refused: \(.code): \(.detail)"' <<<"$answer"
            exit 1
            ;;
    esac
    echo "no outcome yet: sending the same request again" >&2
    sleep "$((attempt < 3 ? 1 : 3)).$((RANDOM % 10))"
done
echo "unknown: no outcome within $timeout s; to ask again: REQUEST_ID=$id"
exit 2
