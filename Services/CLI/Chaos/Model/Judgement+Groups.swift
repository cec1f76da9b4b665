extension Judgement {
    /// Checks all copies of a group: it is booked as a whole or not at all, once.
    mutating func judge(_ copies: [(SentGroup, Issued)], of id: String) {
        for (_, issued) in copies { check(issued, id, allowed: [.done]) }
        guard let group = copies.first?.0, group.requests.allSatisfy({ before.bookings[$0.id] == nil }) else { return }
        let settled = group.requests.compactMap { phase.outcomes[$0.id]?.settled }
        if settled.isEmpty {
            if copies.contains(where: \.1.isCertain) { report(id, "has no outcomes", .lost) }
            return
        }
        guard settled.count == group.requests.count else { return report(id, "is only partly stored: \(settled)") }
        let confirmed = settled.count { $0.status == .confirmed }
        if confirmed != 0, confirmed != settled.count { report(id, "is only partly booked: \(settled)") }
        if settled.allSatisfy({ $0.reason == "group" }) { report(id, "was rejected without a reason") }
        for (request, outcome) in zip(group.requests, settled) {
            let contents = Contents(request, before.rules)
            let isRight = decisions(contents, keeping: request.keptFare).contains { decision in
                guard outcome.reason == "group" else { return decision.allows(outcome, before.rules) }
                if case .booked = decision { return outcome.status == .rejected && outcome.amounts == nil }
                return false
            }
            if !isRight || !contents.isEchoed(by: outcome) { report(request.id, "became \(outcome) in \(id)") }
            after.bookings[request.id] = known(contents, outcome)
            let companions = group.requests.count { $0.fields["flight_id"] == request.fields["flight_id"] } - 1
            companionsOnFlight[request.id] = companions
        }
    }
}
