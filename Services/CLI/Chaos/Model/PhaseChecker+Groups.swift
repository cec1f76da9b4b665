extension PhaseChecker {
    /// Checks all copies of a group. The group must be booked exactly once, and either completely or not at all.
    mutating func checkGroup(_ copies: [(SentGroup, IssuedCommand)], of id: String) {
        for (_, issued) in copies { checkReply(issued, id, allowed: [.done]) }
        guard let group = copies.first?.0, group.requests.allSatisfy({ before.bookings[$0.id] == nil }) else { return }
        let decided = group.requests.compactMap { phase.outcomes[$0.id]?.decided }
        if decided.isEmpty {
            if copies.contains(where: \.1.isAcknowledged) { report(id, "has no outcomes", .lost) }
            return
        }
        guard decided.count == group.requests.count else { return report(id, "is only partly stored: \(decided)") }
        let confirmed = decided.count { $0.status == .confirmed }
        if confirmed != 0, confirmed != decided.count { report(id, "is only partly booked: \(decided)") }
        if decided.allSatisfy({ $0.reason == "group" }) { report(id, "was rejected without a reason") }
        for (request, outcome) in zip(group.requests, decided) {
            let contents = contents(of: request)
            let isCorrect = decisions(contents, keeping: request.keptFare).contains { decision in
                guard outcome.reason == "group" else { return decision.allows(outcome, before.rules) }
                if case .booked = decision { return outcome.status == .rejected && outcome.amounts == nil }
                return false
            }
            if !isCorrect || !contents.isEchoed(by: outcome) { report(request.id, "became \(outcome) in \(id)") }
            after.bookings[request.id] = makeBooking(contents, outcome)
            let companions = group.requests.count { $0.fields["flight_id"] == request.fields["flight_id"] } - 1
            companionsOnFlight[request.id] = companions
        }
    }
}
