import CarameloClient
import CarameloContract

/// Finds the rows that an earlier import has stored while another spelling of their destination was registered.
///
/// Such a row takes the stored id and spelling, so that booking-intake recognises it as a duplicate.
struct EarlierImports: Sendable {
    let client: BookingClient
    let timeout: Duration
    /// Whether rejected rows will be requested again, and therefore need the registered spelling.
    let retriesRejected: Bool

    /// - Throws: if a query fails, because the row might then be booked twice.
    func match(_ items: inout [ImportItem]) async throws(ImportFailure) {
        let candidates = items.indices.compactMap { index -> (Int, ImportRow)? in
            guard case .row(let row) = items[index], !row.possibleIDs.isEmpty else { return nil }
            return (index, row)
        }
        for start in stride(from: 0, to: candidates.count, by: ImportOutcomes.maxConcurrentQueries) {
            let tasks = candidates[start...].prefix(ImportOutcomes.maxConcurrentQueries).map { index, row in
                (index, Task { try await asStored(row) })
            }
            do {
                for (index, task) in tasks { items[index] = .row(try await task.value) }
            } catch {
                throw ImportFailure(error as? ClientError ?? .closed)
            }
        }
    }

    private func asStored(_ row: ImportRow) async throws(ClientError) -> ImportRow {
        var row = row
        for id in row.possibleIDs {
            guard let stored = try await client.storedRequest(id, timeout: timeout) else { continue }
            row.request.requestID = id
            if case .decided(let outcome) = stored, outcome.status != .rejected || !retriesRejected,
                let destination = outcome.destination, destination.folded == row.request.destination.folded
            {
                row.request.destination = destination
            }
            break
        }
        return row
    }
}
