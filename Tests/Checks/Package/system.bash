# An empty Debian in which the package's services run, with servers outside of it. The script that sources this file has
# the arguments ROOT and RELEASE-FILES.

root=$(cd "$1" && pwd -P)
work=$(mktemp -d)
readonly root work release_files=$2 servers=$PWD/Shared/Tools/Servers/servers
mapfile -t services < <(.dev/list-services --default)
readonly services
declare -A running=()
trap finish EXIT
trap 'exit 130' INT TERM HUP
# shellcheck source=Tests/Checks/steps.bash
source Tests/Checks/steps.bash
# shellcheck source=Tests/Checks/stranger.bash
source Tests/Checks/stranger.bash

finish() {
    trap '' INT TERM HUP
    ((${#running[@]} == 0)) || kill "${running[@]}" || true
    "$servers" stop "$work/servers" --remove || true
    umount --recursive --lazy "$root/proc" "$root/dev" || true
    rm -rf "$work"
}

inside() {
    chroot "$root" env -i HOME=/root PATH=/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin DEBIAN_FRONTEND=noninteractive "$@"
}

as_stranger() { inside setpriv --reuid nobody --regid nogroup --clear-groups env HOME=/nonexistent "$@"; }

# Sets a variable in a file of settings: set_variable FILE NAME VALUE
set_variable() {
    sed -i "/^#\?$2=/d" "$root/etc/caramelo/$1.env"
    echo "$2=$3" >>"$root/etc/caramelo/$1.env"
}

# Starts a service with its unit's command and settings, as an unprivileged user, but without the sandbox.
start_service() {
    local unit=$root/usr/lib/systemd/system/caramelo@.service settings command files
    command=$(sed -n "s/^ExecStart=//p" "$unit")
    mapfile -t files < <(sed -n "s|^EnvironmentFile=-\?|$root|p" "$unit")
    mapfile -t settings < <(grep -hs '^[A-Z]' "${files[@]//%i/$1}")
    setpriv --no-new-privs chroot --userspec=61234:61234 --groups= "$root" \
        env -i PATH=/usr/bin:/bin "${settings[@]}" "${command//%i/$1}" >>"$work/$1.log" 2>&1 &
    running[$1]=$!
}

is_ready() { # is_ready SERVICE
    local end=$((SECONDS + 300)) port
    port=$(sed -n 's/^HTTP_PORT=//p' "$root/etc/caramelo/$1.env")
    until curl -fsS -m 5 --noproxy '*' "http://127.0.0.1:$port/readyz"; do
        ((SECONDS < end)) || return 1
        sleep 0.2
    done
}

# Prepares the root for apt, and copies the package to its /tmp/caramelo.deb.
prepare_root() {
    mount -t proc proc "$root/proc"
    mount --rbind /dev "$root/dev"
    mount --make-rslave "$root/dev"
    cp "$release_files"/*.deb "$root/tmp/caramelo.deb"
    printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
    chmod +x "$root/usr/sbin/policy-rc.d"
    expect "apt has its lists" inside apt-get update
}

# Starts the servers, and configures the installed package for them and for an airline in euros.
configure() {
    local index port
    expect "servers start" "$servers" start "$work/servers"
    # shellcheck source=/dev/null
    source "$work/servers/env"
    set_variable common AMQP_URL "$AMQP_URL"
    set_variable common CURRENCY EUR
    set_variable common REPORT_TIME_ZONE Europe/Madrid
    set_variable notifier MAIL_WITHOUT_SERVER log
    set_variable booking-intake DATABASE_URL "$DATABASE_URL"
    set_variable stats REDIS_URL "$REDIS_URL"
    # The folder's last ports are for services.
    port=$(($(<"$work/servers/port") + 6))
    for index in "${!services[@]}"; do set_variable "${services[index]}" HTTP_PORT $((port + index)); done
}

page_of() { echo "http://127.0.0.1:$(sed -n 's/^HTTP_PORT=//p' "$root/etc/caramelo/$1.env")"; }

token_of() { sed 's/^HTTP_ADMIN_TOKEN=//' "$root/etc/caramelo/$1.token"; }

# opens_with_generated_token SERVICE PATH
opens_with_generated_token() {
    local page
    page=$(page_of "$1")$2
    [[ $(stat -c %a "$root/etc/caramelo/$1.token") == 600 && $(page_status "$page" "$(token_of "$1")") == 200 ]] &&
        [[ $(curl -s --noproxy '*' -o /dev/null -w '%{http_code}' "$page") == 303 ]]
}

start_services() {
    local name
    for name in "${services[@]}"; do start_service "$name"; done
    for name in "${services[@]}"; do expect "$name is ready" is_ready "$name"; done
}

# Fails unless every service exits with status 0.
stop_services() {
    local name
    for name in "${services[@]}"; do kill "${running[$name]}"; done
    for name in "${services[@]}"; do
        wait "${running[$name]}" || return
        unset "running[$name]"
    done
}

# Runs the installed command `bookings`, with enough time for a slow machine.
bookings() { inside AMQP_URL="$AMQP_URL" bookings "$@" --timeout 300; }
