/// An input file together with the inferred layout of each of its tables.
struct InferredList: Sendable {
    let profile: ListProfile
    let rules: ListRules
    let layouts: [Layout]

    init(_ profile: ListProfile, _ rules: ListRules) {
        self.profile = profile
        self.rules = rules
        layouts = profile.tables.map { Layout($0, rules) }
    }
}

/// Reads the records of a list in batches, from the start of the file.
struct ListReader {
    private let list: InferredList
    private var tables: TableReader
    private var current: (layout: Layout, records: RecordReader)?
    private var serial = 0

    /// The fraction of the file that has been read; nil if the file's size is unknown.
    var fractionRead: Double? { tables.source.fractionRead }

    /// - Parameter isLastPass: whether this is the last pass, after which piped input need not be buffered.
    init(_ file: ImportFile, _ list: InferredList, isLastPass: Bool) async throws(ImportFailure) {
        self.list = list
        tables = try await TableReader(file, list.rules)
        if isLastPass { file.stopBuffering() }
    }

    /// Returns the next batch, which may be empty; nil at the end of the file.
    mutating func next() async throws(ImportFailure) -> [ImportRecord]? {
        guard let found = try await tables.next() else { return nil }
        let sheet = found.header.sheet
        if current == nil || current?.layout.table.header.sheet != sheet {
            current = list.layouts.first { $0.table.header.sheet == sheet }.map { ($0, RecordReader($0)) }
        }
        guard var (layout, reader) = current,
            !list.profile.isComplete || layout.table.header.names.starts(with: found.header.names)
        else { throw ImportFailure("the file changed while it was being read") }
        if !list.profile.isComplete, !found.rows.isEmpty {
            layout = try reinfer(layout, with: found)
            let caption = reader.caption
            reader = RecordReader(layout)
            reader.caption = caption
        }
        var records: [ImportRecord] = []
        for row in found.rows {
            let location = RowLocation(line: row.line, sheet: list.layouts.count > 1 ? sheet : nil, serial: serial)
            records.append(reader.record(row, at: location))
            serial += 1
        }
        current = (layout, reader)
        return records
    }

    /// Infers the layout again, including rows that the first pass has not seen.
    /// - Throws: if the new rows raise a blocking question.
    private func reinfer(_ layout: Layout, with rows: TableRows) throws(ImportFailure) -> Layout {
        var table = layout.table
        table.add(rows)
        // Inference is slow, so it is skipped if the rows add no new column, value or caption.
        if table.distinctCount == layout.table.distinctCount { return layout }
        let updated = Layout(table, list.rules)
        let blocking = updated.questions(flights: []).filter(\.isBlocking)
        if !blocking.isEmpty { throw ImportFailure(blocking) }
        return updated
    }
}
