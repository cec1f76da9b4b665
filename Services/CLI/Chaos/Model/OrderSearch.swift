/// Tries every order in which the links of a chain may have taken effect, and finds those that explain what was seen.
struct OrderSearch<State: Hashable> {
    let sent: SentChain
    /// The state before the chain, but after its request.
    let start: State
    /// Carries out a link, and returns the right answer; nil if the link would do something that was not seen.
    let apply: (inout State, Chain.Link) -> Reply?
    /// Whether a state is the one that was seen at the end.
    let isFinal: (State) -> Bool

    /// What an explanation must fit, besides the final state and the events.
    enum Constraint {
        case orderAndReplies, order
        /// Any order. A link has no effect if it came too early or too late, unless it was answered `ok`.
        case effects
    }

    private struct Node: Hashable {
        var state: State
        var remaining: Set<Int>
        var refused: Set<Int> = []
    }

    /// The links that were refused, for each explanation. It is empty if there is none.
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

    /// Carries out a link if it is its turn, or leaves it out if it may have had no effect.
    private func steps(from node: Node, by index: Int, _ constraint: Constraint) -> [Node] {
        if constraint != .effects, node.remaining.contains(where: { sent.chain.mustPrecede($0, index) }) { return [] }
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

    /// Carries out one copy from a lost channel. It comes after the links that were confirmed before the loss.
    private func lateCopies(from node: Node, _ constraint: Constraint) -> [Node] {
        guard let first = sent.resentFrom else { return [] }
        return sent.chain.links.indices.dropFirst(first).compactMap { index in
            let isEarly = node.remaining.contains { $0 < first && sent.chain.mustPrecede($0, index) }
            if isEarly, constraint != .effects { return nil }
            var next = node
            return apply(&next.state, sent.chain.links[index]) == nil ? nil : next
        }
    }

    /// Answers are best effort. After a fault the first one that arrives may be to a second delivery.
    private func isAllowed(_ reply: Reply?, insteadOf expected: Reply) -> Bool {
        guard let reply, reply != expected, sent.resentFrom == nil else { return true }
        return !sent.isUndisturbed && reply != .refused("not_found")
    }
}
