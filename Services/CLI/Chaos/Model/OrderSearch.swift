/// Tries every order in which the links of a chain may have taken effect, and finds the orders that explain the
/// observations. Such an order is called an explanation.
struct OrderSearch<State: Hashable> {
    let sent: SentChain
    /// The initial state. If the chain begins with a request, the state includes that request's effect.
    let start: State
    /// Applies a link to a state and returns the expected reply, or nil if the link would have an effect that was not
    /// observed.
    let apply: (inout State, Chain.Link) -> Reply?
    /// Whether a state matches the observed final state.
    let isFinal: (State) -> Bool

    /// What an explanation must be consistent with, in addition to the final state and the events.
    enum Constraint {
        case orderAndReplies, order
        /// Allows any order. A link may also have had no effect because it arrived too early or too late, unless its
        /// reply was `ok`.
        case effects
    }

    /// A step of the search, with the indices of the links that are still to be applied and that were refused.
    private struct Node: Hashable {
        var state: State
        var remaining: Set<Int>
        var refused: Set<Int> = []
    }

    /// Returns the indices of the refused links for each explanation. The result is empty if there is no explanation.
    func explanations(_ constraint: Constraint) -> Set<Set<Int>> {
        let first = sent.chain.request == nil ? 0 : 1
        var pending = [Node(state: start, remaining: Set(first..<sent.chain.links.count))]
        var visited = Set(pending)
        var found: Set<Set<Int>> = []
        while let node = pending.popLast() {
            if node.remaining.isEmpty, isFinal(node.state) { found.insert(node.refused) }
            let next =
                node.remaining.flatMap { steps(from: node, by: $0, constraint) } + lateCopies(from: node, constraint)
            pending += next.filter { visited.insert($0).inserted }
        }
        return found
    }

    /// The nodes that follow from applying a link, or from skipping it if it may have had no effect. There are none
    /// while an earlier link must still be applied first.
    private func steps(from node: Node, by index: Int, _ constraint: Constraint) -> [Node] {
        if constraint != .effects, node.remaining.contains(where: { $0 < index }) { return [] }
        var next = node
        next.remaining.remove(index)
        let mayBeMistimed = constraint == .effects && sent.replies[index] != .done
        let mayBeLeftOut = index >= sent.confirmed || mayBeMistimed
        let leftOut = mayBeLeftOut ? [next] : []
        guard let expected = apply(&next.state, sent.chain.links[index]) else { return leftOut }
        if constraint == .orderAndReplies, !isAllowed(sent.replies[index], insteadOf: expected) { return leftOut }
        if case .refused = expected, constraint != .effects { next.refused.insert(index) }
        return leftOut + [next]
    }

    /// The nodes that follow from applying one copy that was sent on a lost channel. Such a copy arrives after the
    /// links that were confirmed before the channel was lost.
    private func lateCopies(from node: Node, _ constraint: Constraint) -> [Node] {
        guard let first = sent.resentFrom else { return [] }
        if constraint != .effects, node.remaining.contains(where: { $0 < first }) { return [] }
        return sent.chain.links.indices.dropFirst(first).compactMap { index in
            var next = node
            return apply(&next.state, sent.chain.links[index]) == nil ? nil : next
        }
    }

    /// Replies are best effort, so a missing reply is allowed. After a fault, the first reply that arrives may belong
    /// to a redelivery.
    private func isAllowed(_ reply: Reply?, insteadOf expected: Reply) -> Bool {
        guard let reply, reply != expected, sent.resentFrom == nil else { return true }
        return !sent.isUndisturbed && reply != .refused("not_found")
    }
}
