import CarameloContract

/// Decides whether a row is already booked, from the stored requests that have one of its ids or that resemble it.
struct RowComparison {
    enum Verdict {
        case item(ImportItem)
        /// The decision needs a further lookup, with these ids.
        case incomplete([String])
    }

    let row: ImportRow
    let lookup: ImportLookup
    private var ids = RequestIDs()
    /// Nil until they have been searched.
    private var similar: [FoundBooking]?

    init(_ row: ImportRow, _ lookup: ImportLookup) {
        self.row = row
        self.lookup = lookup
    }

    mutating func add(_ result: AlikeAnswer.Result, for askedIDs: [String]) {
        ids.add(result, for: askedIDs)
        guard let bookings = result.similar else { return }
        let related = (result.related ?? []).map { FoundBooking($0, in: result, isRelated: true) }
        similar = (bookings.map { FoundBooking($0, in: result) } + related).filter {
            !lookup.areNamesakes(row.request.destination, $0.requested.ticket.destination)
        }
    }

    /// - Parameters:
    ///   - firstLine: the earlier line that is for the same passenger and journey, if there is one.
    ///   - claimed: the bookings that belong to other rows.
    func verdict(duplicating firstLine: Int?, _ claimed: BookingSet) -> Verdict {
        let matches = matches
        let best = bestMatch(among: matches, isDuplicate: firstLine != nil, claimed)
        if similar == nil, best?.fit != .equal { return .incomplete([]) }
        if let best { return .item(best.fit.isOwn ? .stored(best.row, best.booking) : .reused(row, best.booking)) }
        if let firstLine { return .item(.duplicate(row, firstLine: firstLine)) }
        return verdictWithoutBooking(despite: row.allowsDuplicates ? [] : matches.filter { $0.fit != .unrelated })
    }

    /// The bookings that the passenger still has, for a row that is left out. A row that has no booking of its own may
    /// have been corrected since it was booked.
    var activeBookings: [StoredRequest] {
        let matches = matches
        let hasOwnBooking = matches.contains { $0.fit.isOwn }
        return matches.filter { $0.isStillBooked(orCorrected: !hasOwnBooking) }.map(\.booking)
    }

    private var matches: [RowMatch] {
        (ids.named + (similar ?? [])).filter { $0.present.status != .rejected }.map {
            RowMatch(row, $0, hasOwnID: ids.asked.contains($0.requested.requestID), lookup)
        }
    }

    /// The booking that has the row's `request_id`, whatever its values, or else the best of the row's own bookings.
    private func bestMatch(among matches: [RowMatch], isDuplicate: Bool, _ claimed: BookingSet) -> RowMatch? {
        let holder = matches.first {
            row.fileID == .exact($0.found.requested.requestID) && !(isDuplicate && claimed.contains($0.booking))
        }
        let eligible = matches.filter { match in
            guard let holder else { return match.fit.isOwn && !claimed.contains(match.booking) }
            // A replacement is found once more through each booking that it has replaced.
            return match.booking.number == holder.booking.number
        }
        return eligible.min { $0.fit < $1.fit }
    }

    private func verdictWithoutBooking(despite doubts: [RowMatch]) -> Verdict {
        if ids.isForeign(row) { return .item(.foreign(row)) }
        let unbooked = ids.withUnusedID(row, lookup)
        guard ids.asked.contains(unbooked.request.requestID) else { return .incomplete([unbooked.request.requestID]) }
        return .item(doubts.isEmpty ? .row(unbooked) : .similar(unbooked, doubts.map(\.booking)))
    }
}
