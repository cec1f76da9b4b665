import CarameloContract
import Synchronization

@testable import CarameloNotifier

/// booking-intake and the broker, as notifier sees them.
final class IntakeInMemory: Intake {
    struct State {
        var bookings: [String: BookingOutcome] = [:]
        var lost: Set<String> = []
        /// Set while nothing is answered or published.
        var silence: Duration?
        /// The request ids of the only trip. Empty for booking-intake 0.4, which returns no trips.
        var trip: [String] = []
        var questions = 0
        var reports: [MailReports] = []
        var followUps: [FollowUp] = []

        func member(_ requestID: String) -> TripMember? {
            guard let booking = bookings[requestID] else { return TripMember(requestID: requestID, state: .pending) }
            guard booking.status == .confirmed else { return nil }
            let isMailed = reports.flatMap(\.mails).contains {
                $0.requestID == requestID && $0.mail == "confirmed" && $0.reason == nil
            }
            return TripMember(requestID: requestID, state: isMailed ? .mailed : .unmailed)
        }
    }

    private let state = Mutex(State())

    var seen: State { state.withLock { $0 } }

    func store(_ booking: BookingOutcome) { state.withLock { $0.bookings[booking.requestID] = booking } }

    func setTrip(_ requestIDs: [String]) { state.withLock { $0.trip = requestIDs } }

    func lose(_ requestID: String) { state.withLock { _ = $0.lost.insert(requestID) } }

    func beSilent(for time: Duration?) { state.withLock { $0.silence = time } }

    func booking(_ requestID: String, withTrip: Bool) -> Lookup {
        state.withLock { state in
            state.questions += 1
            if let silence = state.silence { return .silent(for: silence) }
            if state.lost.contains(requestID) { return .lost }
            guard var booking = state.bookings[requestID] else { return .unknown }
            if withTrip, !state.trip.isEmpty { booking.trip = state.trip.compactMap(state.member) }
            return .found(booking)
        }
    }

    func publish(_ reports: MailReports) -> Bool {
        state.withLock { state in
            if state.silence == nil { state.reports.append(reports) }
            return state.silence == nil
        }
    }

    func publish(_ followUp: FollowUp) -> Bool {
        state.withLock { $0.followUps.append(followUp) }
        return true
    }
}
