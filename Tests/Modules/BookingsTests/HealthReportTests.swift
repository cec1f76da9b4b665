import CarameloHealth
import CarameloClient
import CarameloContract
import CarameloLanguages
import Testing

private struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let status: HealthReport.Status
    /// Each finding's code and service.
    let findings: [String]
    /// A part of the findings in English.
    let words: String
    let applyFault: @Sendable (inout Situation) -> Void

    init(
        _ name: String, _ status: HealthReport.Status, _ findings: [String], _ words: String = "",
        _ applyFault: @escaping @Sendable (inout Situation) -> Void
    ) {
        testDescription = name
        self.status = status
        self.findings = findings
        self.words = words
        self.applyFault = applyFault
    }
}

private let cases: [Case] = [
    Case("all is well, without the assistant", .ok, []) { _ in },
    Case("a short backlog", .ok, []) { $0.set(QueueName.statsSettled, messages: 30, consumers: 1) },
    Case("a long backlog", .ok, ["backlog pricing"], "25,000") {
        $0.set(QueueName.pricingAccepted, messages: 25_000, consumers: 2)
    },
    Case("pricing is stopped", .problem, ["stopped pricing", "booking_waits"], "4 messages wait") {
        $0.silence(.pricing)
        $0.set("pricing.", consumers: 0)
        $0.set(QueueName.pricingAccepted, messages: 4, consumers: 0)
        $0.pend("night1", seconds: 200)
    },
    Case("booking-intake consumes nothing", .problem, ["stopped booking-intake"], "stopped, or cannot use RabbitMQ") {
        $0.silence(.bookingIntake)
        $0.set("booking-intake.", consumers: 0)
    },
    Case("stats is frozen", .problem, ["no_reply stats"], "although its queues have consumers") { $0.silence(.stats) },
    Case("a queue of queries has no consumer", .problem, ["no_consumer booking-intake"], QueueName.intakeSearches) {
        $0.set(QueueName.intakeSearches, consumers: 0)
    },
    Case("a slow replica hands over an ordered queue", .ok, ["replica_slow booking-intake"], "900 ms") {
        $0.addReplica(of: .bookingIntake) { $0.replica?.delay = 900 }
        $0.set(QueueName.intakeChanges, consumers: 0)
    },
    Case(
        "no slow replica takes over an ordered queue", .problem,
        ["no_consumer booking-intake", "replica_slow booking-intake"], QueueName.intakeChanges
    ) {
        $0.addReplica(of: .bookingIntake) {
            $0.replica?.delay = 900
            $0.stalls = [ServiceHealth.Stall(QueueName.intakeChanges, seconds: 20)]
        }
        $0.set(QueueName.intakeChanges, consumers: 0)
    },
    Case("Redis fails", .problem, ["server_fails stats"], "Redis: it does not answer") { $0.failServer(of: .stats) },
    Case("PostgreSQL fails, and queues lose their consumers", .problem, ["server_fails booking-intake"], "DATABASE_URL")
    {
        $0.failServer(of: .bookingIntake)
        $0.set(QueueName.intakeAftersales, consumers: 0)
    },
    Case("one service does not see a queue", .ok, []) {
        $0.set(QueueName.pricingAccepted, messages: nil, consumers: nil, by: [.bookingIntake])
    },
    Case("nobody sees a queue", .problem, ["queue_unknown pricing"]) {
        $0.set("pricing.", messages: nil, consumers: nil)
    },
    Case("a new pending booking", .ok, []) { $0.pend("b1", seconds: 19) },
    Case("a booking's message is lost", .problem, ["booking_waits"], "`bookings status b1`") {
        $0.pend("b1", seconds: 20)
        $0.pend("b1", seconds: 20)
    },
    Case("old pending bookings are being processed", .ok, ["booking_waits"], "being processed") {
        $0.pend("b1", seconds: 300)
        $0.pend("b2", seconds: 299)
    },
    Case("a new tariff is being applied", .ok, []) {
        $0.replies.byService[.bookingIntake]?[0].offers = Situation.waiting(nil, seconds: 19, count: 90_000)
    },
    Case("a large repricing makes progress", .ok, ["offers_outdated"], "being processed") {
        $0.replies.byService[.bookingIntake]?[0].offers = Situation.waiting(nil, seconds: 90, count: 20_000)
        $0.replies.earlier = $0.replies.byService[.bookingIntake]?[0]
        $0.replies.earlier?.offers = Situation.waiting(nil, seconds: 90, count: 20_500)
    },
    Case("offers stay outdated", .problem, ["offers_outdated"], "(20,000) have waited up to 20 s for pricing") {
        $0.replies.byService[.bookingIntake]?[0].offers = Situation.waiting(nil, seconds: 20, count: 20_000)
        $0.replies.earlier = $0.replies.byService[.bookingIntake]?[0]
    },
    Case("a command waits", .problem, ["command_waits"], "10 min") {
        $0.replies.byService[.bookingIntake]?[0].commands = Situation.waiting(nil, seconds: 600)
    },
    Case("a command waits, and its age is rounded", .problem, ["command_waits"]) {
        $0.replies.byService[.bookingIntake]?[0].commands = Situation.waiting(nil, seconds: 600)
        $0.replies.earlier = $0.replies.byService[.bookingIntake]?[0]
        $0.replies.earlier?.commands = Situation.waiting(nil, seconds: 601, count: 9)
    },
    Case("a burst of commands is being processed", .ok, ["command_waits"], "being processed") {
        $0.replies.byService[.bookingIntake]?[0].commands = Situation.waiting(nil, seconds: 90, count: 80_000)
        $0.replies.earlier = $0.replies.byService[.bookingIntake]?[0]
        $0.replies.earlier?.commands = Situation.waiting(nil, seconds: 90, count: 81_000)
    },
    Case("a cancellation waits for an unknown booking", .ok, []) {
        $0.replies.byService[.bookingIntake]?[0].commands = Situation.waiting(nil, seconds: 40)
    },
    Case("a cancellation waits behind a backlog of requests", .ok, ["command_waits"]) {
        $0.replies.byService[.bookingIntake]?[0].commands = Situation.waiting(nil, seconds: 100)
        $0.set(QueueName.intakeRequests, messages: 500, consumers: 2)
    },
    Case("a due command is not executed", .problem, ["command_waits"]) {
        $0.replies.byService[.bookingIntake]?[0].commands = Situation.waiting(nil, seconds: 20)
        $0.replies.byService[.bookingIntake]?[0].due = Situation.waiting("7", seconds: 20)
        $0.replies.earlier = $0.replies.byService[.bookingIntake]?[0]
    },
    Case("two replicas are stuck", .problem, ["no_progress booking-intake"], "no progress for 25 s") {
        $0.replies.byService[.bookingIntake]?[0].stalls = [25, 22].map { .init(QueueName.intakeRequests, seconds: $0) }
    },
    Case("requests fail", .problem, ["messages_fail booking-intake"], "no such column") {
        $0.replies.byService[.bookingIntake]?[0].stalls = [.init(QueueName.intakeRequests, error: "no such column")]
    },
    Case(
        "a flight is locked", .problem, ["no_progress booking-intake", "command_waits"],
        "20 s; a lock in PostgreSQL holds up flight CM201, booking b1 find the oldest transaction"
    ) {
        $0.replies.byService[.bookingIntake]?[0].stalls = [.init(QueueName.intakeRequests, seconds: 25)]
        $0.replies.byService[.bookingIntake]?[0].commands = Situation.waiting(nil, seconds: 20)
        $0.replies.byService[.bookingIntake]?[0].due = Situation.waiting("7", seconds: 20)
        $0.addReplica(of: .bookingIntake) { $0.locked = ["flight CM201", "booking b1"] }
    },
    Case("another replica has newer counts", .ok, []) {
        $0.replies.byService[.bookingIntake]?[0].pending = Situation.waiting("b1", seconds: 30)
        var newer = ServiceHealth(of: .bookingIntake, at: Situation.now.advanced(bySeconds: 1))
        newer.pending = .init(count: 0, since: nil)
        $0.replies.byService[.bookingIntake]?.append(newer)
    },
    Case("Redis is full", .problem, ["server_fails stats"], "can't use Redis: OOM") {
        $0.replies.byService[.stats]?[0].dependencies = [.init("Redis", problem: "Redis: OOM command not allowed")]
    },
    Case("PostgreSQL has no connection left", .problem, ["server_fails booking-intake"], "raise the limit") {
        $0.replies.byService[.bookingIntake]?[0].dependencies = [
            .init("PostgreSQL", problem: "demasiados clientes (SQLSTATE 53300)")
        ]
    },
    Case("PostgreSQL has too few connections", .ok, ["restricted booking-intake"], "raise the limit") {
        $0.replies.byService[.bookingIntake]?[0].warnings = [
            .init("database connections", error: "PostgreSQL has reached a connection limit: too many clients")
        ]
    },
    Case("Redis has no connection left", .problem, ["server_fails stats"], "raise the limit") {
        $0.replies.byService[.stats]?[0].dependencies = [.init("Redis", problem: "ERR max number of clients reached")]
    },
    Case("the user has no connection left", .unreachable, ["refused"], "raise the limit") {
        $0.silence(by: .refused("NOT_ALLOWED - connection refused for user 'a': user connection limit (1) is reached"))
    },
    Case("the password is wrong", .unreachable, ["refused"], "the password") {
        $0.silence(by: .refused("ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN"))
    },
    Case("the vhost is missing", .unreachable, ["refused"], "check that the vhost") {
        $0.silence(by: .refused("logging in to broker:5672, vhost 'b', as 'a': NOT_ALLOWED - vhost b not found"))
    },
    Case("a listener refuses", .ok, ["listener_refuses"], "booking_outcomes with the key shop-7.confirmed") {
        $0.replies.byService[.bookingIntake]?[0].refusals = [
            .init(exchange: "booking_outcomes", routingKey: "shop-7.confirmed", since: Situation.now)
        ]
    },
    Case("a publisher's queue is missing", .problem, ["outcome_queue_missing"], "shop-7.outcomes does not exist") {
        $0.replies.byService[.bookingIntake]?[0].refusals = ["shop-7.confirmed", "shop-7.cancelled"].map {
            .init(exchange: "booking_outcomes", routingKey: $0, since: Situation.now, publisherQueue: .missing)
        }
    },
    Case("a publisher's queue is full", .ok, ["listener_refuses"], "shop-7.outcomes is full") {
        $0.replies.byService[.bookingIntake]?[0].refusals = [
            .init(
                exchange: "booking_outcomes", routingKey: "shop-7.changed", since: Situation.now,
                publisherQueue: .refusing)
        ]
    },
    Case("refused events have expired", .ok, ["events_expired"], "shop-7.cancelled were refused for a week") {
        $0.replies.byService[.bookingIntake]?[0].expired = [
            .init(exchange: "booking_outcomes", routingKey: "shop-7.cancelled", since: Situation.now)
        ]
    },
    Case("dead letters, quarantines and retries", .ok, ["open_letters", "quarantine", "retries"], "3 in retry.30s") {
        $0.replies.byService[.deadLetter]?[0].letters = Situation.waiting("l1", seconds: 90_000)
        $0.set(QueueName.quarantine(of: QueueName.pricingAccepted), messages: 1, consumers: 0)
        $0.set("retry.30s", messages: 3, consumers: 0)
    },
    Case("pricing is frozen", .problem, ["no_reply pricing"]) { $0.silence(.pricing) },
    Case("the login lacks a permission", .ok, ["not_asked pricing"], "bookings broker setup") {
        $0.silence(.pricing, by: .refused("access to topic refused"))
    },
    Case("the assistant is frozen", .problem, ["no_reply assistant"]) {
        $0.set("assistant.", consumers: 1)
        $0.silence(.assistant)
    },
    Case("two queues meet the same error", .problem, ["not_ready stats"], "stats.settled: OOM") {
        $0.replies.byService[.stats]?[0].problems = [QueueName.statsSettled, QueueName.statsCheckpoints].map {
            .init($0, error: "OOM")
        }
    },
    Case("a work queue is missing", .problem, ["topology_missing"], "bookings broker setup") {
        $0.set(QueueName.pricingAccepted, messages: nil, consumers: nil)
        $0.replies.byService[.stats]?[0].missing = [QueueName.pricingAccepted]
        $0.replies.byService[.pricing]?[0].problems = [
            .init("consume \(QueueName.pricingAccepted)", error: "any words")
        ]
    },
    Case("an error accompanies a missing queue", .problem, ["topology_missing", "not_ready pricing"], "refused") {
        $0.replies.byService[.pricing]?[0].missing = [QueueName.pricingAccepted]
        $0.replies.byService[.pricing]?[0].problems = [
            .init("consume \(QueueName.pricingAccepted)", error: "the queue '\(QueueName.pricingAccepted)' is missing"),
            .init("publishing to bookings", error: "refused"),
        ]
    },
    Case("unused queues are missing", .ok, ["topology_missing"], QueueName.assistantQuestions) {
        $0.replies.byService[.stats]?[0].missing = [QueueName.assistantQuestions, "pricing.health"]
    },
    Case("a restore has lost data", .ok, ["data_lost booking-intake"], "lost-data.md") {
        $0.replies.byService[.bookingIntake]?[0].loss = .init(from: Situation.now, to: Situation.now)
    },
    Case("the broker has returned empty", .ok, ["broker_data_lost dead-letter"], "broker-loss.md") {
        $0.replies.byService[.deadLetter]?[0].warnings = [.init(ServiceHealth.Problem.brokerData, error: "empty")]
    },
    Case("another installation shares Redis", .problem, ["redis_shared stats"], "its own Redis database") {
        $0.addReplica(of: .stats) {
            $0.settings = [:]
            $0.warnings = [.init(ServiceHealth.Problem.sharedRedis, error: "another installation")]
        }
    },
    Case(
        "a rollout changes a setting", .ok, ["replica_differs candy-accounting"],
        "candy-accounting (pod-2) runs with CANDY_COST=20, but candy-accounting (pod-1) has 10"
    ) {
        $0.setSettings(["CANDY_COST": "10"], of: .candyAccounting)
        $0.addReplica(of: .candyAccounting) { $0.settings = ["CANDY_COST": "20"] }
    },
    Case("a setting has differed for long", .problem, ["replica_differs stats"], "a different REDIS_URL than stats") {
        $0.setSettings(["REDIS_URL": "#1"], of: .stats)
        $0.addReplica(of: .stats) {
            $0.replica = .init(id: "second", uptime: 900_000, handled: [:])
            $0.settings = ["REDIS_URL": "#2"]
        }
    },
    Case("one service has another time zone", .problem, ["replica_differs booking-intake"], "REPORT_TIME_ZONE=UTC") {
        $0.setSettings(["REPORT_TIME_ZONE": "UTC"], of: .bookingIntake)
        $0.setSettings(["REPORT_TIME_ZONE": "Europe/Madrid"], of: .stats)
        $0.setSettings(["REPORT_TIME_ZONE": "Europe/Madrid"], of: .notifier)
    },
    Case("one replica cannot use its server", .problem, ["not_ready notifier"], "notifier, 1 of 2 replicas (pod-2, ") {
        $0.addReplica(of: .notifier) { $0.dependencies = [.init("mail", problem: "refused")] }
    },
    Case("a new replica starts", .ok, []) {
        $0.addReplica(of: .stats) {
            $0.replica = .init(id: "new", uptime: 3_000, handled: [:])
            $0.replica?.isStarting = true
        }
    },
    Case(
        "a new replica has a wrong database", .ok, ["replica_starting booking-intake"], "cannot start: no such database"
    ) {
        $0.addReplica(of: .bookingIntake) {
            $0.replica?.isStarting = true
            $0.dependencies = [.init("PostgreSQL", problem: "no such database")]
        }
    },
    Case("the only replica waits for its database", .problem, ["server_fails booking-intake"], "PostgreSQL: refused") {
        $0.replies.byService[.bookingIntake] = nil
        $0.set("booking-intake.", consumers: 0)
        $0.addReplica(of: .bookingIntake) {
            $0.replica?.isStarting = true
            $0.dependencies = [.init("PostgreSQL", problem: "refused")]
        }
    },
    Case("one replica is slow", .ok, ["replica_slow pricing"], "slow: delays of up to 520 ms") {
        $0.addReplica(of: .pricing) { $0.replica?.delay = 520 }
    },
    Case("nobody replies", .unreachable, ["nobody_replies"]) { $0.silence() },
    Case("the services have never run", .unreachable, ["nobody_replies"]) { $0.silence(by: .nobodyServes("")) },
    Case("the broker is down", .unreachable, ["broker_unreachable"]) { $0.silence(by: .unreachable("down")) },
    Case("the broker has an alarm", .unreachable, ["broker_blocked"]) { $0.silence(by: .blocked("low on disk")) },
    Case("a refusal closes the connection", .unreachable, ["refused"], "`operator` and `stats`") {
        $0.silence(by: .unreachable("closed"))
        $0.silence(.notifier, by: .refused("access to topic refused"))
    },
]

