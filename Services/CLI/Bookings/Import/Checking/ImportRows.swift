import CarameloContract

/// Validates and deduplicates rows before anything is sent, and generates missing ids.
///
/// A generated id is `import-` (or `history-` with `--history`) plus an ``ImportHash`` of the row's contents and of the
/// number of equal rows before it. So a file always gets the same ids, and importing it again resumes the import
/// without booking anything twice. Finding duplicates and reused ids takes about 45 bytes per row.
struct ImportRows {
    private struct FirstUse {
        /// Half of the content's hash, to save memory: only rows with the same id are compared.
        let contents: UInt32
        let name: UInt32
        let line: UInt32
    }

    /// Empty in a dry run.
    var lookup = ImportLookup()
    private let batch: String
    private let order: ImportDate.Order?
    /// Whether the rows are bookings that another system has confirmed.
    private let isHistory: Bool
    /// Whether equal rows are separate bookings: with `--doubles`, and if `--set` supplies the passenger's name, since
    /// rows then look alike whoever travels.
    let allowsDuplicates: Bool
    /// Whether the ids are another system's numbers, one of which may stand for a family.
    private let sharesIDs: Bool
    private struct EqualRows {
        let line: UInt32
        var count: UInt32
    }
    /// The first line and the count of equal rows, by the hash in the first one's id. Sharded by ``ImportHash/shard``,
    /// because a dictionary is copied whenever it grows.
    private var equalRows = [[ImportHash: EqualRows]](repeating: [:], count: ImportHash.shardCount)

    /// The first use of each id that the file supplies.
    private var firstUses = [[ImportHash: FirstUse]](repeating: [:], count: ImportHash.shardCount)

    init(_ list: InferredList, batch: String) {
        let rules = list.rules
        self.batch = batch
        allowsDuplicates = rules.allowsDuplicates || rules.defaults[.passengerName] != nil
        order = rules.options.dates
        isHistory = rules.purpose == .history
        sharesIDs = list.layouts.flatMap { $0.columns(of: .requestID) }.contains { $0.heading.exactRole == nil }
    }

    mutating func take(_ record: ImportRecord) -> ImportItem {
        guard record.disposition == .accepted else { return .excluded(record) }
        var values = record.values
        let id = values.text(.requestID).cleaned
        let hasOwnID = !id.isEmpty && !id.isPlaceholder
        do {
            let sale = isHistory ? PastSaleReader.read(&values, order: order) : nil
            // A row without an id gets a temporary one, to be checked by the same rules.
            let result = try RequestReader.read(
                values, id: hasOwnID ? id : "-", lookup: lookup, order: order, travelDay: sale?.day)
            let problems = [sale?.problem, result.problem].compactMap(\.self)
            guard case .request(let request, let birthDate) = result, problems.isEmpty else {
                return .problem(record, problems.joined(separator: "; "))
            }
            var row = ImportRow(
                location: record.location, request: request, hasOwnID: hasOwnID, hasBirthDate: birthDate != nil)
            row.pastSale = sale?.sale
            row.addContact(from: values)
            return hasOwnID ? checkID(row, record) : assignID(to: row, birthDate: birthDate)
        } catch {
            return .problem(record, "\(error.detail), not \(id.shown)")
        }
    }

    /// Gives an id to a row without one.
    private mutating func assignID(to row: ImportRow, birthDate: Day?) -> ImportItem {
        var hash = row.request.importHash(batch: batch, birthDate: birthDate)
        row.pastSale?.add(to: &hash)
        var first = hash
        first.add(0)
        let earlier = equalRows[first.shard][first]
        equalRows[first.shard][first] = EqualRows(
            line: earlier?.line ?? UInt32(clamping: row.location.line), count: (earlier?.count ?? 0) + 1)
        hash.add(Int(earlier?.count ?? 0))
        let identified = row.renamed((isHistory ? "history-" : "import-") + hash.digits)
        guard let earlier, !allowsDuplicates else { return .row(identified) }
        return .duplicate(identified, firstLine: Int(earlier.line))
    }

    /// Whether an id is that of an earlier row.
    func hasGenerated(id requestID: String) -> Bool {
        ImportHash(inID: requestID).map { equalRows[$0.shard][$0] != nil } ?? false
    }

    /// Compares a row with the first one that has its id.
    private mutating func checkID(_ row: ImportRow, _ record: ImportRecord) -> ImportItem {
        let id = row.request.requestID
        var hash = ImportHash()
        hash.add(id)
        var name = ImportHash()
        if sharesIDs { name.add(row.request.passengerName.folded) }
        let use = FirstUse(
            contents: UInt32(truncatingIfNeeded: row.record?.contentHash ?? row.request.contentHash),
            name: UInt32(truncatingIfNeeded: name.value), line: UInt32(clamping: row.location.line))
        guard let first = firstUses[hash.shard][hash] else {
            firstUses[hash.shard][hash] = use
            return .row(row)
        }
        if first.contents == use.contents { return .repeated(row, firstLine: Int(first.line)) }
        guard first.name != use.name, row.hasOwnID else {
            return .problem(record, "request_id \(id) belongs to another request in line \(first.line)")
        }
        // Another passenger under the same number. An id has at most 64 characters.
        return checkID(row.renamed("\(id.prefix(55))-\(name.digits.suffix(8))"), record)
    }
}
