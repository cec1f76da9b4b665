import CarameloContract
import Synchronization

@testable import CarameloNotifier

/// An in-memory fake of booking-intake and the broker.
final class IntakeInMemory: Intake {
    struct State {
        var bookings: [String: BookingOutcome] = [:]
        var lost: Set<String> = []
        /// During an outage, queries and reports fail.
        var hasOutage = false
        /// The request ids of the only trip.
        var trip: [String] = []
        /// The members whose latest outcome belongs to a later transaction.
        var superseded: Set<String> = []
        var queryCount = 0
        /// The time at which the database's clock stands still; nil while it runs.
        var time: Timestamp?
        var reports: [MailReports] = []

        /// The changes of the transaction that the trip describes; nil if it describes the latest outcomes.
        var changes: [BookingChanged]?

        func member(_ requestID: String) -> TripMember? {
            guard let booking = bookings[requestID] else { return TripMember(requestID: requestID, state: .pending) }
            let notice = notice(of: booking)
            let isMailed = reports.flatMap(\.mails).contains { $0.id == notice?.eventID && $0.reason == nil }
            var member = TripMember(requestID: requestID, state: isMailed || notice == nil ? .mailed : .unmailed)
            member.version = booking.version
            member.notice = notice
            return member
        }

        private func notice(of booking: BookingOutcome) -> TripMember.Notice? {
            if superseded.contains(booking.requestID) { return nil }
            guard let changes else { return TripMember.Notice(eventID: booking.eventID) }
            guard let change = changes.first(where: { $0.booking.requestID == booking.requestID }) else { return nil }
            var notice = TripMember.Notice(eventID: change.eventID)
            notice.reason = change.reason
            notice.before = change.before
            return notice
        }
    }

    private let state = Mutex(State())

    var snapshot: State { state.withLock { $0 } }

    func store(_ booking: BookingOutcome) { state.withLock { $0.bookings[booking.requestID] = booking } }

    func setTrip(_ requestIDs: [String]) { state.withLock { $0.trip = requestIDs } }

    func setChanges(_ changes: [BookingChanged]) { state.withLock { $0.changes = changes } }

    /// Stores a member's cancellation as the result of a later command.
    func cancelLater(_ booking: BookingOutcome) {
        store(booking.cancelled(at: dawn))
        state.withLock { _ = $0.superseded.insert(booking.requestID) }
    }

    func stopClock(at time: Timestamp) { state.withLock { $0.time = time } }

    func databaseTime(at instant: ContinuousClock.Instant) -> Timestamp { snapshot.time ?? .now }

    func lose(_ requestID: String) { state.withLock { _ = $0.lost.insert(requestID) } }

    func setOutage(_ hasOutage: Bool) { state.withLock { $0.hasOutage = hasOutage } }

    func lookUp(_ lookups: [BookingLookup]) -> [Lookup] { lookups.map { result(of: $0.requestID, tripAt: $0.tripAt) } }

    private func result(of requestID: String, tripAt: Timestamp?) -> Lookup {
        state.withLock { state in
            state.queryCount += 1
            if state.hasOutage { return .unavailable }
            if state.lost.contains(requestID) { return .lost }
            guard var booking = state.bookings[requestID] else { return .invalid }
            if tripAt != nil, !state.trip.isEmpty {
                booking.trip = state.trip.filter { state.bookings[$0]?.email ?? booking.email == booking.email }
                    .compactMap(state.member)
            }
            return .found(booking)
        }
    }

    func publish(_ reports: MailReports) -> Bool {
        state.withLock { state in
            if !state.hasOutage { state.reports.append(reports) }
            return !state.hasOutage
        }
    }

}