@Suite("The health report")
private struct HealthReportTests {
    @Test("reports each problem once, with a fix", arguments: cases)
    func findings(_ example: Case) {
        var situation = Situation()
        example.applyFault(&situation)
        let report = HealthReport(situation.replies, in: .english)
        #expect(report.status == example.status)
        let found = report.findings.map { finding in finding.service.map { "\(finding.code) \($0)" } ?? finding.code }
        #expect(found == example.findings)
        let concerns = [
            "data_lost", "replica_", "restricted", "listener_", "quarantine", "not_asked", "topology_", "events_",
        ]
        let isWell = example.status == .ok && !found.contains { concerns.contains(where: $0.contains) }
        #expect((report.summary(in: .english) == "All is well.") == isWell)
        let text = report.findings.map { "\($0.text) \($0.fix)" }.joined(separator: "\n")
        #expect(example.words.isEmpty || text.contains(example.words))
        for (english, spanish) in zip(report.findings, HealthReport(situation.replies, in: .spanish).findings) {
            #expect(english.text != spanish.text && english.fix != spanish.fix)
        }
    }

    @Test("gives each step its state")
    func steps() {
        var situation = Situation()
        situation.set(QueueName.intakeRequests, messages: 7, consumers: 3)
        situation.set(QueueName.intakeGroups, messages: 2, consumers: 2)
        situation.set(QueueName.intakeRecords, consumers: 3)
        situation.set(QueueName.intakeHolds, consumers: 3)
        situation.set("pricing.", consumers: 0)
        situation.set(QueueName.candyConfirmed, messages: nil, consumers: nil)
        situation.failServer(of: .stats)
        let steps = HealthReport(situation.replies, in: .english).steps
        #expect(steps.map(\.state) == [.busy, .stopped, .ok, .ok, .unknown, .failing, .ok, .ok, .off])
        #expect(steps[0].consumers == 2 && steps[0].messages == 9)
    }

