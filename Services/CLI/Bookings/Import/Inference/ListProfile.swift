/// The first reading of a file: what its tables hold, before anything is sent.
struct ListProfile: Sendable {
    private(set) var tables: [TableProfile] = []
    private(set) var skippedSheets: [SkippedSheet] = []
    /// What had to be guessed.
    private(set) var notes: [String] = []
    /// False for a pipe that is long or slow. Its later rows are judged as they come.
    private(set) var isComplete = true
    private(set) var separator = UInt8(ascii: ",")

    /// - Parameter isPatient: whether to wait for the end of a pipe in any case.
    init(_ file: ImportFile, _ rules: ListRules, readsWholePipe: Bool) async throws(ImportFailure) {
        var reader = try await TableReader(file, rules)
        var hasRows = false
        while let found = try await reader.next() {
            if tables.isEmpty || tables.last?.header.sheet != found.header.sheet {
                tables.append(TableProfile(found.header))
            }
            tables[tables.count - 1].add(found)
            hasRows = hasRows || !found.rows.isEmpty
            if file.isPreviewComplete, !readsWholePipe, hasRows, !found.isLast {
                isComplete = false
                break
            }
        }
        notes = reader.source.notes
        separator = reader.source.separator
        skippedSheets = try (reader.source as? WorkbookRows)?.skippedSheets() ?? []
        if tables.isEmpty, skippedSheets.isEmpty { throw .empty }
    }
}
