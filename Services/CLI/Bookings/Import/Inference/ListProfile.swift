/// The result of the first pass over a file: a profile of each table, from which the column roles are inferred.
struct ListProfile: Sendable {
    private(set) var tables: [TableProfile] = []
    private(set) var skippedSheets: [SkippedSheet] = []
    /// Notes on what the reader has guessed, such as the keys that hold the rows.
    private(set) var notes: [String] = []
    /// False if only the start of a long or slow pipe was profiled. ``ListReader`` then checks the remaining rows as
    /// they arrive.
    private(set) var isComplete = true
    private(set) var separator = UInt8(ascii: ",")

    /// - Parameter readsWholePipe: whether to read a pipe to its end, however long that takes.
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
