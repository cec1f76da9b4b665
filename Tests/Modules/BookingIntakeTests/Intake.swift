import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import CarameloTime
import Logging

@testable import CarameloBookingIntake

/// A test fixture with the handlers of booking-intake and a private database, but without a broker or other services.
struct Intake: Sendable {
    let url: String
    let sale: SaleSettings
    let handlers: Handlers

    var database: Database { handlers.database }
    var outbox: Outbox { handlers.outbox }

    private static let bindings = Topology(retrySchedule: RetrySchedule(fast: false)).bindings

    init(url: String, outbox: Outbox, sale: SaleSettings) throws {
        self.url = url
        self.sale = sale
        handlers = Handlers(
            outbox: outbox, sale: sale, clock: try LocalClock(timeZone: "America/Bogota"),
            retrySchedule: RetrySchedule(fast: false), failoverTime: .seconds(30))
    }

    static func with(
        sale: SaleSettings = SaleSettings(), hasSamples: Bool = true, test: String = #function,
        file: String = #fileID,
        _ body: (Intake) async throws -> Void
    ) async throws {
        try await Gate.pass(test, file) {
            let servers = TestEnvironment.shared
            let name = "handlers_\(TestEnvironment.newNumber())"
            try await servers.administer("CREATE DATABASE \(name)")
            try await attempt {
                let url = servers.databaseURL(name)
                let database = Database(
                    url: url, files: TLSFiles(), currency: sale.currency,
                    logger: Logger(label: "tests") { _ in SwiftLogNoOpLogHandler() })
                let outbox = Outbox(database: database)
                let intake = try Intake(url: url, outbox: outbox, sale: sale)
                try await database.migrate(withSampleDestinations: hasSamples)
                try await body(intake)
            } finally: {
                try? await servers.administer("DROP DATABASE \(name) WITH (FORCE)")
            }
        }
    }

    /// Passes messages as one batch to the handler of the first message's queue, and executes the commands that enter
    /// the inbox. The disposition of a command that must wait remains `stored`.
    /// - Parameter isPublished: false simulates a process that dies before the broker has confirmed its messages, and
    ///   whose commands are lost. Only the outbox then remains.
    func handle(_ batch: [SampleMessage], isPublished: Bool = true) async throws -> [Disposition] {
        let dispositions = try await deliver(batch)
        if isPublished { await RecordingBroker().publish(dispositions.flatMap(\.messages)) }
        guard dispositions.contains(where: \.isStored) else { return dispositions }
        let executed = try await executeInbox(InboxBroker(isPublishing: isPublished))
        if !isPublished { try await execute("DELETE FROM inbox WHERE state = 'done'") }
        return zip(batch, dispositions).map { message, disposition in
            executed.first { $0.correlationID == message.message.correlationID }?.disposition ?? disposition
        }
    }

    /// As `handle`, but nothing is published, and the inbox is not executed.
    /// - Parameter term: the term of the queue's lease.
    @discardableResult
    func deliver(_ batch: [SampleMessage], term: Int? = nil) async throws -> [Disposition] {
        let keys = [batch[0].key, RoutingKey.bundled(batch[0].key)]
        let queues = Self.bindings.filter { binding in
            keys.contains { RoutingKey.binding(binding.routingKey, matches: $0) }
        }.map(\.destination)
        guard let subscription = handlers.subscriptions.first(where: { queues.contains($0.queue) }) else {
            throw TestFailure("booking-intake gets no \(batch[0].key)")
        }
        return try await subscription.handle(
            batch.enumerated().map { $1.delivery(from: subscription.queue, place: $0 + 1, term: term) })
    }

    @discardableResult
    func handle(_ message: SampleMessage, isPublished: Bool = true) async throws -> Disposition {
        try await handle([message], isPublished: isPublished)[0]
    }

    /// The reply to a command or query.
    func ask<Answer: Decodable>(
        _ key: String, _ body: String, as type: Answer.Type = CommandReply.self
    ) async throws -> Answer {
        try await handle(SampleMessage(key, body)).answer(as: type)
    }

    /// Prices each `booking.accepted` of a disposition as pricing does.
    @discardableResult
    func price(_ disposition: Disposition, isPublished: Bool = true) async throws -> [Disposition] {
        let accepted = try disposition.messages.bodies(RoutingKey.bookingAccepted, as: BookingAccepted.self)
        if accepted.isEmpty { return [] }
        return try await handle(
            accepted.map { SampleMessage(BookingPriced($0, price: $0.price)) }, isPublished: isPublished)
    }

    /// Handles a request and its price.
    @discardableResult
    func book(_ request: SampleRequest = SampleRequest()) async throws -> BookingOutcome {
        let disposition = try await handle(request.message)
        return try await (price(disposition).first ?? disposition).answer(as: BookingOutcome.self)
    }

    @discardableResult
    func schedule(
        _ flight: String, to destination: String = "San Andrés", at time: String = "2100-01-01T00:00:00Z", seats: Int
    ) async throws -> Disposition {
        let body = """
            {"flight_id": "\(flight)", "destination": "\(destination)", "departs_at": "\(time)", "seats": \(seats)}
            """
        return try await handle(SampleMessage(RoutingKey.flightSchedule, body))
    }

    func seatsTaken(_ flight: String) async throws -> Int {
        try await ask(RoutingKey.queryFlight, #"{"flight_id": "\#(flight)"}"#, as: Flight.self).seatsTaken
    }

    func health() async throws -> ServiceHealth {
        try await HealthCheck(database: database, timeZone: "America/Bogota").read(timeout: .hang)
    }

    func buildIndexes() async { await database.buildIndexes(url: url, files: TLSFiles()) }

    /// The integer that a statement selects.
    func selectInt(_ sql: String) async throws -> Int { try await query(sql)[0].int(0) }

    func execute(_ sql: String) async throws { _ = try await query(sql) }

    /// Runs the migration to a schema version again, on rows that imitate an earlier release.
    func repeatMigration(_ version: Int) async throws {
        try await database.inTransaction { connection throws(PostgresError) in
            try connection.execute(script: Database.migrations[version - 1])
        }
    }

    private func query(_ sql: String) async throws -> PostgresRows {
        try await database.inStatements { connection throws(PostgresError) in try connection.query(sql) }
    }
}

extension SampleRequest {
    init(flight: String) {
        self.init()
        more = #", "flight_id": "\#(flight)""#
    }

    var message: SampleMessage { SampleMessage(RoutingKey.bookingRequest, body) }

    var cancellation: SampleMessage { SampleMessage(RoutingKey.bookingCancel, #"{"request_id": "\#(id)"}"#) }
}
