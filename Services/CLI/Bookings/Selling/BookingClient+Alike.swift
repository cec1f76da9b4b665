import CarameloClient
import CarameloContract

/// Looks up the bookings that passengers may already have. A publisher's login finds only its own bookings.
extension BookingClient {
    /// Returns a result for each row. Many rows are divided among concurrent queries.
    /// - Parameter lastBooking: the highest booking number to search; nil for no limit.
    func bookings(like rows: [AlikeQuery.Row], upTo lastBooking: Int? = nil, timeout: Duration)
        async throws(ClientError) -> [AlikeAnswer.Result]
    {
        let queries = stride(from: 0, to: rows.count, by: AlikeQuery.maxRows).map { start in
            let rows = rows[start...].prefix(AlikeQuery.maxRows)
            return Task { try await self.results(of: rows, upTo: lastBooking, timeout: timeout) }
        }
        do {
            return try await withTaskCancellationHandler {
                var results: [AlikeAnswer.Result] = []
                for query in queries { results += try await query.value }
                return results
            } onCancel: {
                for query in queries { query.cancel() }
            }
        } catch {
            throw error as? ClientError ?? .closed
        }
    }

    func alike(_ query: AlikeQuery, timeout: Duration) async throws(ClientError) -> AlikeAnswer {
        try await alike(JSON.encode(query), timeout: timeout)
    }

    /// Repeats the query for the rows that did not fit into a message.
    private func results(of rows: ArraySlice<AlikeQuery.Row>, upTo lastBooking: Int?, timeout: Duration)
        async throws(ClientError) -> [AlikeAnswer.Result]
    {
        var results: [AlikeAnswer.Result] = []
        while results.count < rows.count {
            let body = Page.encode(Array(rows.dropFirst(results.count))) { AlikeQuery($0, upTo: lastBooking) }
            let answer = try await alike(body, timeout: timeout)
            if answer.results.isEmpty { throw .unreadable("the reply to \(RoutingKey.queryAlike) is empty") }
            results += answer.results
        }
        return results
    }

    private func alike(_ body: [UInt8], timeout: Duration) async throws(ClientError) -> AlikeAnswer {
        switch try Answer<AlikeAnswer>(await ask(RoutingKey.queryAlike, body, timeout: timeout)) {
        case .answered(let answer): return answer
        case .failed(let reply): throw .unreadable("\(RoutingKey.queryAlike) was refused: \(reply.reason)")
        }
    }
}
