# Installs and builds what the columns PROGRAMS and NEEDS of tiers.bash name.

readonly MAIL='python3-aiosmtpd openssl' POWER_CUTS='fuse3 libfuse3-dev' PYTEST='python3-pytest python3-yaml'
# The Debian packages of each need, besides the libraries and servers.
declare -rA PACKAGES_OF=(
    [lint]="shellcheck mypy pyflakes3 $PYTEST"
    [libraries]=${LIBRARIES[*]}
    [mail]=$MAIL
    [pooler]=pgbouncer
    [relays]=mmdebstrap
    [systemd]=systemd-container
    [power]=$POWER_CUTS
    [chaos]="faketime iproute2 iptables $POWER_CUTS"
    [integration]="$MAIL faketime pgbouncer prometheus python3-venv"
    [contract]="$PYTEST python3-jsonschema"
    [shells]="$PYTEST pgbouncer zsh"
    [pika]="$PYTEST python3-pika"
    [alerts]="$PYTEST $MAIL prometheus python3-pika"
    [browser]='chromium python3-websocket'
    [chart]="$PYTEST prometheus python3-pika python3-venv"
    [kubernetes]='iproute2 iptables openssl python3-pika'
    [artifacts]="$PACKAGING $IMAGE_BUILDING"
    [previous]="$PACKAGING $IMAGE_BUILDING"
    [registry]='docker-registry gh openssl skopeo'
    [examples]="$PYTEST amqp-tools faketime openssl python3-pika python3-aio-pika python3-psycopg2 python3-qpid-proton
        golang-go golang-github-rabbitmq-amqp091-go-dev golang-github-lib-pq-dev
        default-jdk-headless $JAVA_CLIENT libslf4j-java libgoogle-gson-java libpostgresql-jdbc-java"
    # These only select Swift targets, require root, or mark a part that reads the manual's sentences or tables.
    # `nodes` marks a part that must configure or stop the nodes of its Kubernetes cluster, and `alone` a part
    # beside which no other part may run.
    [modules]='' [tests]='' [broken]='' [bench]='' [root]='' [manual]='' [nodes]='' [alone]='' [-]=''
)

# Installs the packages of the needs $@.
setup_for() {
    local need packages='python3 procps'
    for need in "$@"; do packages+=" ${PACKAGES_OF[$need]}"; done
    # shellcheck disable=SC2086 # The names are words.
    setup $packages
}

# Installs and builds what the selected parts need.
prepare_parts() {
    local needs builds configuration
    mapfile -t needs < <(for_each_part print_needs | sort -u)
    builds=$(for_each_part print_builds | xargs)
    # Docker builds the image with its own Swift.
    if [[ -z $builds && ${needs[*]} == - ]]; then return; fi
    # Root is asked for no password, so what the compiler doesn't need can be installed while it runs.
    if ((EUID == 0)); then install_missing "${LIBRARIES[@]}"; else setup_for "${needs[@]}"; fi
    run install_and_compile " $builds " "${needs[@]}"
    # The files that ./dev release has built from this commit are tested as they are.
    if [[ $builds =~ artifacts:([a-z]+) ]] && ((EUID == 0)); then
        configuration=${BASH_REMATCH[1]}
        has_current_release "$configuration" || pack_release "$configuration"
    fi
    if [[ $builds == *previous* ]] && ((EUID == 0)); then build_previous_release; fi
}

print_needs() { say "${part_needs//,/$'\n'}"; }

# Prints the builds of a part as CONFIGURATION:TARGETS, where TARGETS is a value of CARAMELO_TARGETS in Package.swift.
# The Swift tests themselves are always a debug build. artifacts:CONFIGURATION stands for the files of a release, and
# `previous` for those of the previous release.
print_builds() {
    if part_has modules; then say debug:edit && return; fi
    # Another cluster runs the image in CARAMELO_IMAGE.
    if [[ -n $kubeconfig ]]; then return; fi
    if part_has artifacts; then say "artifacts:$part_programs"; fi
    if part_has previous; then say previous; fi
    if part_has broken; then say debug:all; fi
    if part_has tests; then say debug:usual; fi
    if part_has bench; then say "$part_programs:bench"; fi
    if [[ $part_programs != none ]]; then say "$part_programs:products"; fi
}

# install_and_compile " BUILDS " NEED...
install_and_compile() {
    local installer debug='' release=''
    setup_for "${@:2}" &
    installer=$!
    case $1 in
        *debug:all*) debug=all ;;
        *debug:usual* | *debug:edit*debug:products*) debug=usual ;;
        *debug:products*) debug=products ;;
        *debug:edit*) debug=edit ;;
    esac
    case $1 in
        *release:bench*) release=bench ;;
        *release:products*) release=products ;;
    esac
    if [[ -n $debug ]]; then
        step "Building (debug)"
        CARAMELO_TARGETS=$debug compile --build-tests
    fi
    if [[ -n $release ]]; then
        step "Building (release)"
        CARAMELO_TARGETS=$release compile -c release
    fi
    wait "$installer"
}
