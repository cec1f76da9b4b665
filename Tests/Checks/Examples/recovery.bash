# What a checkout does after a lost message or a crash. It runs within `as_shop`, after a first sale has created the tables.

# The events of the first sale were published while no listener was running.
check_checkout_listener() {
    start_background "$1" checkout listen
    expect_lines "$1, checkout: hears of earlier sales" 4 "^confirmed $publisher\\.$order\\.[1-4]"
    check_listener "$1, checkout" "$publisher.$order.1"
    # An event that could not be stored must stay in the queue.
    sql "ALTER TABLE orders ADD CONSTRAINT refuses CHECK (state <> 'cancelled')"
    operator cancel "$publisher.$order.2" --yes &>/dev/null
    expect_lines "$1, checkout: the listener ends if it can't store an event" 1 'violates check constraint'
    stop_background
    sql "ALTER TABLE orders DROP CONSTRAINT refuses"
    start_background "$1" checkout listen
    expect_lines "$1, checkout: the next listener stores that event" 1 "^cancelled $publisher\\.$order\\.2"
    stop_background
}

# Each fault hits booking.group, after the payment. `buy` repeats the group after a lost reply, and `recover` after the others.
check_lost_messages() {
    local fault
    for fault in misdirected unconfirmed unanswered nacked; do
        new_order
        start_proxy "$fault"
        if [[ $fault == misdirected ]]; then
            AMQP_URL=$proxy_url buy "repeats the group after a lost reply" 0 booked "$1"
        else
            AMQP_URL=$proxy_url buy "$fault: is unfinished" 2 unfinished "$1"
            recover "$1" "$fault"
        fi
        expect_fault "$1, checkout: $fault"
        expect_result "$1, checkout: $fault" booked "$TOTAL-0" 2
    done
}

check_crashes() {
    local state
    # A checkout that is about to store the state in the table `pause` waits there, until the test ends its session.
    sql "CREATE TABLE pause (state text);
        CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN PERFORM pg_sleep($HANG) FROM pause WHERE state = new.state; RETURN new; END';
        CREATE TRIGGER pause BEFORE UPDATE ON checkouts FOR EACH ROW EXECUTE FUNCTION pause()"
    for state in held paid booked; do
        new_order
        kill_before "$1" "$state"
        recover "$1" "killed before $state"
        expect_result "$1, checkout: killed before $state" booked "$TOTAL-0" 2
    done
    for state in refunding releasing failed; do
        new_order '.passengers[1].passenger_age = 200'
        kill_before "$1" "$state"
        recover "$1" "killed before $state"
        expect_result "$1, checkout: killed before $state" failed "$TOTAL-$TOTAL" 0
    done
    check_late_recovery "$1"
}

# The shop comes back in the last fifth of the hold. Only a customer who has already paid gets the seats.
check_late_recovery() {
    local late="UPDATE checkouts SET sale = sale || jsonb_build_object('expires_at',
        to_char(now() AT TIME ZONE 'UTC' + '1 minute', 'YYYY-MM-DD\"T\"HH24:MI:SSZ'))"
    new_order
    kill_before "$1" paid
    sql "$late"
    recover "$1" "late and paid"
    expect_result "$1, checkout: late and paid" booked "$TOTAL-0" 2
    new_order
    kill_before "$1" paid
    sql "$late; DELETE FROM payments"
    recover "$1" "late and unpaid"
    expect_result "$1, checkout: late and unpaid" failed '' 0
}

# kill_before LANGUAGE STATE: kills `buy` when a step has had its effect, but the next state is not yet stored.
kill_before() {
    local paused="FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'"
    sql "INSERT INTO pause VALUES ('$2')"
    input=$work/cart start_background "$1" checkout buy "$order"
    until [[ $(sql "SELECT 1 $paused") ]]; do
        kill -0 "$background" 2>/dev/null || { fail "$1, checkout: never reached $2: $(<"$work/heard")" && break; }
        sleep 0.1
    done
    if [[ $2 == held ]]; then expect "leaves a running order alone" 0 "another process" "$1" checkout recover; fi
    signal=KILL stop_background
    sql "DELETE FROM pause; SELECT pg_terminate_backend(pid) $paused" >/dev/null
}

# recover LANGUAGE TITLE: first waits until PostgreSQL has released the lock of the process that has ended.
recover() {
    sql "SELECT pg_advisory_lock(hashtextextended('$publisher.$order', 0)); SELECT pg_advisory_unlock_all()" >/dev/null
    expect "$2: recovers" 0 "$publisher.$order" "$1" checkout recover
}
