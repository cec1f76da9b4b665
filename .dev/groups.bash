# The groups of tests. Each is a function group_NAME that starts what it needs, and runs by itself. Its packages and
# programs are in needs.bash.

# Name, when continuous integration runs it (at each change, or at night), and what it has.
list_groups() {
    cat <<'END'
quick            change  lint, generated files, the parts, every service against real servers, random commands, 15 s of kills
demo             change  ./dev demo
services         change  the other tests of the services: import, mail, traces, language models, users of the broker
letters          change  dead letters: replays, the store, power cuts, moves, the doctor
statistics       change  the statistics in Redis: rebuilds, restores, history
faults           change  database clients, alarms, TLS, failovers, quarantine; 80 s of faults; routine operations; a rollout; alerts
examples         change  the contract against running services, the examples in each language, permissions, indexes
broker           change  the commands that set up and check the broker, and manage publishers
pages            change  both pages in a browser
releases         change  what the releases promise: commands, examples, the library's interface, stored data
chart            change  chart, manifests, alerts and dashboards, also with the values of each release
kubernetes       change  the chart in a real cluster
tools            change  the benchmark; `swift test` without servers; whether the chaos command notices broken consumers
optimised        change  bad input and 20 s of faults for the release build
chaos            night   600 s of all faults; the alerts in all outages
cluster          night   three nodes of RabbitMQ: restarted in turn, killed, cut off and without power
updates          night   rollouts at up to 1,000 commands a second; from the previous release and back
users            night   all tests of the services with the least permissions at the broker
servers          night   all tests of the services with the oldest and the newest supported servers; `broker` with three versions
kubernetes-long  night   the chart's policies; drains, lost nodes and rollbacks in a real cluster
kubernetes-ha    night   the chart with three nodes of RabbitMQ, one of them lost under load
kubernetes-ipv6  night   the chart in clusters with IPv6 only, and with IPv4 and IPv6
kubernetes-prod  night   the manual's steps to production, in a real cluster with servers outside the chart
package          night   the Debian package, installed in an empty Debian
shipped          night   bad input and faults for the release build and the package, with the oldest and newest C libraries
containers       night   the image, and docker-compose.yml
END
}

group_names() { list_groups | cut -d ' ' -f 1; }

# `./dev test --filter`
group_filtered() { with_shared_servers part "Testing" swift_test "$@"; }

# --- At each change --------------------------------------------------------------------------------------------------

group_quick() {
    part "Checking format, shell scripts, Python and links" lint
    part "Checking that the generated files are up to date" check_generated
    part "Checking ./dev, the list of services, and the published contract" at_once \
        Tests/Checks/Dev/{check,groups,services,generators} Tests/Checks/PublishedContract/check
    with_shared_servers test_parts_and_services || return
    part "Killing the services for 15 s" break_everything "$CARAMELO_TEST_FOLDER/chaos" --seconds 15 --rate 100 \
        --faults kill,kill-several,kill-all,gaps
}

test_parts_and_services() {
    part "Testing the parts" swift_test --quiet \
        --skip '^(Integration|Cluster|SMTP|Postgres|Redis|Bench)Tests\.|WholeSystemTests|^DeadLetterTests\.JournalTests'
    part "Testing the services, and sending random commands" swift_test --filter "$(tests_in Quick)" --filter WholeSystemTests
}

group_demo() { part "Running the demo" env -u CARAMELO_SMALL_BROKER "$root/dev" demo; }

group_services() { with_shared_servers test_mail_and_services; }

test_mail_and_services() {
    # These tests count connections. Beside tests that occupy all threads, libcurl could close a connection as idle.
    part "Testing the SMTP client" swift_test --quiet --filter '^SMTPTests\.'
    part "Testing the services" swift_test --filter "$(tests_in Services)"
}

group_letters() {
    with_shared_servers part "Testing dead letters" swift_test --filter "$(tests_in Letters)" \
        --filter '^DeadLetterTests\.JournalTests'
}

