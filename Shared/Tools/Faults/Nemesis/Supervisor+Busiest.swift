import CarameloHarness

extension Supervisor {
    /// The replica of a service that currently consumes the most messages. A tie goes to the replica that has consumed
    /// the most since its start.
    func busiest(of service: String) async throws -> Replica {
        let candidates = replicas.filter { $0.service == service }
        let before = await consumed(by: candidates)
        try await Task.sleep(for: .milliseconds(300))
        let after = await consumed(by: candidates)
        let index = candidates.indices.max { (after[$0] - before[$0], after[$0]) < (after[$1] - before[$1], after[$1]) }
        guard let index else { throw TestFailure("\(service) has no replica") }
        return candidates[index]
    }

    /// The number of messages that each replica has consumed since its start; 0 for a replica that has just been
    /// killed.
    private func consumed(by replicas: [Replica]) async -> [Double] {
        var counts: [Double] = []
        for replica in replicas {
            let metrics = (try? await process(of: replica)?.get("metrics").body) ?? ""
            let lines = metrics.split(separator: "\n").filter {
                $0.hasPrefix("messaging_client_consumed_messages_total")
            }
            let values = lines.compactMap { $0.split(separator: " ").last }.compactMap { Double($0) }
            counts.append(values.reduce(0, +))
        }
        return counts
    }
}
