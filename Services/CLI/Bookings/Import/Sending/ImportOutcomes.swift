import CarameloClient
import CarameloCommandLine
import CarameloContract
import Synchronization

/// Collects the outcomes of the rows that were sent.
///
/// Most outcomes arrive as events. Queries fetch the rest, such as outcomes that were published while the connection
/// was down.
final class ImportOutcomes: Sendable {
    /// The upper limit for lookups in flight.
    private static let maxConcurrentQueries = 256
    private static let timeout = Duration.seconds(5)

    private let client: BookingClient
    private let state: ImportState
    private let scope: PublisherScope?
    private let hasWarned = Atomic(false)

    /// - Parameter scope: the publisher of `--publisher`.
    init(client: BookingClient, state: ImportState, scope: PublisherScope?) {
        self.client = client
        self.state = state
        self.scope = scope
    }

    /// Consumes outcome events until the task is cancelled.
    func listen(_ events: OutcomeStream) async {
        for await event in events {
            if let outcome = try? event.outcome() { await state.recordOutcome(outcome) }
        }
    }

    /// Queries the outcomes that did not arrive as events, until the task is cancelled.
    ///
    /// The concurrency starts low, so that slow services are not overloaded. It doubles as long as most queried rows
    /// already have an outcome.
    func lookUp() async {
        let minConcurrency = 8
        var concurrency = minConcurrency
        while !Task.isCancelled {
            let rows = await state.takeDue(concurrency)
            let found = await withTaskGroup { group in
                for row in rows { group.addTask { await self.lookUp(row) } }
                return await group.reduce(0) { $0 + ($1 ? 1 : 0) }
            }
            concurrency = found * 2 > rows.count ? min(concurrency * 2, Self.maxConcurrentQueries) : minConcurrency
            if concurrency == minConcurrency { try? await Task.sleep(for: .milliseconds(200)) }
        }
    }

    /// - Returns: whether the row has an outcome.
    private func lookUp(_ row: ImportRow) async -> Bool {
        let answer = try? await client.ask(BookingQuery(requestID: row.request.requestID), timeout: Self.timeout)
        guard case .answered(.decided(let outcome)) = answer else {
            await state.lookUpLater(row)
            return false
        }
        // The outcome of another publisher's booking never arrives as an event, so the warning is printed here, once.
        if let remark = scope?.remark(on: outcome), !hasWarned.exchange(true, ordering: .relaxed) {
            Output.error.line(remark)
        }
        await state.recordOutcome(outcome)
        return true
    }
}
