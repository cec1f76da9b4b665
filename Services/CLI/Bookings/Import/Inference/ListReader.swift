/// A list whose columns are judged, and about which nothing is open that would stop a script.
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

/// Reads the records of a judged list from its start.
struct ListReader {
    private let list: InferredList
    private var tables: TableReader
    private var current: (layout: Layout, records: RecordReader)?
    private var serial = 0

    /// How much was read, from 0 to 1; nil where the size is not known.
    var fractionRead: Double? { tables.source.fractionRead }

    /// - Parameter isLast: whether the file is not read again afterwards.
    init(_ file: ImportFile, _ list: InferredList, isLastPass: Bool) async throws(ImportFailure) {
        self.list = list
        tables = try await TableReader(file, list.rules)
        if isLastPass { file.stopBuffering() }
    }

    /// The next records, which may be none yet; nil at the end.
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

    /// Judges the columns again with rows that the survey has not seen.
    private func reinfer(_ layout: Layout, with rows: TableRows) throws(ImportFailure) -> Layout {
        var table = layout.table
        table.add(rows)
        // Judging is slow, and most rows bring nothing new.
        if table.distinctCount == layout.table.distinctCount { return layout }
        let updated = Layout(table, list.rules)
        let blocking = updated.questions(flights: []).filter(\.isBlocking)
        if !blocking.isEmpty { throw ImportFailure(blocking) }
        return updated
    }
}
