# What the examples do when the connection breaks, or the broker's certificate is wrong.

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

# expect_confirmed_despite FAULT TITLE: only the program sees the proxy. It cancels its booking, so that none is left.
expect_confirmed_despite() {
    local email="$1.swift.$RANDOM$RANDOM@example.com"
    start_proxy "$1"
    AMQP_URL=$proxy_url expect "confirmed though $2" 0 confirmed swift booking "Santa Marta" 30 "$email"
    expect_fault "swift, booking: $2"
    expect_equal "swift, booking: $2: no second booking" "$(bookings_of "$email")" 0
}

# expect_fault TITLE: stops the proxy, which must have caused its fault.
expect_fault() {
    stop_proxy
    [[ -e $work/happened ]] || fail "$1: it never happened: $(<"$work/proxy.log")"
}

check_swift_connections() {
    expect_confirmed_despite closed "the broker closed the connection before it had the request"
    expect_confirmed_despite unconfirmed "the connection broke before the confirm"
    expect_confirmed_despite unanswered "the connection broke before the outcome"
    expect_confirmed_despite nacked "the broker refused the request at first"
}

# check_tls LANGUAGE PROGRAM ARGUMENT...: a certificate counts only where its authority is trusted, and for its own host.
check_tls() {
    local named reason='certificate verify failed' status=2
    case $1 in
        java) reason=SSLHandshakeException ;;
        go) reason=x509: ;;
    esac
    if [[ $2 == first_booking ]]; then status=1; fi
    make_certificate "$1"
    start_proxy tls
    named=${proxy_url/127.0.0.1/localhost}
    AMQP_URL=$named expect "a certificate of nobody" "$status" "$reason" "$@"
    export SSL_CERT_FILE=$work/server.pem
    export JAVA_TOOL_OPTIONS="-Djavax.net.ssl.trustStore=$work/trust.p12 -Djavax.net.ssl.trustStorePassword=trusted"
    AMQP_URL=$proxy_url expect "a certificate of another host" "$status" "$reason" "$@"
    AMQP_URL=$named expect "a certificate that is trusted" 0 "" "$@"
    unset SSL_CERT_FILE JAVA_TOOL_OPTIONS
    stop_proxy
}

# make_certificate LANGUAGE: Java also needs a trust store.
make_certificate() {
    [[ -e $work/server.pem ]] ||
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=localhost \
            -addext subjectAltName=DNS:localhost -keyout "$work/server.key" -out "$work/server.pem" 2>/dev/null
    [[ $1 != java || -e $work/trust.p12 ]] ||
        keytool -importcert -noprompt -file "$work/server.pem" -keystore "$work/trust.p12" -storetype PKCS12 \
            -storepass trusted 2>/dev/null
}
