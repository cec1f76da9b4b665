import CarameloModel
import Foundation

/// What the system answers and stores after a run.
package struct Observations: Sendable {
    /// A stored request.
    package struct Booking: Sendable, Equatable {
        /// The booking as it is now; nil while it is pending.
        package var outcome: Outcome?
        /// The id of the event that published the outcome, if it was asked for.
        package var eventID: String?

        /// The flight that it has now.
        package var flight: String?
        /// The departure of that flight in milliseconds since 1970, if it was asked for.
        package var departs: Int?
        /// What the passenger has written.
        package var comment: String?

        package init(outcome: Outcome?, eventID: String? = nil, flight: String? = nil, comment: String? = nil) {
            self.flight = flight
            self.comment = comment
            self.outcome = outcome
            self.eventID = eventID
        }

        package var details: Details {
            Details(name: outcome?.echo["passenger_name"]?.text, email: outcome?.echo["email"]?.text, flight: flight)
        }

        /// The outcomes that led to the stored one.
        package var outcomes: Outcomes {
            guard var decided = outcome else { return Outcomes() }
            guard decided.status == .cancelled else { return Outcomes(decided: decided) }
            decided.status = .confirmed
            decided.reason = nil
            return Outcomes(decided: decided, cancelled: outcome)
        }
    }

    /// The filters of a report.
    package struct Filter: Sendable, Hashable, CustomStringConvertible {
        package var destination: String?
        package var days: ClosedRange<String>?
        package var publisher: String?

        package init(_ destination: String? = nil, days: ClosedRange<String>? = nil, publisher: String? = nil) {
            self.destination = destination
            self.days = days
            self.publisher = publisher
        }

        package var description: String {
            let days = days.map { $0.lowerBound == $0.upperBound ? " on \($0.lowerBound)" : " on \($0)" } ?? ""
            return "report" + (destination.map { " of \($0)" } ?? "") + (publisher.map { " by \($0)" } ?? "") + days
        }
    }

    /// A flight with its taken seats. The schedule has no revision.
    package struct Flight: Sendable, Equatable {
        package var scheduled: ScheduledFlight
        package var taken: Int
        /// Releases up to 0.4 report neither held nor free seats.
        package var held: Int?
        package var free: Int?

        package init(_ scheduled: ScheduledFlight, taken: Int, held: Int? = nil, free: Int? = nil) {
            self.scheduled = scheduled
            self.taken = taken
            self.held = held
            self.free = free
        }
    }

    package struct Customer: Sendable, Equatable {
        package var points: Int
        /// The bookings that are confirmed and not cancelled.
        package var bookings: Int

        package init(points: Int, bookings: Int) {
            self.points = points
            self.bookings = bookings
        }
    }

    package struct DeadLetter: Sendable, Equatable {
        package var body: [UInt8]
        /// The queue and the reason.
        package var reason = ""

        package init(_ body: [UInt8]) { self.body = body }

        /// Reads an object of `dead-letter list --json`.
        package init(_ listed: [String: Any]) {
            let bytes = (listed["body_base64"] as? String).flatMap { Data(base64Encoded: $0) }.map(Array.init)
            body = (listed["body"] as? String).map { Array($0.utf8) } ?? bytes ?? []
            reason = ["queue", "reason", "detail"].compactMap { listed[$0] as? String }.joined(separator: ", ")
        }
    }

    /// The stored requests by id.
    package var bookings: [String: Booking] = [:]
    package var reports: [Filter: ReportStatistics] = [:]
    package var ledgers: [Filter: Ledger] = [:]
    package var flights: [String: Flight] = [:]
    /// The customers by address.
    package var customers: [String: Customer] = [:]
    package var destinations: [String: Fare] = [:]
    package var deadLetters: [DeadLetter] = []

    package init() {}
}
