import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Synchronization
import Testing

@testable import CarameloBookingIntake

/// An in-memory broker for the inbox. Its queues are empty, and this replica consumes them.
final class InboxBroker: StoreBroker {
    typealias Conclusion = (correlationID: String?, disposition: Disposition)

    let id: String
    let canConclude = true
    let slownessGrade: Int?
    private let isPublishing: Bool
    private let consumers: Int?
    private let pause: @Sendable (Int) async -> Void
    private let parts = Atomic(0)
    private let concluded = Mutex<[Conclusion]>([])

    /// The retries that count against the service's health.
    let failures = Atomic(0)

    var conclusions: [Conclusion] { concluded.withLock { $0 } }

    /// - Parameters:
    ///   - isPublishing: false if the service stops before the broker has confirmed the events of the first batch.
    ///   - consumers: the number of consumers of each queue; nil simulates a backlog.
    ///   - pause: runs before each transaction, and receives the transaction's number, starting at 1.
    init(
        id: String = MessageID.random(), isPublishing: Bool = true, consumers: Int? = 1, slownessGrade: Int? = 0,
        pause: @escaping @Sendable (Int) async -> Void = { _ in }
    ) {
        self.id = id
        self.slownessGrade = slownessGrade
        self.pause = pause
        self.isPublishing = isPublishing
        self.consumers = consumers
    }

    func conclude(_ dispositions: [(Delivery, Disposition)], from source: String) async throws(CancellationError) {
        concluded.withLock { $0 += dispositions.map { ($0.message.correlationID, $1) } }
        if !isPublishing { throw CancellationError() }
    }

    func withWatchdog<T>(_ handler: () async throws -> T) async rethrows -> T {
        await pause(parts.add(1, ordering: .relaxed).newValue)
        return try await handler()
    }

    func recordRetry(of delivery: Delivery, after error: String, isRefusal: Bool) {
        if !isRefusal { failures.add(1, ordering: .relaxed) }
    }

    func consumerID(of queue: String) -> String? { "\(id) \(queue)" }

    func consumers(of queue: String) -> Int? { consumers }

    func consumers(ofEmpty queue: String) -> Int? { consumers }

    func flush(_ queue: String) -> Duration? { .seconds(3600) }
}

extension Intake {
    /// Executes all commands of the inbox that can be executed now.
    @discardableResult
    func executeInbox(_ broker: InboxBroker = InboxBroker()) async throws -> [InboxBroker.Conclusion] {
        let monitor = InboxMonitor(inbox: handlers.inbox)
        try await monitor.runOnce(broker)
        repeat {
            do {
                while try await handlers.executor.executeBatch(broker) {}
            } catch is CancellationError {
                break
            }
            // A queue must have been empty after the millisecond in which a command was stored.
            try await Task.sleep(for: .milliseconds(2))
            try await monitor.runOnce(broker)
        } while try await hasClaimableCommand()
        return broker.conclusions
    }

    /// A locked command is reported as due, but no executor can claim it.
    private func hasClaimableCommand() async throws -> Bool {
        if handlers.inbox.claims.isIdle { return false }
        return try await !database.run(
            "SELECT FROM inbox WHERE \(InboxClaims.isClaimable) FOR NO KEY UPDATE SKIP LOCKED"
        )
        .isEmpty
    }

    /// The replies of the commands that can be executed now, in their order.
    func inboxReplies(_ broker: InboxBroker = InboxBroker()) async throws -> [CommandReply] {
        try await executeInbox(broker).map { try $0.disposition.answer() }
    }

    /// Makes the commands in the inbox an hour older.
    func ageInbox() async throws {
        try await execute(
            "UPDATE inbox SET stored_at = stored_at - interval '1 hour', not_before = not_before - interval '1 hour'")
    }

    func booking(_ request: SampleRequest) async throws -> BookingOutcome {
        try await ask(RoutingKey.queryBooking, #"{"request_id": "\#(request.id)"}"#, as: BookingOutcome.self)
    }
}

extension Disposition {
    var isStored: Bool { if case .stored = self { true } else { false } }
}

extension SampleRequest {
    /// A command about this request, with optional further fields.
    func command(_ key: String, _ fields: String = "") -> SampleMessage {
        SampleMessage(key, #"{"request_id": "\#(id)"\#(fields.isEmpty ? "" : ", " + fields)}"#)
    }

    func renaming(_ name: String) -> SampleMessage { command("booking.change", #""passenger_name": "\#(name)""#) }
}

extension Intake {
    /// Another replica with the same database.
    var replica: Intake { get throws { try Intake(url: url, outbox: outbox, sale: sale) } }

    /// Runs `body` while another session holds the locks of a statement.
    func holding(_ statement: String, _ body: () async throws -> Void) async throws {
        let other = PostgresConnection(url: url, applicationName: "tests", connectSeconds: 60)
        try await other.execute(script: "SET idle_in_transaction_session_timeout = 0; BEGIN; \(statement)")
        try await body()
        try await other.execute(script: "COMMIT")
        await other.close()
    }

    /// Executes one batch, and runs `body` after its claim.
    @discardableResult
    func executeBatch(meanwhile body: @escaping @Sendable () async throws -> Void) async throws -> [Disposition] {
        let broker = InboxBroker { transaction in
            guard transaction == 1 else { return }
            do { try await body() } catch { Issue.record(error) }
        }
        _ = try await handlers.executor.executeBatch(broker)
        return broker.conclusions.map(\.disposition)
    }

    /// Keeps other replicas from claiming the claimed commands. A row lock replaces the claims, which could expire
    /// during a slow test.
    func lockClaimedCommands(during body: @Sendable () async throws -> Void) async throws {
        try await execute("UPDATE inbox SET claimed_until = '-infinity' WHERE claimed_until IS NOT NULL")
        try await holding("SELECT FROM inbox WHERE claimed_until IS NOT NULL FOR UPDATE", body)
    }
}

extension CommandReply {
    /// The reply to a change whose outdated field was skipped.
    static func skipping(_ field: String) -> CommandReply {
        var reply = done
        reply.ignored = [field]
        return reply
    }
}
