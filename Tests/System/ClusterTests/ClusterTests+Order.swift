import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension ClusterTests {
    private static let stops = 20
    private static let replicas = 4
    /// The number is small, because a reordering is detected only between two changes of the same booking.
    private static let bookingsPerStop = 2

    @Test("keeps the order of changes while each node in turn is stopped cleanly")
    func rollingRestart() async throws {
        let cluster = try await Cluster(hasPowerCuts: false)
        try await attempt {
            try await TestSystem.with(
                ["booking-intake", "pricing"], servers: cluster.servers, environment: ["LOG_LEVEL": "info"]
            ) { system in
                try await checkMembers(system)
                var ids: [String] = []
                for _ in 0..<Self.stops * Self.bookingsPerStop { ids.append(try await system.book().requestID) }
                await system.endServices()
                for number in 0..<Self.stops {
                    let node = number % 3 + 1
                    let chosen = Array(ids.dropFirst(number * Self.bookingsPerStop).prefix(Self.bookingsPerStop))
                    let changes = try await restart(node, whileChanging: chosen, system, cluster)
                    print("stop \(number + 1) of \(Self.stops), node \(node): \(changes) changes in order")
                }
            }
        } finally: {
            await cluster.stop()
        }
    }

    /// Stops a node while it leads the aftersales queue, and starts the node again.
    ///
    /// All clients use another node. They stay connected, and so see the queue without a leader.
    /// - Returns: the number of changes, all of which took effect in order.
    private func restart(
        _ node: Int, whileChanging ids: [String], _ system: TestSystem, _ cluster: Cluster
    ) async throws -> Int {
        let url = String(system.amqpURL.split(separator: ",")[node % 3])
        try await moveLeader(to: node, system, cluster)
        for _ in 0..<Self.replicas { try system.start("booking-intake", environment: ["AMQP_URL": url]) }
        try await system.ready()

        let renamer = Renamer()
        async let published: Void = renamer.run(ids, at: url)
        try await eventually("changes take effect") { try await system.renamings(of: ids).all >= 50 }
        try await moveLeader(to: node, system, cluster)
        try await cluster.act("shutdown", node)
        let sent = renamer.finish(after: 50)
        async let started: Void = cluster.act("start", node)
        try await eventually("all \(sent) changes take effect") { try await system.renamings(of: ids).all >= sent }
        renamer.close()
        try await published
        await system.endServices()
        try await started

        let misplaced = try await system.renamings(of: ids).misplaced
        try #require(misplaced == 0, "\(misplaced) of \(sent) changes are out of order after a stop of node \(node)")
        return sent
    }

    /// Makes the node the leader of the aftersales queue, and waits until the transfer is complete.
    func moveLeader(to node: Int, _ system: TestSystem, _ cluster: Cluster) async throws {
        let transfer = """
            {ok, Queue} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"\(system.name)">>, queue, <<"\(QueueName.intakeAftersales)">>)),
            Member = {element(1, amqqueue:get_pid(Queue)), node()},
            {ok, _, Leader} = ra:members(Member),
            already_leader = ra:transfer_leadership(Leader, Member).
            """
        try await eventually("node \(node) leads \(QueueName.intakeAftersales)") {
            try await cluster.act("evaluate", node, transfer)
            return true
        }
    }
}
