import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// A listener that collects all booking events.
final class EventLog {
    private let url: String
    private(set) var messages: [AMQPMessage] = []

    init(_ system: TestSystem) throws {
        url = system.amqpURL
        try receive()
    }

    /// Opens a new connection for each call, because the broker would drop a connection that is idle between calls.
    private func receive() throws {
        var raw = try RawChannel(url)
        try raw.listen("log", to: Exchange.bookingNotifications)
        messages += try raw.take(.max, within: 0.2).map(\.message)
        raw.close()
    }

    /// Waits for `count` distinct message ids. Checks that each id has only one body, and that each booking number
    /// belongs to only one request.
    func expect(_ count: Int, sourceLocation: SourceLocation = #_sourceLocation) async throws {
        try await eventually("\(count) events") {
            try receive()
            return bodies.count >= count
        }
        #expect(bodies.count == count && bodies.values.allSatisfy { $0.count == 1 }, sourceLocation: sourceLocation)
        let outcomes = try messages.map { try JSON.decode(BookingOutcome.self, from: $0.body) }
        let requests = Dictionary(grouping: outcomes, by: \.bookingNumber).values.map { Set($0.map(\.requestID)) }
        #expect(requests.allSatisfy { $0.count == 1 }, sourceLocation: sourceLocation)
    }

    /// The distinct bodies received for each message id.
    var bodies: [String: Set<[UInt8]>] {
        Dictionary(grouping: messages) { $0.messageID ?? "" }.mapValues { Set($0.map(\.body)) }
    }

    /// Returns the `booking.changed` events without duplicates, in order of first arrival.
    func changes() throws -> [BookingChanged] {
        var seen: Set<String?> = []
        return try messages.filter { $0.type == RoutingKey.bookingChanged && seen.insert($0.messageID).inserted }
            .map { try JSON.decode(BookingChanged.self, from: $0.body) }
    }
}

extension TestSystem {
    /// Whether the newest replica of `service` reports a nonzero time in `caramelo_database_<metric>_seconds`.
    func reports(_ metric: String, in service: String) async throws -> Bool {
        let text = try await replicas(of: service).last?.get("metrics").body ?? ""
        let line = text.split(separator: "\n").first { $0.hasPrefix("caramelo_database_\(metric)_seconds") }
        return line?.split(separator: " ").last.flatMap { Double($0) } ?? 0 > 0
    }

    /// Stops all replicas of booking-intake, runs `body`, and then starts a new replica.
    func withoutIntake(_ body: () async throws -> Void) async throws {
        for process in replicas(of: "booking-intake") where process.isRunning {
            process.signal(SIGTERM)
            await process.end()
        }
        try await body()
        try start("booking-intake")
        try await ready()
    }

    /// Runs `booking-intake --adopt-database`, as an operator does after replacing the database.
    func adoptDatabase(at url: String? = nil) async throws {
        let settings = ["AMQP_URL": amqpURL(of: "booking-intake"), "DATABASE_URL": url ?? databaseURL]
        let done = try await run(
            TestEnvironment.binaries + "/booking-intake", ["--adopt-database"],
            environment: environment.merging(settings) { $1 })
        try #require(done.status == 0, "\(done.output)\(done.errors)")
    }
}
