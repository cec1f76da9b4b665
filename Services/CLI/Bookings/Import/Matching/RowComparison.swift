import CarameloContract

/// A stored booking or rejected request.
typealias StoredRequest = AlikeAnswer.Booking

/// Decides whether a row is already booked, from the stored requests that have one of its ids or that resemble it.
struct RowComparison {
    enum Verdict {
        case item(ImportItem)
        /// The decision needs a further lookup, with these ids.
        case incomplete([String])
    }

    /// How a booking of the same passenger and journey relates to the row.
    private enum Relation {
        /// It is the row's booking if its values match.
        case own
        /// It was booked under another id, so it is either a duplicate or a separate sale.
        case unclear
        /// It belongs to another batch, or has been cancelled under another id.
        case separate
    }

    let row: ImportRow
    let lookup: ImportLookup
    private var askedIDs: [String] = []
    private var named: [StoredRequest] = []
    private var foreignIDs: [String] = []
    private var similar: [StoredRequest]?

    init(_ row: ImportRow, _ lookup: ImportLookup) {
        self.row = row
        self.lookup = lookup
    }

    /// The ids for the first lookup. They include the generated ids, so that it makes no difference whether an earlier
    /// run has used the file's ids.
    var ids: [String] {
        switch row.fileID {
        case nil: row.identity.possibleIDs
        case .exact(let id): [id] + row.identity.possibleIDs
        case .number(let id): [id, row.formerCompanionID(of: id), row.companionID(of: id)] + row.identity.possibleIDs
        }
    }

    mutating func add(_ result: AlikeAnswer.Result, for ids: [String]) {
        askedIDs += ids
        named += result.named
        foreignIDs += result.foreign
        similar =
            result.similar?.filter { !lookup.areNamesakes(row.request.destination, $0.ticket.destination) } ?? similar
    }

    /// - Parameters:
    ///   - firstLine: the earlier line that is for the same passenger and journey, if there is one.
    ///   - claimed: the bookings that belong to other rows.
    func verdict(duplicating firstLine: Int?, _ claimed: BookingSet) -> Verdict {
        if case .exact(let id) = row.fileID {
            if foreignIDs.contains(id) { return .item(.foreign(row)) }
            if let own = named.first(where: { $0.requestID == id && $0.status != .rejected }),
                firstLine == nil || !claimed.contains(own)
            {
                return .item(.stored(adopting(own), own))
            }
        }
        let available = bookings.filter { !claimed.contains($0) && relation(to: $0) == .own }
        if let own = available.first(where: { $0.isActive && matches($0, $0.ticket) }) {
            return .item(.stored(adopting(own), own))
        }
        if similar == nil { return .incomplete([]) }
        let changed = available.filter { matches($0, $0.ticket) || matches($0, $0.original) }
        if let own = changed.first(where: \.isActive) ?? changed.first { return .item(.stored(adopting(own), own)) }
        if let firstLine { return .item(.duplicate(row, firstLine: firstLine)) }
        if !row.allowsDuplicates, row.identity.possibleIDs.contains(where: foreignIDs.contains) {
            return .item(.foreign(row))
        }
        let unbooked = withUnusedID
        guard askedIDs.contains(unbooked.request.requestID) else { return .incomplete([unbooked.request.requestID]) }
        let doubts = row.allowsDuplicates ? [] : bookings.filter(raisesDoubt)
        return .item(doubts.isEmpty ? .row(unbooked) : .similar(unbooked, doubts))
    }

    /// The pending and confirmed bookings of exactly this passenger and journey, for a row that is left out.
    var activeBookings: [StoredRequest] {
        let passenger = row.identity.ticket.passenger
        return bookings.filter { booking in
            guard booking.isActive, relation(to: booking) == .own, let other = booking.ticket.passenger else {
                return false
            }
            return passenger?.isSame(as: other) == true && row.identity.ticket.hasSameJourney(as: booking.ticket)
        }
    }

    private var bookings: [StoredRequest] { named.filter { $0.status != .rejected } + (similar ?? []) }

    private func relation(to booking: StoredRequest) -> Relation {
        let id = booking.requestID
        if row.isExclusive && booking.isActive || askedIDs.contains(id) { return .own }
        if case .number(let number) = row.fileID, id.hasPrefix(ImportRow.companionPrefix(of: number)) { return .own }
        let hasBatch = !row.identity.batch.isEmpty
        if ImportHash.isGenerated(id) { return !hasBatch || row.identity.hasSameBatch(as: booking) ? .own : .separate }
        if !hasBatch, row.fileID == nil { return .own }
        return booking.isActive ? .unclear : .separate
    }

    /// - Parameter ticket: the current or the original values of the booking.
    private func matches(_ booking: StoredRequest, _ ticket: Ticket?) -> Bool {
        guard let ticket, !lookup.areNamesakes(row.request.destination, ticket.destination) else { return false }
        return adopting(booking).identity.ticket.differences(from: ticket).isEmpty
    }

    /// The row with the age of its booking. The ages differ after a birthday, if the id was derived from the date of
    /// birth.
    private func adopting(_ booking: StoredRequest) -> ImportRow {
        guard row.identity.birthDate != nil, let age = booking.ticket.age, age != row.request.passengerAge,
            row.identity.possibleIDs.contains(booking.requestID)
        else { return row }
        var row = row
        (row.request.passengerAge, row.identity.ticket.age) = (age, age)
        return row
    }

    private func raisesDoubt(_ booking: StoredRequest) -> Bool {
        let own = row.identity.ticket
        guard let passenger = own.passenger, relation(to: booking) != .separate else { return false }
        return [booking.ticket, booking.original].compactMap(\.self).contains { ticket in
            // A cancelled booking holds no seat, but a correction of its row must not book the passenger again.
            (booking.isActive || ticket.email?.lowercased() == own.email?.lowercased())
                && own.hasSameJourney(as: ticket) && ticket.passenger.map(passenger.mayBe) == true
        }
    }

    /// The row with an id that no stored request has, and with its latest rejection. An id can't be reused, so each
    /// retry has an id that is derived from the previous one.
    private var withUnusedID: ImportRow {
        func isUsed(_ id: String) -> Bool { foreignIDs.contains(id) || named.contains { $0.requestID == id } }
        var row = row
        var id = row.request.requestID
        var rejections = named.filter { $0.status == .rejected }
        if case .exact = row.fileID {
            // Whatever was rejected under this id, only `--rejected` sends the row under another id.
        } else {
            // Registering the destination in another spelling has corrected the row.
            rejections.removeAll { !matches($0, $0.ticket) || $0.ticket.destination != row.request.destination }
            if let rejected = rejections.first(where: { isOwnID($0.requestID) }) {
                id = rejected.requestID
            } else if isUsed(id), let number = row.fileID?.text {
                id = row.companionID(of: number)
            }
        }
        while isUsed(id) {
            row.rejection = rejections.first { $0.requestID == id }
            id = ImportHash.retryID(after: id)
        }
        row.request.requestID = id
        return row
    }

    /// Whether an id is this row's alone. Equal rows that share a booking number leave its ids to the first of them.
    private func isOwnID(_ id: String) -> Bool {
        guard case .number(let number) = row.fileID, id == number || id == row.formerCompanionID(of: number) else {
            return true
        }
        return row.identity.rank == 0 || id == row.request.requestID
    }
}
