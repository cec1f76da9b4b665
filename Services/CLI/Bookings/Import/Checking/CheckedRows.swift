import CarameloClient

/// Reads and validates the rows of a list in batches. With `--groups`, the rows of groups are returned last, because a
/// group is complete only at the end of the file.
struct CheckedRows {
    private var reader: ListReader
    var rows: ImportRows
    /// Nil unless the rows will be sent.
    var earlierImports: EarlierImports?
    /// Nil without `--groups`, and after the groups have been returned.
    private var groups: RowGroups?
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

    /// Whether a request id belongs to a row that has been read.
    func hasRow(withID id: String) -> Bool { rows.hasGenerated(id: id) || earlierImports?.hasMatched(id: id) == true }

    /// Returns the next batch, which may be empty. Returns nil at the end of the file, or if the task is cancelled.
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
        var checked = records.map { rows.take($0) }
        try await earlierImports?.match(&checked, of: records)
        var items: [ImportItem] = []
        for (record, item) in zip(records, checked) {
            if groups == nil {
                items.append(item)
            } else if let single = groups?.add(record, item) {
                items.append(single)
            }
        }
        return items
    }
}
