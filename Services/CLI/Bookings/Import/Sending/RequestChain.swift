import CarameloClient
import CarameloContract

/// The state of one row's requests: the original request, and the retries that `--rejected` has sent.
///
/// A `request_id` can never be reused. So a retry gets an id derived from the previous one
/// (``ImportHash/retryID(after:)``). Every import derives the same id, and the row is booked once.
struct RequestChain: Sendable {
    /// The latest outcome; nil if no request has been decided yet.
    private(set) var outcome: BookingOutcome?
    /// The id of the next request.
    private(set) var nextID: String
    /// Whether the request with ``nextID`` has already been sent and is still pending.
    private(set) var isPending = false

    /// Whether the row was never requested.
    var isUnknown: Bool { outcome == nil && !isPending }
    /// Whether the row's latest request was rejected.
    var isRejected: Bool { outcome?.status == .rejected && !isPending }

    /// Queries the requests of the chain in order.
    /// - Parameter requestID: the row's id.
    init(from requestID: String, _ client: BookingClient, timeout: Duration) async throws(ClientError) {
        nextID = requestID
        repeat {
            switch try await client.storedRequest(nextID, timeout: timeout) {
            case .decided(let decided):
                outcome = decided
                nextID = ImportHash.retryID(after: nextID)
            case .pending:
                isPending = true
                return
            case nil: return
            }
        } while outcome?.status == .rejected
    }

    /// The reason why `--rejected` skips the row; nil if the row should be requested again.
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
    /// Returns the rows whose latest request was rejected, with the ids for their retries, and reports the other rows
    /// as skipped. A corrected row of a rejected group is also returned: it has a new id that was never requested, but
    /// must be sent with its group.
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

    /// Queries the chains concurrently, and returns them in the order of the rows.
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

extension BookingClient {
    /// The state of a request; nil if it is not stored.
    func storedRequest(_ id: String, timeout: Duration) async throws(ClientError) -> BookingStatus? {
        switch try await ask(BookingQuery(requestID: id), timeout: timeout) {
        case .answered(let status): return status
        case .failed(let reply) where reply.code == .notFound: return nil
        case .failed(let reply): throw .unreadable("query.booking was refused: \(reply.detail ?? "")")
        }
    }
}
