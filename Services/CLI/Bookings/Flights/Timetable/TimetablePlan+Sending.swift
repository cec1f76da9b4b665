import CarameloClient
import CarameloContract

extension TimetablePlan {
    /// The indices of the changes, in batches that are sent one after another.
    ///
    /// Flights with passengers are moved one at a time. Flights that move to an earlier time go first, in ascending
    /// order of departure. The other flights follow in descending order. Otherwise, moving both flights of a trip could
    /// report the trip as broken.
    var batches: [[Int]] {
        var independent: [Int] = []
        var moves: [(index: Int, from: Timestamp, to: Timestamp)] = []
        for (index, entry) in entries.enumerated() where entry.isChange {
            if let stored = entry.stored, stored.seatsTaken > 0, let departure = entry.terms?.departsAt,
                departure != stored.departsAt || entry.terms?.arrivesAt != stored.arrivesAt
            {
                moves.append((index, stored.departsAt, departure))
            } else {
                independent.append(index)
            }
        }
        moves.sort { $0.from < $1.from }
        let earlier = moves.filter { $0.to < $0.from }.map { [$0.index] }
        let later = moves.reversed().filter { $0.to >= $0.from }.map { [$0.index] }
        return [independent] + earlier + later
    }
}

extension TimetablePlan.Entry {
    /// The command without the values that the flight already has. booking-intake refuses it if somebody has changed
    /// or registered the flight since the comparison.
    var changes: FlightSchedule? {
        guard var changes = command else { return nil }
        changes.replaces = stored?.terms ?? SaleTerms()
        func omit<Value>(_ update: inout FieldUpdate<Value>, ifEqualTo value: Value?) {
            if update.applied(to: value) == value { update = .keep }
        }
        if changes.destination == stored?.destination { changes.destination = nil }
        if changes.departsAt == stored?.departsAt { changes.departsAt = nil }
        if changes.seats == stored?.seats { changes.seats = nil }
        omit(&changes.origin, ifEqualTo: stored?.origin)
        for amount in FlightAmount.all {
            omit(&changes[keyPath: amount.inSchedule], ifEqualTo: stored?[keyPath: amount.inFlight])
        }
        // If these times were omitted, they would move with a new departure.
        if changes.departsAt == nil || stored?.arrivesAt == nil {
            omit(&changes.arrivesAt, ifEqualTo: stored?.arrivesAt)
        }
        if changes.departsAt == nil || stored?.saleEndsAt == nil {
            omit(&changes.saleEndsAt, ifEqualTo: stored?.saleEndsAt)
        }
        return changes
    }

    mutating func record(_ answer: Answer<CommandReply>) {
        switch answer {
        case .answered(let reply): self.reply = reply
        case .failed(let reply):
            reject(
                reply.problems?.map { TimetableRemark("\($0.field) \($0.problem)") } ?? [TimetableRemark(reply.reason)])
        }
    }
}
