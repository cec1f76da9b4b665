import CarameloContract

/// A stored request that a lookup has found for a row.
struct FoundBooking {
    /// The booking that was requested, whose id shows which import it belongs to.
    let requested: StoredRequest
    /// The same booking, or its replacement.
    let present: StoredRequest
    /// Whether it is in ``AlikeAnswer/Result/related``.
    let isRelated: Bool

    init(_ requested: StoredRequest, in result: AlikeAnswer.Result, isRelated: Bool = false) {
        self.requested = requested
        present = requested.continued(in: result)
        self.isRelated = isRelated
    }
}

/// The comparison of a row with one booking.
struct RowMatch {
    /// How well the booking fits the row, best first.
    enum Fit: Comparable {
        /// It is the row's booking, and has the row's values.
        case equal
        /// It is the row's booking, and has been moved, corrected or exchanged.
        case changed
        /// It was the row's booking.
        case cancelled
        /// It may be for the row's passenger.
        case doubtful
        case unrelated

        var isOwn: Bool { self < .doubtful }
    }

    /// What the id of a booking says about a row with the same passenger and journey.
    private enum Relation {
        /// It is the row's booking if its values match.
        case own
        /// It was booked under another id, so it is either a duplicate or a separate sale.
        case unclear
        /// It belongs to another batch, or has been cancelled under another id.
        case separate
    }

    /// The row with the age of its booking. The ages differ after a birthday, if the id was derived from the date of
    /// birth.
    private(set) var row: ImportRow
    let found: FoundBooking
    private(set) var fit = Fit.unrelated
    private let relation: Relation

    var booking: StoredRequest { found.present }
    private var ticket: Ticket { row.identity.ticket }

    /// - Parameter hasOwnID: whether the row may have been requested under the booking's id.
    init(_ row: ImportRow, _ found: FoundBooking, hasOwnID: Bool, _ lookup: ImportLookup) {
        self.row = row
        self.found = found
        relation = hasOwnID ? .own : Self.relation(of: row, to: found)
        if row.identity.birthDate != nil, let age = found.requested.ticket.age, age != row.request.passengerAge,
            row.identity.possibleIDs.contains(found.requested.requestID)
        {
            (self.row.request.passengerAge, self.row.identity.ticket.age) = (age, age)
        }
        let isToNamesake = lookup.areNamesakes(row.request.destination, found.requested.ticket.destination)
        if relation == .own, !isToNamesake, self.row.wasRequested(as: booking), isPassengerKnown {
            fit = !booking.isActive ? .cancelled : ticket.differences(from: booking.ticket).isEmpty ? .equal : .changed
        } else if relation != .separate, mayHavePassenger {
            fit = .doubtful
        }
    }

    /// Whether the booking is pending or confirmed, and is or was for this passenger and journey.
    /// - Parameter orCorrected: whether a similar passenger with the same address counts too.
    func isStillBooked(orCorrected: Bool) -> Bool {
        guard booking.isActive, relation == .own else { return false }
        if fit.isOwn || orCorrected && resemblesUnderSameAddress { return true }
        return booking.versions.contains { version in
            guard let passenger = ticket.passenger, let other = version.passenger else { return false }
            return passenger.isSame(as: other) && ticket.hasSameJourney(as: version)
        }
    }

    private static func relation(of row: ImportRow, to found: FoundBooking) -> Relation {
        let id = found.requested.requestID
        if row.isExclusive && found.present.isActive { return .own }
        if case .number(let number) = row.fileID, id.hasPrefix(ImportRow.companionPrefix(of: number)) { return .own }
        let hasBatch = !row.identity.batch.isEmpty
        if ImportHash.isGenerated(id) {
            return !hasBatch || row.identity.hasSameBatch(as: found.requested) ? .own : .separate
        }
        if !hasBatch, row.fileID == nil { return .own }
        return found.present.isActive ? .unclear : .separate
    }

    /// An erased booking is identified only by an id that was derived from the row's passenger, or by the time and the
    /// price of a past sale.
    private var isPassengerKnown: Bool {
        guard booking.isErased, row.pastSale == nil else { return true }
        let companionIDs = row.fileID.map { [row.companionID(of: $0.text), row.formerCompanionID(of: $0.text)] } ?? []
        return (row.identity.possibleIDs + companionIDs).contains {
            ImportHash.isRetry(found.requested.requestID, of: $0)
        }
    }

    private var mayHavePassenger: Bool {
        if booking.isErased { return row.wasRequested(as: booking) }
        if booking.isActive { return found.isRelated || booking.versions.contains(where: ticket.resembles) }
        // A cancelled booking holds no seat, but a correction of its row must not book the passenger again.
        return resemblesUnderSameAddress
    }

    private var resemblesUnderSameAddress: Bool {
        booking.versions.contains { $0.email?.lowercased() == ticket.email?.lowercased() && ticket.resembles($0) }
    }
}
