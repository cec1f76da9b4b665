import CarameloClient
import CarameloContract
import CarameloLocking
import CarameloRuntime
import Logging

/// The result of querying booking-intake for a booking.
enum Lookup: Sendable {
    case found(BookingOutcome)
    /// The outcome is no longer stored, because PostgreSQL was restored to an earlier time.
    case lost
    /// No booking can have this request id.
    case invalid
    /// notifier's login may not send the query.
    case forbidden
    /// booking-intake has not replied, or cannot answer at the moment.
    case unavailable
}

/// notifier's interface to booking-intake and the broker. notifier stores nothing itself: it queries the state of
/// bookings, and publishes its results.
protocol Intake: Sendable {
    /// The database's time at an instant, according to the latest lookup.
    func databaseTime(at instant: ContinuousClock.Instant) -> Timestamp
    /// Queries the current state of bookings, and returns a result for each lookup.
    func lookUp(_ lookups: [BookingLookup]) async -> [Lookup]
    /// - Returns: false if publishing has failed and must be retried.
    func publish(_ reports: MailReports) async -> Bool
}

extension Intake {
    /// The database's current time.
    var now: Timestamp { databaseTime(at: .now) }

    func booking(_ requestID: String, tripAt: Timestamp? = nil) async -> Lookup {
        await lookUp([BookingLookup(requestID, tripAt: tripAt)])[0]
    }
}

/// The implementation of ``Intake`` that uses the broker. It has its own connections, so that its failures do not
/// affect the consumers of mails.
final class RemoteIntake: Intake {
    private let clock = DatabaseClock()
    private let batcher: LookupBatcher
    /// Reports have their own connection, because the broker closes the channel if it refuses a report.
    private let reports: BookingClient
    private let logger: Logger
    private let reportsPausedUntil = Locked(ContinuousClock.now)

    private static let timeout = Duration.seconds(5)
    /// How long queries or reports are paused after the broker has refused one of them.
    private static let pauseAfterRefusal = Duration.seconds(60)

    init(_ service: ServiceContext) {
        let breaker = CircuitBreaker(pause: .seconds(10), pauseAfterRefusal: Self.pauseAfterRefusal) { error in
            service.logger.warning("query.booking has failed, so mails wait", metadata: ["error": "\(error)"])
        }
        let queries = QueryClient("notifier questions", of: service, timeout: Self.timeout, breaker: breaker)
        batcher = LookupBatcher(queries, clock: clock)
        reports = BookingClient(service.name, of: service)
        logger = service.logger
    }

    func databaseTime(at instant: ContinuousClock.Instant) -> Timestamp { clock.time(at: instant) }

    func lookUp(_ lookups: [BookingLookup]) async -> [Lookup] { await batcher.lookUp(lookups) }

    func publish(_ mails: MailReports) async -> Bool {
        guard reportsPausedUntil.withLock({ $0 <= .now }) else { return false }
        do throws(ClientError) {
            try await reports.publish(ClientMessage(RoutingKey.mailReported, JSON.encode(mails)), timeout: Self.timeout)
            return true
        } catch {
            if Task.isCancelled { return false }
            reportsPausedUntil.withLock { $0 = .now + Self.pauseAfterRefusal }
            logger.warning("mail results can't be recorded in the booking histories", metadata: ["error": "\(error)"])
            return false
        }
    }

}