group_statistics() { with_shared_servers part "Testing the statistics" swift_test --filter "$(tests_in Statistics)"; }

group_faults() {
    local folder=$CARAMELO_TEST_FOLDER/chaos
    with_shared_servers test_drivers_and_faults || return
    # Each kind of server and all replicas of a service are killed within a minute; the other faults need a longer run.
    part "Breaking everything for 60 s" break_everything "$folder" --seconds 60 --rate 150 --faults \
        kill,kill-all,gaps,connections-closed,rabbitmq-killed,postgres-killed,postgres-restarted,redis-killed,redis-wiped
    # Long enough to cut off booking-intake in both ways, and stats in one.
    part "Failing over to PostgreSQL's standby, and cutting replicas off" break_everything "$folder" --seconds 21 --rate 50 \
        --faults postgres-failover,cut-off
    part "Refusing events, locking rows, dumping the database, and publishing it for logical replication" break_everything \
        "$folder" --seconds 50 --rate 50 --faults listener-refuses,postgres-dumped,postgres-published,row-locked
    part "Asking for health under load, without faults" break_everything "$folder" --seconds 25 --rate 150 --faults none \
        --require-flight
    part "Checking the alerts with Prometheus" Tests/Checks/Alerts/check
    part "Replacing every replica under load" break_everything "$folder" --rollout sigterm --rounds 1 --rate 100 --seconds 240
}

test_drivers_and_faults() {
    part "Testing the PostgreSQL and Redis clients" swift_test --quiet --filter '^(Postgres|Redis)Tests\.'
    part "Testing the services under faults" swift_test --filter "$(tests_in Faults)"
}

group_examples() {
    start_running_services || return
    part "Checking the published contract against the services" Tests/Checks/PublishedContract/check --live
    part "Running the examples and the shops in each language, and checking permissions" at_once \
        Tests/Checks/Examples/{check\ {swift,python,java,go,shell},shops\ {python,async,checkout,java,go,shell}} \
        Tests/Checks/Chart/{permissions,publisher}
    part "Looking for statements without an index" Tests/Checks/Statements/check "$CARAMELO_TEST_FOLDER/running/run/postgres.log"
}

group_broker() {
    local folder=$CARAMELO_TEST_FOLDER/${CARAMELO_SERVERS_RELEASE:-local}-broker
    step "Starting RabbitMQ"
    "$servers" start "$folder" rabbitmq || return
    export_servers "$folder"
    part "Setting up the broker, managing publishers, and finding faults" Tests/Checks/Broker/check
    "$servers" stop "$folder"
}

group_pages() {
    start_running_services || return
    part "Working on dead letters in a browser" Tests/Checks/Page/check "$CARAMELO_TEST_BINARIES/dead-letter"
    part "Reading the statistics in a browser" Tests/Checks/Page/statistics "$CARAMELO_TEST_BINARIES/stats"
}

group_releases() {
    part "Comparing the library's interface with the releases" Tests/Checks/Releases/interface
    start_running_services || return
    part "Giving the recorded commands" Tests/Checks/Releases/commands
    part "Running the examples of each release" Tests/Checks/Releases/examples
    part "Opening what each release has stored" Tests/Checks/Releases/data
}

group_chart() { part "Checking the chart with its manifests, alerts and dashboards" Tests/Checks/Chart/check; }

# Never in a cluster that somebody's shell happens to name.
group_kubernetes() { KUBECONFIG='' part "Installing the chart in Kubernetes" Tests/Checks/Kubernetes/check "$@"; }

group_tools() {
    part "Running the tests as \`swift test\` does without servers" test_without_servers
    with_shared_servers part "Testing the benchmark" swift_test --filter '^BenchTests\.' || return
    part "Checking that the chaos command finds the faults of broken consumers" Tests/Fakes/Broken/check "$CARAMELO_TEST_FOLDER"
}

test_without_servers() {
    env -i PATH="$PATH" "$CARAMELO_TEST_BINARIES/carameloPackageTests.xctest" --testing-library swift-testing --quiet
}

