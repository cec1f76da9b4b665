import ArgumentParser
import CarameloCommandLine
import CarameloContract

extension Trips {
    /// The subcommand `bookings trip cancel`.
    struct CancelTrip: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel", abstract: "Cancel legs of a trip, or all its bookings that have not been flown.",
            discussion: """
                A cancellation can't be undone. Bookings on departed flights are never cancelled.

                Examples:
                  bookings trip cancel 1042
                  bookings trip cancel 1042 --leg AV11-2041-01-06 --passenger eva
                """)

        @OptionGroup var options: TripOptions

        func run() async throws {
            try await options.withTrip { trip, selection in
                let bookings = try selection.toCancel()
                var plan = TripPlan(trip: trip, bookings: bookings, verb: "Cancel", goal: "cancelled or flown")
                plan.notes = remainder(of: trip, without: bookings)
                plan.warnings = trip.warnings(aboutChildrenWithout: bookings)
                guard try options.approves(plan) else { return }
                try await options.send(
                    TripCancel(requestIDs: bookings.map(\.id)),
                    result: "Cancelled \(bookings.count.counted("booking")), worth \(Installation.amount(plan.paid)).")
            }
        }

        /// A line for each flight on which bookings remain.
        private func remainder(of trip: BookedTrip, without cancelled: [BookingSummary]) -> [String] {
            let rest = trip.confirmed(except: cancelled)
            return rest.map(\.details.flightID).distinct.map { flightID in
                let leg = rest.filter { $0.details.flightID == flightID }
                let state = trip.hasDeparted(leg[0]) ? "Departed, and not cancelled" : "Still booked"
                return "\(state): \(leg.count.counted("booking")) \(flightID.map { "on \($0)" } ?? "without a flight")"
            }
        }
    }
}
