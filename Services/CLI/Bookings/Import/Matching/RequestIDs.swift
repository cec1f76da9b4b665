import CarameloContract

/// What the lookups have shown about the ids that a row may have.
struct RequestIDs {
    private(set) var asked: [String] = []
    /// The stored requests that have one of these ids.
    private(set) var named: [FoundBooking] = []
    /// The ids that belong to bookings which the login may not see.
    private var foreign: [String] = []

    /// The ids for the first lookup. They include the generated ids, so that it makes no difference whether an earlier
    /// run has used the file's ids.
    static func first(of row: ImportRow) -> [String] {
        switch row.fileID {
        case nil: row.identity.possibleIDs
        case .exact(let id): [id] + row.identity.possibleIDs
        case .number(let id): [id, row.formerCompanionID(of: id), row.companionID(of: id)] + row.identity.possibleIDs
        }
    }

    mutating func add(_ result: AlikeAnswer.Result, for ids: [String]) {
        asked += ids
        named += result.named.map { FoundBooking($0, in: result) }
        foreign += result.foreign
    }

    /// Whether another publisher has used the row's `request_id`, or has imported an equal row.
    func isForeign(_ row: ImportRow) -> Bool {
        foreign.contains { row.fileID == .exact($0) || !row.allowsDuplicates && row.identity.possibleIDs.contains($0) }
    }

    /// The row with an id that no stored request has, and with its latest rejection. An id can't be reused, so each
    /// retry has an id that is derived from the previous one.
    func withUnusedID(_ row: ImportRow, _ lookup: ImportLookup) -> ImportRow {
        var id = row.request.requestID
        var rejections = named.filter { $0.present.status == .rejected }
        if case .exact = row.fileID {
            // Whatever was rejected under this id, only `--rejected` sends the row under another id.
        } else {
            // Registering the destination in another spelling has corrected the row.
            rejections.removeAll {
                !RowMatch(row, $0, hasOwnID: true, lookup).fit.isOwn
                    || $0.present.ticket.destination != row.request.destination
            }
            if let rejected = rejections.first(where: { row.isOwnID($0.present.requestID) }) {
                id = rejected.present.requestID
            } else if isUsed(id), let number = row.fileID?.text {
                id = row.companionID(of: number)
            }
        }
        var unbooked = row
        while isUsed(id) {
            // A row that was rejected as a double is compared again, like one that the import has held back itself.
            unbooked.rejection = rejections.map(\.present).first { $0.requestID == id && $0.reason != .alreadySeated }
            id = ImportHash.retryID(after: id)
        }
        unbooked.request.requestID = id
        return unbooked
    }

    private func isUsed(_ id: String) -> Bool {
        foreign.contains(id) || named.contains { $0.requested.requestID == id }
    }
}

extension ImportRow {
    /// Whether an id is this row's alone. Equal rows that share a booking number leave its ids to the first of them.
    fileprivate func isOwnID(_ id: String) -> Bool {
        guard case .number(let number) = fileID, id == number || id == formerCompanionID(of: number) else {
            return true
        }
        return identity.rank == 0 || id == request.requestID
    }
}
