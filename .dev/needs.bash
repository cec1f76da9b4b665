# What each group of tests installs and builds.

readonly MAIL=(python3-aiosmtpd openssl)
readonly POWER_CUTS=(fuse3 libfuse3-dev)
readonly CHAOS=(faketime iproute2 iptables "${POWER_CUTS[@]}")
readonly CONTRACT=(python3-yaml python3-jsonschema)
readonly INTEGRATION=("${MAIL[@]}" "${POWER_CUTS[@]}" faketime pgbouncer prometheus python3-venv)
readonly EXAMPLES=(
    amqp-tools openssl python3-pika python3-aio-pika python3-psycopg2
    golang-go golang-github-rabbitmq-amqp091-go-dev golang-github-lib-pq-dev
    default-jdk-headless "$JAVA_CLIENT" libslf4j-java libgoogle-gson-java libpostgresql-jdbc-java
)

# Prints the Debian packages that the groups $@ need, besides the libraries and servers.
packages_for() {
    local group
    for group in "$@"; do
        case $group in
            quick) say "${LINTERS[@]}" "${CONTRACT[@]}" "${MAIL[@]}" ;;
            demo) say python3-aiosmtpd ;;
            services) say "${MAIL[@]}" faketime prometheus python3-venv ;;
            letters) say "${POWER_CUTS[@]}" ;;
            statistics | optimised | containers) ;;
            faults) say "${MAIL[@]}" faketime pgbouncer prometheus python3-pika python3-yaml ;;
            examples) say "${EXAMPLES[@]}" "${CONTRACT[@]}" ;;
            releases) say "${EXAMPLES[@]}" ;;
            broker) say python3-pika ;;
            pages) say chromium python3-pika python3-websocket ;;
            chart) say prometheus python3-pika python3-venv python3-yaml ;;
            kubernetes*) say "${MAIL[@]}" iproute2 iptables prometheus python3-venv python3-yaml ;;
            tools) say "${CHAOS[@]}" "${MAIL[@]}" ;;
            cluster | updates) say "${CHAOS[@]}" ;;
            chaos) say "${CHAOS[@]}" prometheus python3-pika python3-yaml ;;
            users | servers | filtered) say "${INTEGRATION[@]}" python3-pika ;;
            package) say debootstrap ;;
            shipped) say patchelf ;;
            *) say "the group $group is missing in .dev/needs.bash" >&2 && return 1 ;;
        esac
    done
    say python3 procps
}

# Compiles what the groups $@ need.
compile_for() {
    local group wanted=' '
    for group in "$@"; do
        case $group in
            chart | package | containers | updates) ;;
            demo | examples | broker | pages | releases) wanted+='programs ' ;;
            kubernetes*) wanted+='programs chaos ' ;;
            quick) wanted+='quick ' ;;
            *) wanted+='tests ' ;;
        esac
    done
    # Once all tests are built, leaving some out would only cause a rebuild.
    if [[ $wanted == *' tests '* || ($wanted == *' quick '* && -d $root/.build/debug/ClusterTests.build) ]]; then
        compile --build-tests
    elif [[ $wanted == *' quick '* ]]; then
        CARAMELO_QUICK_TESTS_ONLY=1 compile --build-tests
    elif [[ $wanted == *' programs '* ]]; then
        CARAMELO_WITHOUT_TESTS=1 compile
        if [[ $wanted == *' chaos '* ]]; then compile --product caramelo-chaos; fi
    fi
}
