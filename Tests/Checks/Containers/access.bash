# What another user of the host can reach in a Compose project. The script that sources this file defines `compose`.

# shellcheck source=Tests/Checks/stranger.bash
source Tests/Checks/stranger.bash

as_stranger() { setpriv --reuid nobody --regid nogroup --clear-groups env -i -C / PATH=/usr/bin:/bin "$@"; }

address_of() { docker inspect --format '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$(compose ps --quiet "$1")"; }

# Tries the containers' own addresses, which need no published port: leaves_open NAMES
leaves_open() {
    if ! as_stranger sh -c 'command -v psql && command -v redis-cli' >/dev/null 2>&1; then
        echo "skipped: the access of another user: it needs root, psql and redis-cli"
        return
    fi
    has_open_servers "$1" "$(address_of rabbitmq)" "$(address_of postgres)" "$(address_of redis)"
}

# pages_have_own_tokens STATISTICS-TOKEN DEAD-LETTERS-TOKEN
pages_have_own_tokens() {
    has_own_tokens "http://$(compose port stats 8080)/find" "$1" "http://$(compose port dead-letter 8080)/letters" "$2"
}
