# The table of all tests. A row is a part, which starts the servers that it needs in an empty folder:
#
#   part TIER GROUP PROGRAMS NEEDS TITLE COMMAND...
#
# TIER is `edit` (plain `./dev test`), `ci`, `release`, or `long` for the long tests. GROUP is a name by which
# `./dev test GROUP` selects parts. PROGRAMS is the build of the services under test. Outside the first tier it is
# `debug` only if the part needs crash points (the fault `gaps`) or runs no service. needs.bash defines the NEEDS, and
# parts.bash most of the commands.
#
# Several parts of `ci` and `release` run at a time (schedule.bash). The longest parts come first, so that no part runs
# on long after the others have ended.
#
# A check runs once for each configuration that can change its result. The three tiers cover the oldest and the newest
# supported servers, and the long tests cover the versions between them.

declare_parts() {
    declare_edit_tier
    declare_ci_tier
    declare_release_tier
    declare_long_tests
}

declare_edit_tier() {
    part edit quick none lint,contract,manual "Format, scripts, types and links" with_all_tests lint
    part edit quick debug modules,contract,manual "Generated files" check_generated
    part edit quick none contract,manual "The published contract" python_tests PublishedContract
    part edit quick debug modules,mail,pooler "The modules, and a pass through all services with a killed consumer" \
        with_servers test_modules
}

# With the first tier and all builds, it must take less than 90 minutes on 2 cores.
declare_ci_tier() {
    part ci faults release tests,integration "Alarms, TLS, failovers and quarantine" \
        with_servers swift_tests "$(tests_in Faults)"
    part ci services release tests,integration "Import, mail, traces, language models and broker users" \
        with_servers swift_tests "$(tests_in Services)"
    part ci examples release examples,contract,manual "The live contract, the examples, SQL plans, priorities and mails" \
        python_tests Live Examples Statements Checkout
    part ci releases release examples,manual "The latest release's commands and library, and all releases' data" \
        python_tests Releases
    part ci chart none chart,manual "The chart, the manifests, the alert rules and the dashboards" python_tests Chart
    part ci services release tests,mail "Bookings, flights, trips, logins and random commands" \
        with_servers swift_tests "$(tests_in Basics)" '^ModelTests\.'
    part ci statistics release tests "Statistics" with_servers swift_tests "$(tests_in Statistics)"
    part ci services debug tests,mail "The expensive tests of the modules" with_servers test_expensive
    part ci tools none contract "./dev and the generators" python_tests Dev
    part ci optimised release - "Killed services and restarted servers" chaos "${SHORT_CHAOS[@]}"
    part ci faults debug - "Services killed at crash points" \
        chaos --seconds 15 --rate 100 --faults kill,kill-several,kill-all,gaps
    part ci faults debug tests,integration "The PostgreSQL and Redis clients" \
        with_servers swift_tests '^(Postgres|Redis)Tests\.'
    part ci demo none mail "The demo" env -u CARAMELO_SMALL_BROKER ./dev demo
    part ci services debug tests,mail "The SMTP client" swift_tests '^SMTPTests\.'
    part ci examples debug modules,manual "The manual's Swift code and the library's DocC catalogues" python_tests Library
    part ci tools debug tests "The modules of the chaos verifier" \
        swift_test --filter '^ChaosTests\.' --skip DiagnosisTests
    part ci examples none shells,manual "The manual's shell commands in Bash and zsh" python_tests Manual
    # Other parts would starve single replicas, which health rightly reports as slow.
    part ci diagnosis release tests,alone "The diagnosis of three faults and two harmless operations" \
        test_diagnosis quick
}

# After its builds, it must take less than 90 minutes on 2 cores. It may need root and any Kubernetes cluster, but
# nothing else that an ordinary machine lacks.
declare_release_tier() {
    part release users release root,tests,integration,power,pika \
        "All integration tests with the oldest servers and the least permissions" \
        with CARAMELO_SERVERS_RELEASE=bookworm with CARAMELO_TEST_BROKER_USERS=1 \
        with_servers swift_tests '^IntegrationTests\.'
    part release kubernetes release kubernetes,artifacts "The chart in a cluster" test_kubernetes
    part release kubernetes release kubernetes,artifacts,previous "An upgrade by Helm, and a rollback" \
        with "CARAMELO_PREVIOUS_FILES=$(previous_files)" test_kubernetes --upgrade
    part release kubernetes-prod release kubernetes,artifacts "The manual's steps to production" \
        test_kubernetes --production
    part release releases release examples "The examples of the latest release" long_python_tests Releases
    part release faults release alerts "The alerts and the dashboards with Prometheus" python_tests Alerts
    part release letters release tests,power "Dead letters" \
        with_servers swift_tests "$(tests_in Letters)" '^DeadLetterTests\.JournalTests'
    part release package release root,artifacts,previous,mail "An upgrade by apt on trixie, and a downgrade" \
        test_package trixie upgrade "$(previous_files)"
    part release package release root,artifacts "The Debian package and the commands in an empty $(this_debian)" \
        test_package "$(this_debian)" check
    part release broker release root,pika "Broker setup with the oldest broker" \
        with CARAMELO_SERVERS_RELEASE=bookworm python_tests Broker
    part release broker release pika "Broker setup, publishers and the doctor" python_tests Broker
    part release pages release browser,pika "The web pages in a browser" python_tests Page
    part release faults release - "Killed services and servers" chaos --seconds 60 --rate 150 --faults \
        kill,kill-all,connections-closed,rabbitmq-killed,postgres-killed,postgres-restarted,redis-killed,redis-wiped
    part release faults release - "Refused events, locked rows, a dump and logical replication" \
        chaos --seconds 50 --rate 50 --faults listener-refuses,postgres-dumped,postgres-published,row-locked
    part release faults release - "Too few database connections" \
        chaos --seconds 50 --rate 50 --replicas 4 --faults postgres-scarce
    # Long enough to cut off booking-intake in both ways, and stats in one.
    part release faults release - "A PostgreSQL failover, and disconnected replicas" \
        chaos --seconds 21 --rate 50 --faults postgres-failover,cut-off
    part release faults release - "Health under load" chaos --seconds 25 --rate 150 --faults none --require-flight
    part release updates release root,previous,pika "Mails beside replicas of the previous release" \
        with "CARAMELO_TEST_PREVIOUS_BINARIES=$(previous_programs)" python_tests Checkout/test_mails.py
    part release package release root,artifacts,chart,registry,manual "The files of the release, and publishing them" \
        python_tests Artifacts
    part release examples none shells "The manual's restores, with good and bad dumps" long_python_tests Manual
    part release updates release root,previous,alone "A rolling upgrade from the previous release, and a rollback" \
        test_upgrade
}