group_optimised() {
    part "Building the release programs" build_release_programs "$local/optimised"
    test_programs "$local/optimised" "the release build"
    rm -rf "$local/optimised"
}

# --- At night --------------------------------------------------------------------------------------------------------

group_chaos() {
    local folder=$CARAMELO_TEST_FOLDER/chaos rate
    rate=$(sustainable_rate "$folder" 400) || return
    # The faults keep the services from working for most of the time. At the full rate the backlog would only grow.
    rate=$(((rate + 3) / 4))
    part "Breaking everything for 600 s at $rate commands a second" break_everything "$folder" --seconds 600 --rate "$rate"
    part "Checking the alerts in all outages" Tests/Checks/Alerts/check --all
    part "Finding the faults of broken consumers from outside" Tests/Fakes/Broken/check "$CARAMELO_TEST_FOLDER" --from-outside
}

group_cluster() {
    has_root "a cluster in network namespaces" || return 0
    with_shared_servers part "Testing a cluster" swift_test --filter '^ClusterTests\.' || return
    part "Cutting the power of single nodes" break_everything "$CARAMELO_TEST_FOLDER" --cluster --faults power-cut --rate 50
    part "Restarting the nodes in turn" break_everything "$CARAMELO_TEST_FOLDER" --cluster --faults rabbitmq-stopped --rate 50
}

group_updates() { test_updates "$CARAMELO_TEST_FOLDER/chaos"; }

group_users() {
    CARAMELO_TEST_BROKER_USERS=1 with_shared_servers \
        part "Testing with broker users that have only the permissions they need" swift_test --filter '^IntegrationTests\.'
}

group_servers() {
    local release
    has_root "the servers of other Debian releases" || return 0
    for release in bookworm forky; do
        CARAMELO_SERVERS_RELEASE=$release CARAMELO_TEST_FOLDER=$CARAMELO_TEST_FOLDER/$release with_shared_servers \
            part "Testing the services with the servers of Debian $release" swift_test --filter '^IntegrationTests\.' || return
    done
    for release in bookworm trixie forky; do CARAMELO_SERVERS_RELEASE=$release group_broker || return; done
}

group_kubernetes_long() {
    part "Checking the chart's policies" Tests/Checks/Chart/check --all
    group_kubernetes --all
}

group_kubernetes_ha() { group_kubernetes --brokers; }

group_kubernetes_ipv6() {
    group_kubernetes --ipv6
    group_kubernetes --dual-stack
}

group_kubernetes_prod() { group_kubernetes --production; }

group_package() {
    # Not in memory: a root folder needs devices and programs.
    local debian=$local/debian mirror
    has_root "the Debian package" || return 0
    rm -rf --one-file-system "$debian"
    part "Building the package" build_package
    # shellcheck disable=SC2016 # apt reads it.
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' | grep -m1 '/debian/*$')
    part "Making an empty Debian" debootstrap --variant=minbase "$(. /etc/os-release && echo "$VERSION_CODENAME")" "$debian" "$mirror"
    part "Installing, using and removing the package" Tests/Checks/Package/check "$debian" "$local"/package/*.deb
    rm -rf --one-file-system "$debian"
}

group_shipped() {
    # Not in memory, where programs may not be executable.
    local folder=$local/shipped releases=(bookworm forky) build release
    has_root "the C libraries of other Debian releases" || return 0
    if [[ $(. /etc/os-release && echo "$VERSION_CODENAME") != bookworm ]]; then
        say "unsupported: the C libraries of bookworm: programs must be built on bookworm" | tee -a "$skips"
        releases=(forky)
    fi
    rm -rf "$folder"
    for build in release packaged; do
        part "Building the $build programs" "build_${build}_programs" "$folder/$build"
        for release in "${releases[@]}"; do test_shipped "$folder/$build" "$release" || return; done
    done
    rm -rf "$folder"
}

group_containers() { part "Building the image, and running docker-compose.yml" Tests/Checks/Containers/check; }
