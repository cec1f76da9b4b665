import CarameloClient
import CarameloContract
import CarameloLocking

/// Combines the lookups of concurrent mails into few queries. One query is in progress at a time, and the next query
/// has the lookups that have arrived meanwhile. A lookup without competition is therefore sent at once.
final class LookupBatcher: Sendable {
    private typealias Waiting = (lookup: BookingLookup, result: AsyncStream<Lookup>.Continuation)

    private let queries: QueryClient
    private let clock: DatabaseClock
    /// The lookups without a result, oldest first. A task runs while there are any.
    private let waiting = Locked<[Waiting]>([])

    init(_ queries: QueryClient, clock: DatabaseClock) {
        self.clock = clock
        self.queries = queries
    }

    func lookUp(_ lookups: [BookingLookup]) async -> [Lookup] {
        let streams = lookups.map { _ in AsyncStream<Lookup>.makeStream() }
        let mustStart = waiting.withLock { waiting in
            defer { waiting += zip(lookups, streams).map { ($0, $1.continuation) } }
            return waiting.isEmpty && !lookups.isEmpty
        }
        if mustStart { Task { await sendWaiting() } }
        var results: [Lookup] = []
        // A stream ends without a value if the caller is cancelled.
        for (stream, _) in streams { results.append(await stream.first { _ in true } ?? .unavailable) }
        return results
    }

    private func sendWaiting() async {
        var hasMore = true
        while hasMore {
            let batch = waiting.withLock { Array($0.prefix(BookingLookup.maxBatchSize)) }
            let results = await ask(batch.map(\.lookup))
            for (entry, result) in zip(batch, results) { entry.result.yield(result) }
            hasMore = waiting.withLock { waiting in
                waiting.removeFirst(results.count)
                return !waiting.isEmpty
            }
        }
    }

    /// - Returns: the results of one or more of the first lookups.
    private func ask(_ lookups: [BookingLookup]) async -> [Lookup] {
        var query = BookingQuery(requestID: lookups[0].requestID)
        query.batch = lookups
        let start = ContinuousClock.now
        switch await queries.ask(BookingQuery.routingKey, query, as: BookingLookupResults.self) {
        case .success(let reply):
            guard 1...lookups.count ~= reply.results.count else { break }
            if let time = reply.at { clock.record(time, askedAt: start, arrival: .now) }
            return reply.results.map { $0.booking.map(Lookup.found) ?? .lost }
        case .failure(.rejected): break
        case .failure(let failure): return lookups.map { _ in result(of: failure) }
        }
        // One invalid lookup must not fail the others.
        let singles = lookups.map { lookup in Task { await ask(lookup) } }
        var results: [Lookup] = []
        for single in singles { results.append(await single.value) }
        return results
    }

    private func ask(_ lookup: BookingLookup) async -> Lookup {
        switch await queries.ask(BookingQuery(lookup)) {
        case .success(.decided(let booking)): .found(booking)
        case .success(.pending): .lost
        case .failure(let failure): result(of: failure)
        }
    }

    private func result(of failure: QueryFailure) -> Lookup {
        switch failure {
        case .rejected(let reply) where reply.code == .notFound: .lost
        case .rejected(let reply) where reply.code == .invalidRequest: .invalid
        case .unanswered(.refused(let reason)) where RefusalReason(of: reason) == .permission: .forbidden
        default: .unavailable
        }
    }
}