declare_long_tests() {
    part long swift none libraries "Plain swift build and swift test" with_all_tests test_plain_swift
    part long tools release tests,bench "The benchmark" with_servers swift_tests '^BenchTests\.'
    part long tools debug broken,pika "The verifier finds broken services" python_tests Chaos
    part long optimised release tests "10,000 random commands, and three times as many forecasts" \
        with CARAMELO_TEST_ALL=1 with_servers swift_tests WholeSystemTests '^StatsTests\.DemandTests/'
    part long sanitizers none integration "The drivers and the runtime under the thread sanitizer" test_sanitized thread
    part long sanitizers none integration "The drivers and the runtime under the address sanitizer" test_sanitized address
    part long fuzz none libraries "The readers of outside data under a fuzzer" test_fuzzed
    part long chaos debug broken,pika "The verifier finds broken services from outside" long_python_tests Chaos
    part long chaos release chaos "600 s of all faults" long_chaos
    part long chaos debug chaos "600 s of all faults, with crash points" long_chaos
    part long diagnosis release root,tests,chaos "The diagnosis of every fault" test_diagnosis all
    part long chaos release alerts "The alerts in all other outages" long_python_tests Alerts
    part long replicas release tests "Slow and misconfigured replicas" with_servers swift_tests "$(tests_in Replicas)"
    part long mails release examples "Mails despite a wrong clock or a refusing server, and repeated imports" \
        long_python_tests Checkout
    part long relays release root,pika,relays "A cancelled flight through Exim and Postfix" python_tests Relays
    part long cluster release root,tests,chaos "Three broker nodes" with_servers swift_tests '^ClusterTests\.'
    part long cluster release root,chaos "Power cuts of single nodes" chaos --cluster --faults power-cut --rate 50
    part long cluster release root,chaos "Restarts of the nodes" chaos --cluster --faults rabbitmq-stopped --rate 50
    part long updates release chaos "Rollouts by SIGTERM at full load" test_rollout sigterm
    part long updates release chaos "Rollouts by SIGKILL at full load" test_rollout sigkill
    # These tests depend on how the servers fail, store streams, check permissions and treat a message's properties.
    part long servers release root,tests,integration,power,pika "Faults, dead letters and broker users on trixie" \
        with CARAMELO_SERVERS_RELEASE=trixie with_servers swift_tests "$(tests_in Faults)" "$(tests_in Letters)" \
        '^IntegrationTests\.(BookingPath|BadInput|MessageProperty|BrokerUser|Publisher\w*|MissingQueue|RecoveryManual)Tests/'
    part long servers release root,pika "Broker setup with the broker of trixie" \
        with CARAMELO_SERVERS_RELEASE=trixie python_tests Broker
    part long valkey release root,tests "The statistics with Valkey" \
        with CARAMELO_REDIS_SERVER=valkey-server with_servers swift_tests "$(tests_in Statistics)" '^StatsTests\.'
    part long valkey release root "A killed, restarted and emptied Valkey" with CARAMELO_REDIS_SERVER=valkey-server \
        chaos --seconds 40 --rate 100 --faults redis-killed,redis-restarted,redis-wiped
    local debian
    for debian in $(later_debians); do
        part long package release root,artifacts "The Debian package and the commands in an empty $debian" \
            test_package "$debian" check
    done
    part long systemd release root,artifacts,previous,systemd "The Debian package under a running systemd" \
        test_package trixie systemd "$(previous_files)"
    part long workflows none contract "The GitHub workflows" python_tests Workflows
    part long shipped release root,artifacts,tests "The packaged programs with the C libraries of forky" \
        test_shipped forky
    part long kubernetes-long none chart "The chart's security policies" long_python_tests Chart
    part long kubernetes-long release kubernetes,nodes,artifacts "Drains, lost nodes and rollbacks" \
        test_kubernetes --all
    part long kubernetes-ha release kubernetes,nodes,artifacts "A lost broker node in Kubernetes" \
        test_kubernetes --brokers
    part long kubernetes-ipv6 release kubernetes,nodes,artifacts "An IPv6-only cluster" test_kubernetes --ipv6
    part long kubernetes-ipv6 release kubernetes,nodes,artifacts "A dual-stack cluster" test_kubernetes --dual-stack
    part long kubernetes-keda none kubernetes "Scaling by KEDA" test_kubernetes --keda
    part long compose release root,artifacts "The release's image and Compose project" \
        run_check Containers/check "$release_files"
    part long compose release root,artifacts,previous "An upgrade with Compose, and a rollback" \
        run_check Containers/upgrade "$release_files" "$(previous_files)"
    part long containers none - "The image built by Docker, and docker-compose.yml" run_check Containers/check
}
