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
            if let stored = entry.stored, stored.seatsTaken > 0, let departure = entry.command?.departsAt,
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
    mutating func record(_ answer: Answer<CommandReply>) {
        switch answer {
        case .answered(let reply):
            self.reply = reply
            if reply.ignored != nil { remarks += reply.remarks.map { TimetableRemark($0) } }
        case .failed(let reply): reject([TimetableRemark(reply.reason)])
        }
    }
}
