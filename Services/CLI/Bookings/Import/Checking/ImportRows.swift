import CarameloContract

/// Validates and deduplicates rows before anything is sent, and generates missing ids.
///
/// A generated id depends only on the row's ``RowIdentity``. So importing a file again, even in another spelling,
/// resumes the import without booking anything twice.
///
/// Finding duplicates and reused ids takes about 55 bytes per row.
struct ImportRows {
    private struct FirstUse {
        /// The content hash, truncated to save memory. That is enough, because only rows with the same id are compared.
        let contents: UInt32
        let name: UInt32
        let line: UInt32
    }

    /// The destinations and departures that the services have reported; empty in a dry run.
    var lookup = ImportLookup()
    private let batch: String
    private let order: ImportDate.Order?
    /// Whether the rows are bookings that another system has confirmed.
    private let isHistory: Bool
    /// Whether equal rows are separate bookings. That is the case with `--doubles`, and if `--set` supplies the
    /// passenger's name, because the rows of different passengers can then be equal.
    let allowsDuplicates: Bool
    /// Whether the ids are another system's booking numbers, which the members of a family may share.
    private let sharesIDs: Bool
    private struct EqualRows {
        let line: UInt32
        /// The hash of the first row's spelling, truncated to save memory.
        let spelling: UInt32
        var count: UInt32
    }
    /// The first line and the count of each set of equal rows, keyed by the hash in the id of the first row. The
    /// dictionary is sharded by ``ImportHash/shard``, because a dictionary is copied whenever it grows.
    private var equalRows = [[ImportHash: EqualRows]](repeating: [:], count: ImportHash.shardCount)
    /// The number of rows with each spelling, without the first row of each set of equal rows.
    private var repeatedSpellings: [ImportHash: Int] = [:]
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

    /// Validates a record, assigns its id, and compares it with the earlier rows.
    mutating func take(_ record: ImportRecord) -> ImportItem {
        guard record.disposition == .accepted else { return .excluded(record) }
        var values = record.values
        let id = values.text(.requestID).cleaned
        let hasOwnID = !id.isEmpty && !id.isPlaceholder
        do {
            let sale = isHistory ? PastSaleReader.read(&values, order: order) : nil
            // A row without an id gets a temporary id, so that the contract's validation accepts it.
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
            let typed = values.text(.destination).cleaned
            guard hasOwnID else {
                let identity = RowIdentity(
                    request: request, typedDestination: typed, birthDate: birthDate, sale: row.pastSale, batch: batch)
                return assignID(to: row, identity)
            }
            if lookup.hasOtherSpelling(of: typed) { row.possibleIDs = [id] }
            return checkID(row, record)
        } catch {
            return .problem(record, "\(error.detail), not \(id.shown)")
        }
    }

    /// Generates the id of a row that has none, and detects duplicates of earlier rows.
    private mutating func assignID(to row: ImportRow, _ identity: RowIdentity) -> ImportItem {
        let destination = row.request.destination
        let namesake = lookup.hasNamesake(destination) ? destination : nil
        let first = identity.hash(namesake: namesake)
        let spelling = identity.formerHash(destination: destination)
        let shortSpelling = UInt32(truncatingIfNeeded: spelling.hashValue)
        let earlier = equalRows[first.shard][first]
        var identity = identity
        if let earlier {
            identity.rank = Int(earlier.count)
            identity.formerRank = repeatedSpellings[spelling, default: 0] + (earlier.spelling == shortSpelling ? 1 : 0)
            repeatedSpellings[spelling, default: 0] += 1
        }
        let line = UInt32(clamping: row.location.line)
        equalRows[first.shard][first, default: EqualRows(line: line, spelling: shortSpelling, count: 0)].count += 1
        var identified = row.renamed(identity.id(earlier == nil ? first : identity.hash(namesake: namesake)))
        identified.identity = identity
        guard let earlier, !allowsDuplicates else { return .row(identified) }
        return .duplicate(identified, firstLine: Int(earlier.line))
    }

    /// Whether this import has generated the id for an earlier row. Of several equal rows, only the first counts.
    func hasGenerated(id requestID: String) -> Bool {
        ImportHash(inID: requestID).map { equalRows[$0.shard][$0] != nil } ?? false
    }

    /// Compares a row with the first row that has the same id.
    private mutating func checkID(_ row: ImportRow, _ record: ImportRecord) -> ImportItem {
        let id = row.request.requestID
        var hash = ImportHash()
        hash.add(id)
        var name = ImportHash()
        if sharesIDs { name.add(row.request.passengerName.normalForm) }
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
        // A second passenger shares the booking number, so a hash of the name is appended. An id has at most 64
        // characters.
        func sharedID(_ name: ImportHash) -> String { "\(id.prefix(55))-\(name.digits.suffix(8))" }
        var renamed = row.renamed(sharedID(name))
        var formerName = ImportHash()
        formerName.add(row.request.passengerName.foldedForIDs)
        if formerName != name || !row.possibleIDs.isEmpty {
            renamed.possibleIDs = [sharedID(name), sharedID(formerName)].distinct
        }
        return checkID(renamed, record)
    }
}
