import CarameloModel
import Foundation

/// The state of the system after a run, as its queries and its database show it.
package struct Observations: Sendable {
    /// A stored request.
    package struct Booking: Sendable, Equatable {
        /// The booking's current outcome; nil while the booking is pending.
        package var outcome: Outcome?
        /// The id of the event that published the outcome; nil unless the booking was read with `query.booking`.
        package var eventID: String?

        /// The booking's current flight.
        package var flight: String?
        /// The flight's departure time in milliseconds since 1970; nil unless the booking was read with
        /// `query.booking`.
        package var departs: Int?
        /// The passenger's comment.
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

        /// The outcomes that led to the stored outcome. A cancellation implies an earlier confirmation.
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
        /// The number of bookings that are confirmed and not cancelled.
        package var bookings: Int

        package init(points: Int, bookings: Int) {
            self.points = points
            self.bookings = bookings
        }
    }

    package struct DeadLetter: Sendable, Equatable {
        package var body: [UInt8]
        /// The letter's queue, reason and detail, for the text of a finding.
        package var reason = ""
        /// The letter's `reason` alone, which for a refused command is the code of the refusal.
        package var code = ""
        package var routingKey = ""

        package init(_ body: [UInt8]) { self.body = body }

        /// Reads an object of `dead-letter list --json`.
        package init(_ listed: [String: Any]) {
            let bytes = (listed["body_base64"] as? String).flatMap { Data(base64Encoded: $0) }.map(Array.init)
            body = (listed["body"] as? String).map { Array($0.utf8) } ?? bytes ?? []
            reason = ["queue", "reason", "detail"].compactMap { listed[$0] as? String }.joined(separator: ", ")
            code = listed["reason"] as? String ?? ""
            routingKey = listed["routing_key"] as? String ?? ""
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
