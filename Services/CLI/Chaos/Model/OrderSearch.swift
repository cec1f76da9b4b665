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
    enum Demand {
        case orderAndAnswers, order
        /// Any order. A link has no effect if it came too early or too late, unless it was answered `ok`.
        case effects
    }

    private struct Node: Hashable {
        var state: State
        var open: Set<Int>
        var refused: Set<Int> = []
    }

    /// The links that were refused, for each explanation. It is empty if there is none.
    func explanations(_ demand: Demand) -> Set<Set<Int>> {
        let first = sent.chain.request == nil ? 0 : 1
        var pending = [Node(state: start, open: Set(first..<sent.chain.links.count))]
        var visited = Set(pending)
        var found: Set<Set<Int>> = []
        while let node = pending.popLast() {
            if node.open.isEmpty, isFinal(node.state) { found.insert(node.refused) }
            let next = node.open.flatMap { steps(from: node, by: $0, demand) } + strays(from: node, demand)
            pending += next.filter { visited.insert($0).inserted }
        }
        return found
    }

    /// Carries out a link if it is its turn, or leaves it out if it may have had no effect.
    private func steps(from node: Node, by index: Int, _ demand: Demand) -> [Node] {
        if demand != .effects, node.open.contains(where: { sent.chain.mustPrecede($0, index) }) { return [] }
        var next = node
        next.open.remove(index)
        let mayBeLeftOut = index >= sent.confirmed || demand == .effects && sent.replies[index] != .done
        let leftOut = mayBeLeftOut ? [next] : []
        guard let right = apply(&next.state, sent.chain.links[index]) else { return leftOut }
        if demand == .orderAndAnswers, !isAllowed(sent.replies[index], insteadOf: right) { return leftOut }
        if case .refused = right, demand != .effects { next.refused.insert(index) }
        return leftOut + [next]
    }

    /// Carries out one copy from a lost channel. It comes after the links that were confirmed before the loss.
    private func strays(from node: Node, _ demand: Demand) -> [Node] {
        guard let first = sent.resentFrom else { return [] }
        return sent.chain.links.indices.dropFirst(first).compactMap { index in
            let isEarly = node.open.contains { $0 < first && sent.chain.mustPrecede($0, index) }
            if isEarly, demand != .effects { return nil }
            var next = node
            return apply(&next.state, sent.chain.links[index]) == nil ? nil : next
        }
    }

    /// Answers are best effort. After a fault the first one that arrives may be to a second delivery.
    private func isAllowed(_ reply: Reply?, insteadOf right: Reply) -> Bool {
        guard let reply, reply != right, sent.resentFrom == nil else { return true }
        return !sent.isUndisturbed && reply != .refused("not_found")
    }
}
