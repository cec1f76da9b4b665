import CarameloClient

/// Reads the rows of a list in batches, validates them, and compares them with the stored bookings.
///
/// Two kinds of rows are returned last, because they can be decided only at the end of the file: the members of groups,
/// and rows that resemble a booking, which may turn out to belong to a later row.
struct CheckedRows {
    /// Beyond this number, a row that resembles a booking is decided at once, which holds it back in case of doubt.
    private static let maxDeferred = 5_000

    private var reader: ListReader
    private var rows: ImportRows
    /// Nil if the services are not asked.
    var matcher: RowMatcher?
    /// The value of `--rejected`.
    var retriesRejected = false
    /// Nil without `--groups`.
    private var groups: RowGroups?
    private var deferred: [ImportItem] = []
    private var isAtEnd = false
    /// For looking up destinations and flights; nil in a dry run.
    private let client: BookingClient?
    private let timeout: Duration

    /// The fraction of the file that has been read; nil if the file's size is unknown.
    var fractionRead: Double? { reader.fractionRead }

    init(_ reader: ListReader, _ rows: ImportRows, hasGroups: Bool, _ client: BookingClient?, timeout: Duration) {
        self.reader = reader
        self.rows = rows
        groups = hasGroups ? RowGroups() : nil
        self.client = client
        self.timeout = timeout
    }

    /// Returns the next batch, which may be empty. Returns nil at the end of the file, or if the task is cancelled.
    mutating func next() async throws(ImportFailure) -> [ImportItem]? {
        if isAtEnd {
            guard !Task.isCancelled, let group = groups?.takeGroup() else { return nil }
            let party = group.items { decided($0) }
            return selected(party)
        }
        let records = try await reader.next()
        // A cancelled read may end within a row, or within a group.
        if Task.isCancelled { return nil }
        guard let records else {
            isAtEnd = true
            groups?.finish()
            let items = deferred
            return items.flatMap { selected(single: $0) }
        }
        if let client {
            try await rows.lookup.fetchDepartures(
                Set(records.compactMap(\.values.flightForAge)), from: client, timeout: timeout)
        }
        var checked = records.map { rows.take($0) }
        try await matcher?.match(&checked, reading: rows.read)
        var items: [ImportItem] = []
        for (record, item) in zip(records, checked) where groups?.keeps(record, item) != true {
            if item.isProvisional, deferred.count < Self.maxDeferred {
                deferred.append(item)
            } else {
                items += selected(single: item)
            }
        }
        return items
    }

    private mutating func decided(_ item: ImportItem) -> ImportItem {
        matcher?.decided(item, retriesRejected: retriesRejected) ?? item
    }

    private mutating func selected(single item: ImportItem) -> [ImportItem] {
        let item = decided(item)
        return selected([item])
    }

    /// Decides which rows of a party are sent. A party is a group, or a single row.
    ///
    /// A rejected row is sent again only with `--rejected`, or with a corrected row of its group. `--rejected` sends no
    /// other party.
    private func selected(_ party: [ImportItem]) -> [ImportItem] {
        let rows = party.compactMap { if case .row(let row) = $0 { row } else { nil } }
        if rows.contains(where: { $0.isSent(retryingRejected: retriesRejected) }) { return party }
        return party.map { item in
            guard case .row(let row) = item else { return item }
            return row.rejection.map { .stored(row, $0) } ?? .unrequested(row)
        }
    }
}
