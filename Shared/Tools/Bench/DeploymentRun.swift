import CarameloAMQP
import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloHarness
import Foundation

/// A benchmark of an existing installation (`--against`). The run only sends load, and cancels all its flights and
/// bookings at the end.
///
/// The run uses only temporary queues, because the user `operator` may not declare durable queues. As a result, no
/// queue remains even if the run is killed.
struct DeploymentRun: Sendable {
    let options: Bench
    let amqpURL: String
    let log: ProgressLog

    func run() async throws -> Results {
        // notifier sends no mail to addresses with this prefix.
        let session = try await Session(amqpURL: amqpURL, prefix: Contract.testPrefix + "bench", log: log)
        log.line("Booking under the name \(session.requests.prefix)")
        let result: Result<Results, any Error>
        do { result = .success(try await measure(session)) } catch { result = .failure(error) }
        // Clean up in a separate task, because the current task may be cancelled.
        let remaining = await Task { await cancelEverything(session) }.value
        await session.close()
        guard remaining.flights == 0, remaining.bookings == 0 else {
            let what = "\(remaining.bookings) bookings and \(remaining.flights) flights of \(session.requests.prefix)"
            throw TestFailure("\(what) could not be cancelled")
        }
        return try result.get()
    }

    private func measure(_ session: Session) async throws -> Results {
        var results = Results(.init(replicas: nil, deployment: amqpURL))
        try await session.catalog.createDestinations()
        try await LoadRun(options: options, log: log).run(session, into: &results)
        try await results.compare(with: [session])
        return results
    }

    /// Returns the numbers of flights and confirmed bookings that could not be cancelled.
    private func cancelEverything(_ session: Session) async -> (flights: Int, bookings: Int) {
        log.line("Cancelling the flights and bookings")
        let flights = await session.catalog.cancelFlights()
        let observer = Observer(session.client, Translator(zone: .gmt))
        let remaining = await observer.cancel(session.ids(), by: session.client)
        return (flights, remaining.intersection(session.ids(onlyConfirmed: true)).count)
    }
}
