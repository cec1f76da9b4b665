import CarameloLocking

/// A bounded set of the most recent ids, to deduplicate redelivered events.
final class RecentIDs: Sendable {
    private struct State {
        var ids: Set<String> = []
        /// The ids in order of arrival, as a ring buffer that starts at `oldest`.
        var order: [String] = []
        var oldest = 0
    }

    private let limit: Int
    private let state = Locked(State())

    /// - Parameter limit: at least 1.
    init(limit: Int) { self.limit = limit }

    func contains(_ id: String) -> Bool { state.withLock { $0.ids.contains(id) } }

    /// Adds an id, and evicts the oldest if the set is full.
    func insert(_ id: String) {
        state.withLock { state in
            guard state.ids.insert(id).inserted else { return }
            if state.order.count < limit {
                state.order.append(id)
            } else {
                state.ids.remove(state.order[state.oldest])
                state.order[state.oldest] = id
                state.oldest = (state.oldest + 1) % limit
            }
        }
    }
}
