import CarameloClient
import CarameloContract

/// The requests of one row: the first, and the retries that `--rejected` made.
///
/// A `request_id` can never be reused. So a retry gets an id derived from the previous one
/// (``ImportHash/retryID(after:)``). Every import derives the same id, and the row is booked once.
struct RequestChain: Sendable {
    /// The latest outcome; nil where there is none yet.
    private(set) var outcome: BookingOutcome?
    /// The id of the next request.
    private(set) var nextID: String
    /// Whether the next request was made already, and is not decided yet.
    private(set) var isPending = false

    /// Whether the row was never requested.
    var isUnknown: Bool { outcome == nil && !isPending }
    /// Whether its latest request was rejected.
    var isRejected: Bool { outcome?.status == .rejected && !isPending }

    /// Queries the requests of the chain in order.
    /// - Parameter requestID: the row's id.
    init(from requestID: String, _ client: BookingClient, timeout: Duration) async throws(ClientError) {
        nextID = requestID
        repeat {
            switch try await client.ask(BookingQuery(requestID: nextID), timeout: timeout) {
            case .answered(.decided(let decided)):
                outcome = decided
                nextID = ImportHash.retryID(after: nextID)
            case .answered(.pending):
                isPending = true
                return
            case .failed(let reply):
                if reply.code == .notFound { return }
                throw .unreadable("query.booking was refused: \(reply.detail ?? "")")
            }
        } while outcome?.status == .rejected
    }

    /// Why `--rejected` leaves the row alone; nil where it is to be requested again.
    private var skipped: ImportTally.Skipped? {
        if isPending { return .pending }
        switch outcome?.status {
        case .rejected: return nil
        case .confirmed: return .booked
        case .cancelled: return .cancelled
        case nil: return .unknown
        }
    }
}

extension RequestChain {
    /// For `--rejected`: the rows whose latest request was rejected, under their next ids. The others are noted as
    /// skipped. The corrected row of a rejected group was never requested, and goes with the rest of its group.
    static func chooseRejected(
        _ rows: [ImportRow], _ client: BookingClient, _ state: ImportState, timeout: Duration
    ) async throws(ImportFailure) -> [ImportRow] {
        var chains: [RequestChain] = []
        for start in stride(from: 0, to: rows.count, by: ImportOutcomes.maxConcurrentQueries) {
            chains += try await Self.chains(
                of: rows[start...].prefix(ImportOutcomes.maxConcurrentQueries), client, timeout: timeout)
        }
        let group = { (row: ImportRow) in [row.location.sheet, row.groupID] }
        let rejectedGroups = Set(zip(rows, chains).filter { $0.groupID != nil && $1.isRejected }.map { group($0.0) })
        var chosen: [ImportRow] = []
        for (row, chain) in zip(rows, chains) {
            if let reason = chain.skipped, !(chain.isUnknown && rejectedGroups.contains(group(row))) {
                await state.skip(row, reason)
            } else {
                chosen.append(row.renamed(chain.nextID))
            }
        }
        return chosen
    }

    /// The chains of some rows, in their order.
    private static func chains(
        of rows: ArraySlice<ImportRow>, _ client: BookingClient, timeout: Duration
    ) async throws(ImportFailure) -> [RequestChain] {
        do {
            let found = try await withThrowingTaskGroup(of: (Int, RequestChain).self) { group in
                for (index, row) in rows.enumerated() {
                    group.addTask {
                        (index, try await RequestChain(from: row.request.requestID, client, timeout: timeout))
                    }
                }
                return try await group.reduce(into: [(Int, RequestChain)]()) { $0.append($1) }
            }
            return found.sorted { $0.0 < $1.0 }.map(\.1)
        } catch {
            throw ImportFailure(error as? ClientError ?? .closed)
        }
    }
}
