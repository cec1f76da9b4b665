import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `query.alike`.
struct AlikeSearch: Sendable {
    let inbox: CommandInbox
    private var database: Database { inbox.database }

    /// The queries of one import are answered together, so that they read the bookings of a flight only once.
    func handle(_ queries: [Received<AlikeQuery>]) async throws -> [Disposition] {
        var dispositions: [Int: Disposition] = [:]
        let groups = Dictionary(grouping: queries.indices) {
            AlikeRows.Scope(publisher: queries[$0].publisher, lastBooking: queries[$0].message.lastBooking)
        }
        for (scope, indices) in groups {
            var results = try await results(of: indices.flatMap { queries[$0].message.rows }, in: scope)[...]
            for index in indices {
                let query = queries[index].message
                let progress = query.rows.isEmpty ? try await progress(since: query.since) : nil
                let body = Page.encode(Array(results.prefix(query.rows.count))) { AlikeAnswer($0, progress: progress) }
                results = results.dropFirst(query.rows.count)
                dispositions[index] = queries[index].reply(json: body)
            }
        }
        return queries.indices.compactMap { dispositions[$0] }
    }

    /// A search can't find a request that still waits in a queue, such as a row of an import that was just interrupted.
    private func progress(since: Timestamp?) async throws -> AlikeAnswer.Progress {
        let row = try await database.run(
            """
            SELECT \(milliseconds: "now()") AS now_ms, (\(BookingNumbers.last)) AS last,
                \(milliseconds: .drainedAt(QueueDrain.requestQueues)) AS drained_ms
            """)[0]
        let since = try since ?? row.time("now_ms")
        let isStored = try row.optionalTime("drained_ms").map { $0 > since } ?? false
        if !isStored { inbox.requestDrain() }
        return AlikeAnswer.Progress(since: since, isStored: isStored, lastBooking: try row.int("last"))
    }

    private func results(of rows: [AlikeQuery.Row], in scope: AlikeRows.Scope) async throws -> [AlikeAnswer.Result] {
        let stored = AlikeRows(database: database, scope: scope)
        let (visible, foreign) = try await stored.bookings(withIDs: rows.flatMap(\.ids))
        var results = rows.map { row in
            var result = AlikeAnswer.Result()
            let named = result.list(row.ids.compactMap { visible[$0] }, for: row.ticket)
            result.named = named
            result.foreign = row.ids.filter(foreign.contains)
            return result
        }
        let open = rows.indices.filter { index in
            !results[index].named.contains { $0.isActive && rows[index].ticket.differences(from: $0.ticket).isEmpty }
        }
        let tickets = open.map { rows[$0].ticket }
        let flights = try await stored.flights(of: tickets)
        var similar = SimilarBookings(to: open.map { rows[$0] }, on: flights)
        try await stored.forEachPage(ofCandidatesFor: tickets, on: flights) { page in
            let near = try page.filter { row in
                try row.hasVersions || similar.hasRow(near: row.person, onFlight: row.optionalString("flight_id"))
            }
            for versions in try await stored.versions(of: near) { similar.add(versions) }
        }
        for (position, index) in open.enumerated() { similar.complete(&results[index], ofRow: position) }
        return results
    }
}
