# What the examples do when the connection breaks, the broker refuses them, or its certificate is wrong.

# How many bookings a customer has.
bookings_of() {
    local url=${AMQP_URL%%,*} said answer
    url=${url%/}
    exec {answer}< <(timeout "$HANG" amqp-consume --url="$url" --exclusive --count=1 cat 2>&1)
    read -r said <&"$answer"
    amqp-publish --url="$url" --exchange=bookings --routing-key=query.customer --content-type=application/json \
        --reply-to="${said##* }" --body="{\"email\": \"$1\"}"
    jq -r '.bookings // .code' <&"$answer"
    exec {answer}<&-
}

# expect_one_booking TITLE EMAIL. The program in Swift cancels its booking, so that none is left.
expect_one_booking() {
    local bookings left=1
    if [[ $1 == swift,* ]]; then left=0; fi
    bookings=$(bookings_of "$2")
    if [[ $bookings == "$left" ]]; then pass "$1: one booking"; else fail "$1: bookings: ${bookings:-no answer}"; fi
}

# expect_confirmed_despite FAULT TITLE LANGUAGE PROGRAM. The program sees the proxy; everything else here, the broker.
expect_confirmed_despite() {
    local email="$1.$3.$RANDOM$RANDOM@example.com"
    start_proxy "$1"
    AMQP_URL=$proxy_url expect "confirmed though $2" 0 confirmed "$3" "$4" Cali 30 "$email"
    stop_proxy
    if [[ -e $work/happened ]]; then
        expect_one_booking "$3, $4: $2" "$email"
    else
        fail "$3, $4: $2: it never happened: $(<"$work/proxy.log")"
    fi
}

# check_broken_connections LANGUAGE PROGRAM
check_broken_connections() {
    expect_confirmed_despite closed "the broker closed the connection before it had the request" "$@"
    expect_confirmed_despite unconfirmed "the connection broke before the confirm" "$@"
    expect_confirmed_despite unanswered "the connection broke before the outcome" "$@"
    # The library tells its caller that no queue took it. A publisher may not use the proxy's unroutable key.
    if [[ $1 != swift ]]; then publisher_url='' expect_confirmed_despite returned "no queue took the request at first" "$@"; fi
    expect_confirmed_despite nacked "the broker refused the request at first" "$@"
}

# The program must query the booking with a key that a publisher may use, and not fall back on a new connection.
check_lost_reply() {
    expect_confirmed_despite misdirected "the reply was lost" "$1" robust
    if [[ $printed == *"can't be asked for"* ]]; then fail "$1, robust: its query was refused: $printed"; fi
}

# Each ends without another attempt, with the broker's reason.
check_refusals() {
    local user="check-$RANDOM$RANDOM" refused="refused: access_refused: " permissions
    manage PUT "users/$user" '{"password": "right", "tags": ""}'
    AMQP_URL=amqp://$user:wrong@$broker expect "a wrong password" 1 "$refused" "$1" robust
    AMQP_URL=amqp://$user:right@$broker expect "no permission for the virtual host" 1 "$refused" "$1" robust
    for permissions in '"configure": ".*", "write": "^amq", "read": ".*"' '"configure": "^$", "write": "^$", "read": "^$"'; do
        manage PUT "permissions/$vhost/$user" "{$permissions}"
        AMQP_URL=amqp://$user:right@$broker expect "no permission to publish" 1 "$refused" "$1" robust
    done
    manage DELETE "users/$user" ''
}

# With amqps://, a certificate counts only where its authority is trusted, and for its own host.
check_tls() {
    local program named
    make_certificate
    start_proxy tls
    named=${proxy_url/127.0.0.1/localhost}
    for program in simplest robust; do
        AMQP_URL=$named expect_distrust "a certificate of nobody" "$1" "$program"
        export SSL_CERT_FILE=$work/server.pem
        export JAVA_TOOL_OPTIONS="-Djavax.net.ssl.trustStore=$work/trust.p12 -Djavax.net.ssl.trustStorePassword=trusted"
        AMQP_URL=$proxy_url expect_distrust "a certificate of another host" "$1" "$program"
        AMQP_URL=$named expect "a certificate that is trusted" 0 confirmed "$1" "$program"
        unset SSL_CERT_FILE JAVA_TOOL_OPTIONS
    done
    stop_proxy
}

# expect_distrust TITLE LANGUAGE PROGRAM. A robust program tries until its time is over, so it is ended when it has said why.
expect_distrust() {
    local reason='certificate verify failed'
    case $2 in
        java) reason=SSLHandshakeException ;;
        go) reason=x509: ;;
    esac
    if [[ $3 == simplest ]]; then
        expect "$1" 1 "$reason" "$2" "$3"
        return
    fi
    start_background "$2" "$3"
    expect_lines "$2, $3: $1" 1 "$reason.*again"
    stop_background
}

make_certificate() {
    [[ ! -e $work/server.pem ]] || return 0
    openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=localhost -addext subjectAltName=DNS:localhost \
        -keyout "$work/server.key" -out "$work/server.pem" 2>/dev/null
    if command -v keytool >/dev/null; then
        keytool -importcert -noprompt -file "$work/server.pem" -keystore "$work/trust.p12" -storetype PKCS12 \
            -storepass trusted 2>/dev/null
    fi
}
