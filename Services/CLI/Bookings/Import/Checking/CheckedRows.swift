import CarameloClient

/// Reads the rows of a judged list and checks them. The rows of groups come last.
struct CheckedRows {
    private var reader: ListReader
    var rows: ImportRows
    /// Nil without `--groups`, and once they are returned.
    private var groups: RowGroups?
    /// For looking up destinations and flights; nil in a dry run.
    private let client: BookingClient?
    private let timeout: Duration

    /// How much was read, from 0 to 1; nil where the size is not known.
    var fractionRead: Double? { reader.fractionRead }

    init(_ reader: ListReader, _ rows: ImportRows, hasGroups: Bool, _ client: BookingClient?, timeout: Duration) {
        self.reader = reader
        self.rows = rows
        groups = hasGroups ? RowGroups() : nil
        self.client = client
        self.timeout = timeout
    }

    /// The next items, which may be none yet; nil at the end, and when the task is cancelled.
    mutating func next() async throws(ImportFailure) -> [ImportItem]? {
        let records = try await reader.next()
        // A cancelled read may end within a row, or within a group.
        if Task.isCancelled { return nil }
        guard let records else {
            defer { groups = nil }
            return groups?.finish()
        }
        if let client {
            await rows.lookup.fetchDepartures(
                Set(records.compactMap(\.values.flightForAge)), from: client, timeout: timeout)
        }
        var items: [ImportItem] = []
        for record in records {
            let item = rows.take(record)
            if groups == nil {
                items.append(item)
            } else if let single = groups?.add(record, item) {
                items.append(single)
            }
        }
        return items
    }
}
