import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension ClusterTests {
    /// Node 1 leads the aftersales queue, and the queue's consumer is connected to node 1. The consumer is frozen with
    /// a full prefetch, so that an early takeover would reorder the changes. The consumer resumes after the takeover,
    /// and the node never returns.
    @Test(
        "keeps the order of changes, and resumes all work, when a node is lost permanently", arguments: ["kill", "cut"])
    func lostNode(fault: String) async throws {
        let cluster = try await Cluster(hasPowerCuts: false)
        try await attempt {
            let environment = ["LOG_LEVEL": "info", "BROKER_FAILOVER_SECONDS": "30"]
            try await TestSystem.with(
                ["booking-intake", "pricing"], servers: cluster.servers, environment: environment
            ) {
                try await loseNode(by: fault, $0, cluster)
            }
        } finally: {
            await cluster.stop()
        }
    }

    /// The doctor cannot read the timeout from the configuration of RabbitMQ 4.3, so the doctor reports a problem until
    /// `bookings broker setup` has created the policies.
    private func checkDoctor(_ system: TestSystem) async throws {
        let environment = [
            "AMQP_URL": system.amqpURL, "BROKER_ADMIN_URL": system.adminURL.replacing("//", with: "//guest:guest@"),
            "BROKER_FAILOVER_SECONDS": "30",
            "FAST_RETRY": "1",
        ]
        func doctorReportsMismatch() async throws -> Bool {
            try await run(TestEnvironment.binaries + "/dead-letter", ["doctor"], environment: environment).output
                .contains("BROKER_FAILOVER_SECONDS is 30")
        }
        let hasTimeout = try await !system.brokerVersion().lexicographicallyPrecedes([4, 3])
        #expect(try await doctorReportsMismatch() == hasTimeout)
        let setup = try await run(
            TestEnvironment.binaries + "/bookings", ["broker", "setup"], environment: environment)
        try #require(setup.status == 0, "\(setup.errors)")
        try await eventually("the doctor accepts the failover time") { try await !doctorReportsMismatch() }
    }

    private func loseNode(by fault: String, _ system: TestSystem, _ cluster: Cluster) async throws {
        try await checkMembers(system)
        if fault == "kill" { try await checkDoctor(system) }
        let ids = try await [system.book().requestID, system.book().requestID]
        await system.endServices()
        try await moveLeader(to: 1, system, cluster)
        let urls = system.amqpURL.split(separator: ",").map(String.init)
        let frozen = try system.start("booking-intake", environment: ["AMQP_URL": urls[0]])
        let renamer = Renamer()
        async let published: Void = renamer.run(ids, at: urls[2])
        func catchUp(_ when: String, since start: ContinuousClock.Instant = .now) async throws {
            let next = renamer.sent + 1
            try await eventually("changes take effect \(when)") { try await system.renamings(of: ids).all > next }
            print("\(fault): changes take effect \((.now - start).components.seconds) s \(when)")
        }
        try await catchUp("after the start")
        let successor = try system.start("booking-intake", environment: ["AMQP_URL": urls[1]])
        try await system.ready()

        frozen.signal(SIGSTOP)
        let full = renamer.sent + 300
        renamer.burst(until: full)
        try await eventually("the prefetch is full") { renamer.sent > full + 25 }
        try await cluster.act(fault, 1)
        let loss = ContinuousClock.now
        try await catchUp("after the loss")
        frozen.signal(SIGCONT)
        try await catchUp("after the thaw")
        #expect(successor.logged.contains("lost_consumers=1"))

        var raw = try RawChannel(urls[2])
        let replies = try raw.listenOnOwnQueue()
        try raw.publish(Array(#"{"request_id": "unknown"}"#.utf8), key: RoutingKey.bookingCancel, replyTo: replies)
        #expect(try raw.take(1).map { try JSON.decode(CommandReply.self, from: $0.message.body).code } == [.notFound])
        print("\(fault): not_found comes \((.now - loss).components.seconds) s after the loss")

        // This replica's failover time exceeds the test's duration, so it takes over only if the lease is released.
        let last = try system.start(
            "booking-intake", environment: ["AMQP_URL": urls[2], "BROKER_FAILOVER_SECONDS": "3600"])
        try await eventually("a replica starts beside the lost node") { try await last.get("readyz").status == 200 }
        let shutdown = ContinuousClock.now
        successor.signal(SIGTERM)
        #expect(await successor.end() == 0)
        try await catchUp("after a shutdown", since: shutdown)

        let sent = renamer.finish(after: 50)
        try await eventually("all \(sent) changes take effect") { try await system.renamings(of: ids).all >= sent }
        renamer.close()
        try await published
        let renamings = try await system.renamings(of: ids)
        #expect(renamings.all == sent && renamings.misplaced == 0)
    }
}