    @Test("names each service that has a replica with another currency than booking-intake")
    func currencies() {
        var situation = Situation()
        for reporter in HealthReporter.allCases { situation.replies.byService[reporter]?[0].currency = "EUR" }
        #expect(HealthReport(situation.replies, in: .english).findings.isEmpty)
        situation.addReplica(of: .stats) { $0.currency = "COP" }
        let report = HealthReport(situation.replies, in: .english)
        #expect(report.status == .problem && report.findings.map(\.code) == ["currency_differs"])
        #expect(report.findings.first?.text == "stats runs with the currency COP, but booking-intake has EUR")
    }

    @Test("calls a server failed or slow only if all replicas do")
    func servers() {
        var situation = Situation()
        situation.addReplica(of: .notifier) { $0.dependencies = [.init("mail", problem: "refused")] }
        situation.addReplica(of: .stats) {
            $0.dependencies = [.init("Redis", problem: nil)]
            $0.dependencies[0].isSlow = true
        }
        let report = HealthReport(situation.replies, in: .english)
        #expect(report.servers.allSatisfy { $0.state == .ok } && !report.steps.contains(where: \.state.isProblem))
        #expect(!report.findings.contains { $0.fix.contains("wait") })
        #expect(report.replicas.filter { $0.service == "notifier" }.map(\.state) == [.failing, .ok])
    }

    @Test("does not call all well while a server is slow")
    func slowServer() {
        var situation = Situation()
        situation.replies.byService[.stats]?[0].dependencies[0].isSlow = true
        let report = HealthReport(situation.replies, in: .english)
        #expect(report.status == .ok && !report.isAllWell)
    }

    @Test("counts holds as requests")
    func holds() {
        var situation = Situation()
        situation.set(QueueName.intakeHolds, consumers: 0)
        #expect(HealthReport(situation.replies, in: .english).steps[0].state == .stopped)
    }

    @Test("leaves unknown numbers out of its JSON")
    func unknown() {
        var situation = Situation()
        situation.set(QueueName.candyConfirmed, messages: nil, consumers: nil)
        situation.set("retry.1s", messages: nil, consumers: nil)
        situation.silence(.deadLetter)
        let json = String(decoding: JSON.encode(HealthReport(situation.replies, in: .english)), as: UTF8.self)
        #expect(json.contains(#"{"step":"candies","service":"candy-accounting","state":"unknown"}"#))
        #expect(json.contains(#""letters":{},"quarantined":{"count":0},"retries":{}"#))
    }
}
