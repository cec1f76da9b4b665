# ./dev demo: sells the flights of a small airline, and checks the result.

demo_command() {
    local keep='' open='' folder=$local/demo status=0
    read_flags demo "keep open" "$@"
    CARAMELO_TARGETS=demo setup_and_fetch python3-aiosmtpd
    take_folder "$folder"
    # Not optimised: that would take twice as long to build, and a demonstration is quick enough without.
    step "Building (some minutes the first time), and starting RabbitMQ, PostgreSQL and Redis meanwhile"
    CARAMELO_TARGETS=demo run compile_and_start_servers "$folder"
    step "Starting the services and a local mail server"
    export_servers "$folder"
    start_mailbox "$folder"
    export FAST_RETRY=1
    start_services "$folder" debug
    run sell_flights "$folder" "$keep$open" || status=$?
    if ((status == 0)); then
        step "${green}The demo is over; everything it checked was right$plain"
    else
        step "${red}The demo failed (exit status $status)$plain"
        keep_logs "$folder"
    fi
    if [[ -n $keep$open ]]; then
        temporary=''
        print_addresses "$folder"
        say "" "The timetable, the tariff and the received mails are in ${folder#"$root/"}." \
            "The demo is left running; ./dev down ends it and deletes its data." \
            "Watch its services on the health page: $(page_of "$folder" stats)health"
    else
        say "" "To look around in it next time: ./dev demo --keep. To book yourself: ./dev up" \
            "To watch a takeover on the health page: ./dev up --replicas 2, then ./dev kill pricing"
        step "Stopping everything and removing ${folder#"$root/"}"
    fi
    if [[ -n $open ]]; then
        open_login_link "$folder" || say "No browser could be opened here; log in at $(login_link "$folder")"
    fi
    return "$status"
}

# Starts the mail server in folder $1, and exports the settings for notifier.
start_mailbox() {
    mkdir -p "$1/services" "$1/logs"
    launch "$1/services/mailbox" "$1/logs/mailbox.log" "$root/.dev/mailbox" "$1/mails"
    until [[ -s $1/mails/port.txt ]]; do
        alive "$1/services/mailbox" >/dev/null || fail_with_output "$1/logs/mailbox.log" "the mail server did not start"
        sleep 0.1
    done
    SMTP_URL="smtp://127.0.0.1:$(<"$1/mails/port.txt")?starttls=never"
    unset SMTP_TOKEN_FILE
    export SMTP_URL MAIL_FROM='Caramelo Air <bookings@example.com>'
}

# Runs the steps of the demo: sell_flights FOLDER IS_KEPT
# The caller tests the status, so `set -e` has no effect here.
sell_flights() {
    local folder=$1 is_kept=$2 day PATH=$root/.build/debug:$PATH
    day=$(date -d '30 days' +%F)
    local sale=(caramelo-demo sale --day "$day" --folder "$folder")
    cd "$folder" || return

    demo_heading "1. The airline loads its timetable and its tariff"
    "${sale[@]}" timetable >timetable.csv || return
    show_bookings flight schedule --file timetable.csv --yes || return
    "${sale[@]}" tariff >tariff.csv || return
    show_bookings tariff set tariff.csv --yes || return

    demo_heading "2. A family of three searches for a flight"
    show_bookings flight list --origin Bogotá --destination Cartagena --from "$day" --to "$day" --seats 3 || return

    demo_heading "3. The family books a return trip"
    "${sale[@]}" trip || return

    demo_heading "4. The family changes the date of its return"
    "${sale[@]}" change || return

    demo_heading "5. A service crashes during a rush on the last seats"
    survive_crash "$folder" "${sale[@]}" rush || return

    demo_heading "6. The airline cancels the flight"
    show_bookings flight cancel CM101 --move-to CM103 --yes || return

    demo_heading "7. The verdict"
    "${sale[@]}" verdict || return

    say ""
    [[ -n $is_kept ]] || return 0
    step "Adding a year of earlier bookings and some dead letters for the pages"
    add_samples &>logs/samples.log || fail_with_output logs/samples.log "the sample data could not be added"
}

demo_heading() { say "" "$bold$1$plain"; }

# Prints a `bookings` command, and runs it with a timeout that suits a slow machine.
show_bookings() {
    say "\$ bookings $*"
    bookings "$@" --timeout 300
}

# Runs a command that kills booking-intake, and restarts the service as a supervisor would: survive_crash FOLDER COMMAND...
survive_crash() {
    local victim buyers
    victim=$(alive "$1/services/booking-intake") || die "booking-intake is not running"
    "${@:2}" --kill "$victim" &
    buyers=$!
    while started_at "$victim" >/dev/null && started_at "$buyers" >/dev/null; do sleep 0.1; done
    (start_services "$1" debug) || signal TERM "$buyers"
    wait "$buyers"
}

add_samples() {
    caramelo-demo samples >history.csv && bookings import --history history.csv
}
