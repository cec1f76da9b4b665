import CarameloSupport

enum QueueFault: CaseIterable {
    /// The queue's process replies to nothing, as on a frozen node.
    case suspended
    /// The only member of a quorum queue is stopped, as in an election that does not end.
    case leaderless
}

extension TestSystem {
    /// Runs `body` while the queues have a fault.
    func with(_ fault: QueueFault, _ queues: [String], _ body: () async throws -> Void) async throws {
        let (begin, end) =
            switch fault {
            case .suspended: ("sys:suspend(Leader)", "sys:resume(Leader)")
            case .leaderless: ("ra:stop_server(quorum_queues, Leader)", "ra:restart_server(quorum_queues, Leader)")
            }
        for queue in queues { try await evaluate(begin, in: queue) }
        try await attempt(body) { for queue in queues { try? await self.evaluate(end, in: queue) } }
    }

    private func evaluate(_ call: String, in queue: String) async throws {
        try await TestEnvironment.evaluate(
            """
            {ok, Queue} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"\(name)">>, queue, <<"\(queue)">>)),
            Leader = amqqueue:get_pid(Queue), ok = \(call).
            """)
    }
}
