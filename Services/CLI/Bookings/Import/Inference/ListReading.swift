/// A list whose columns are judged, and about which nothing is open that would stop a script.
struct JudgedList: Sendable {
    let survey: ListSurvey
    let rules: ListRules
    let layouts: [Layout]

    init(_ survey: ListSurvey, _ rules: ListRules) {
        self.survey = survey
        self.rules = rules
        layouts = survey.tables.map { Layout($0, rules) }
    }
}

/// Reads the records of a judged list from its start.
struct ListReading {
    private let list: JudgedList
    private var tables: TableReader
    private var current: (layout: Layout, records: RecordReader)?
    private var serial = 0

    /// How much was read, from 0 to 1; nil where the size is not known.
    var share: Double? { tables.source.share }

    /// - Parameter isLast: whether the file is not read again afterwards.
    init(_ file: ImportFile, _ list: JudgedList, isLast: Bool) async throws(ImportFailure) {
        self.list = list
        tables = try await TableReader(file, list.rules)
        if isLast { file.stopKeeping() }
    }

    /// The next records, which may be none yet; nil at the end.
    mutating func next() async throws(ImportFailure) -> [ImportRecord]? {
        guard let found = try await tables.next() else { return nil }
        let sheet = found.header.sheet
        if current == nil || current?.layout.table.header.sheet != sheet {
            current = list.layouts.first { $0.table.header.sheet == sheet }.map { ($0, RecordReader($0)) }
        }
        guard var (layout, reader) = current,
            !list.survey.isComplete || layout.table.header.names.starts(with: found.header.names)
        else { throw ImportFailure("the file changed while it was being read") }
        if !list.survey.isComplete, !found.rows.isEmpty {
            layout = try judge(layout, with: found)
            let caption = reader.caption
            reader = RecordReader(layout)
            reader.caption = caption
        }
        var records: [ImportRecord] = []
        for row in found.rows {
            let place = RowPlace(line: row.line, sheet: list.layouts.count > 1 ? sheet : nil, serial: serial)
            records.append(reader.record(row, at: place))
            serial += 1
        }
        current = (layout, reader)
        return records
    }

    /// Judges the columns again with rows that the survey has not seen.
    private func judge(_ layout: Layout, with rows: TableRows) throws(ImportFailure) -> Layout {
        var table = layout.table
        table.add(rows)
        // Judging is slow, and most rows bring nothing new.
        if table.variety == layout.table.variety { return layout }
        let judged = Layout(table, list.rules)
        let stopping = judged.questions(flights: []).filter(\.stops)
        if !stopping.isEmpty { throw ImportFailure(stopping) }
        return judged
    }
}
