import CarameloContract

/// Validates rows, compares them with the earlier rows of the file, and gives them their ids.
struct ImportRows {
    /// The destinations and departures that the services have reported; empty in a dry run.
    var lookup = ImportLookup()
    private let batch: String
    private let rules: ListRules
    /// Whether the file's ids are another system's booking numbers, as opposed to request ids.
    private let hasNumbers: Bool
    /// The first line and the number of rows for each passenger and journey.
    private var passengers = HashTable<(line: UInt32, count: UInt32)>()
    /// The first line with each of the file's ids, and a short hash of that row.
    private var firstUses = HashTable<(line: UInt32, contents: UInt32)>()

    init(_ list: InferredList, batch: String) {
        self.batch = batch
        rules = list.rules
        hasNumbers = list.layouts.flatMap { $0.columns(of: .requestID) }.contains { $0.heading.exactRole == nil }
    }

    mutating func take(_ record: ImportRecord) -> ImportItem {
        guard record.disposition == .accepted else { return .excluded(record) }
        let item = read(record)
        guard case .row(var row) = item else { return item }
        let contents = row.identity.hash
        var isCompanion = false
        var equalLine: Int?
        if let id = row.fileID {
            let first = firstUse(of: ImportHash(id.text), contents, row.location)
            if case .exact = id, let first {
                if first.isEqual { return .repeated(row, firstLine: first.line) }
                return .problem(record, "request_id \(id.text) belongs to another request in line \(first.line)")
            }
            if let first {
                isCompanion = true
                let key = ImportHash(id.text, contents.digits)
                equalLine = first.isEqual ? first.line : firstUse(of: key, contents, row.location)?.line
            }
        }
        let request = row.request
        let key =
            row.isExclusive
            ? ImportHash(request.flightID, request.passengerName.normalForm, String(request.passengerAge)) : contents
        let earlier = passengers[key]
        passengers.set((earlier?.line ?? UInt32(clamping: row.location.line), (earlier?.count ?? 0) + 1), for: key)
        row.identity.rank = Int(earlier?.count ?? 0)
        row.request.requestID =
            row.fileID.map { isCompanion ? row.companionID(of: $0.text) : $0.text } ?? row.identity.id
        // Without a flight, different ids in the file denote different sales.
        if row.isExclusive || row.fileID == nil { equalLine = earlier.map { Int($0.line) } }
        guard let equalLine, !row.allowsDuplicates else { return .row(row) }
        return .duplicate(row, firstLine: equalLine)
    }

    /// Validates a record, whatever its disposition, without regard to the other rows.
    /// - Returns: a row that has no generated id yet, or a problem.
    func read(_ record: ImportRecord) -> ImportItem {
        var values = record.values
        let id = values.text(.requestID).cleaned
        let hasID = !id.isEmpty && !id.isPlaceholder
        let order = rules.options.dates
        do {
            let sale = rules.purpose == .history ? PastSaleReader.read(&values, order: order) : nil
            // A row without an id gets a temporary id, so that the contract's validation accepts it.
            let result = try RequestReader.read(
                values, id: hasID ? id : "-", lookup: lookup, order: order, travelDay: sale?.day)
            let problems = [sale?.problem, result.problem].compactMap(\.self)
            guard case .request(let request, let birthDate) = result, problems.isEmpty else {
                return .problem(record, problems.joined(separator: "; "))
            }
            let identity = RowIdentity(
                ticket: Ticket(request, sale: sale?.sale), typedDestination: values.text(.destination).cleaned,
                namesake: lookup.hasNamesake(request.destination) ? request.destination : nil, birthDate: birthDate,
                expiresAt: request.expiresAt, batch: batch)
            var row = ImportRow(location: record.location, request: request, identity: identity)
            if hasID { row.fileID = hasNumbers ? .number(id) : .exact(id) }
            row.allowsDuplicates = rules.allowsDuplicates || values[.passengerName] == rules.defaults[.passengerName]
            if row.isExclusive { row.request.unlessSeated = true }
            row.addContact(from: values)
            return .row(row)
        } catch {
            return .problem(record, "\(error.detail), not \(id.shown)")
        }
    }

    /// Returns the earlier row that has used a key. If there is none, this row becomes the first.
    private mutating func firstUse(of key: ImportHash, _ contents: ImportHash, _ location: RowLocation)
        -> (line: Int, isEqual: Bool)?
    {
        let contents = UInt32(truncatingIfNeeded: contents.value)
        if let first = firstUses[key] { return (Int(first.line), first.contents == contents) }
        firstUses.set((UInt32(clamping: location.line), contents), for: key)
        return nil
    }
}

extension ImportRow {
    /// The id for a row whose booking number another request has taken.
    func companionID(of number: String) -> String { Self.companionID(of: number, identity.hash) }

    /// The id that release 1.4 gave such a row.
    func formerCompanionID(of number: String) -> String {
        Self.companionID(of: number, ImportHash(request.passengerName.normalForm))
    }

    /// The start of all ids that are derived from a booking number. An id has at most 64 characters.
    static func companionPrefix(of number: String) -> String { number.prefix(55) + "-" }

    private static func companionID(of number: String, _ hash: ImportHash) -> String {
        companionPrefix(of: number) + hash.digits.suffix(8)
    }
}
