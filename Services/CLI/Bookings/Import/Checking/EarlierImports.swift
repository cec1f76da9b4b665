import CarameloClient
import CarameloContract

/// Finds the rows that an earlier import has stored, possibly with another spelling or under an id of an earlier
/// release. Such a row takes the stored id, and is not sent again.
struct EarlierImports: Sendable {
    private typealias Match = RowSearch.Match

    /// Guessing a row's earlier spelling takes up to dozens of queries, so it ends after this many rows without a match.
    private static let guessedRows = 200
    /// The number of rows that are looked up concurrently.
    private static let batchSize = 200

    private let search: RowSearch
    private var lookup: ImportLookup { search.lookup }
    /// The stored ids that belong to rows of this file, as hash values to save memory.
    private var claimed: Set<Int> = []
    private var remainingGuesses = guessedRows

    init(_ search: RowSearch) { self.search = search }

    /// Whether a stored request belongs to a row that has been read.
    func hasMatched(id: String) -> Bool { ImportHash(inID: id).map { claimed.contains($0.hashValue) } ?? false }

    /// - Throws: if a query fails, because the row might then be booked twice.
    mutating func match(_ items: inout [ImportItem], of records: [ImportRecord]) async throws(ImportFailure) {
        let rows = items.enumerated().compactMap { index, item in item.validRow.map { (index: index, row: $0) } }
        if !lookup.hasDestinations, rows.contains(where: { $0.row.identity != nil }) {
            let advice = "try again later, or add --no-wait to queue rows that were never imported"
            throw ImportFailure("booking-intake has not answered, so earlier imports are unknown: \(advice)", status: 2)
        }
        for start in stride(from: 0, to: rows.count, by: Self.batchSize) {
            let batch = rows[start...].prefix(Self.batchSize)
            let tasks = batch.map { [search, guesses = remainingGuesses > 0] index, row in
                let task = Task {
                    (try await search.withStoredID(row), try await search.matches(of: row, guessing: guesses))
                }
                return (index, task)
            }
            remainingGuesses -= batch.count
            do {
                for (index, task) in tasks {
                    let (row, matches) = try await task.value
                    items[index] = resolve(items[index], row, records[index], matches)
                }
            } catch {
                throw ImportFailure(error as? ClientError ?? .closed)
            }
        }
    }

    private mutating func resolve(_ item: ImportItem, _ row: ImportRow, _ record: ImportRecord, _ matches: [Match])
        -> ImportItem
    {
        guard let identity = row.identity else { return .row(row) }
        let typedHash = identity.formerHash(destination: identity.typedDestination)
        let unclaimed = matches.filter { !claimed.contains($0.hash.hashValue) }
        let own = unclaimed.filter {
            $0.hash == typedHash || !lookup.areNamesakes(row.request.destination, $0.chain.outcome?.destination)
        }
        guard let match = own.first(where: { !$0.chain.isRejected }) ?? own.first else {
            // This id dates from before the namesake was registered, when both spellings meant the same destination.
            let earlier = unclaimed.first { $0.hash == identity.hash(namesake: nil) && !$0.chain.isRejected }
            guard let destination = earlier?.chain.outcome?.destination else { return item }
            return .problem(
                record,
                "the same row was booked to \(destination.shown) before \(row.request.destination.shown) was registered: "
                    + "write that spelling, or give the row a request_id for a separate booking")
        }
        claimed.insert(match.hash.hashValue)
        if match.isGuess { remainingGuesses = .max }
        let stored = asStored(row, identity, match)
        guard case .duplicate(_, let firstLine) = item else { return .row(stored) }
        // Earlier releases booked rows separately if their spellings differed.
        return identity.formerRank == 0 && stored.isStored ? .row(stored) : .duplicate(stored, firstLine: firstLine)
    }

    private func asStored(_ row: ImportRow, _ identity: RowIdentity, _ match: Match) -> ImportRow {
        let outcome = match.chain.outcome
        // Correcting a row requests it again, even if the correction does not change its id.
        if match.chain.isRejected, !search.retriesRejected, outcome?.reason == .unknownDestination,
            outcome?.destination != identity.typedDestination, lookup.isRegistered(row.request.destination)
        {
            return row.renamed(match.chain.nextID)
        }
        var row = row.renamed(identity.id(match.hash))
        row.isStored = true
        if match.chain.isRejected { return row }
        // The report must have the stored spellings, because its rows are compared with the bookings when it is imported.
        row.request.passengerName.adopt(spelling: outcome?.passengerName)
        row.request.destination.adopt(spelling: outcome?.destination)
        return row
    }
}
