import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloTime

extension Trips {
    /// The subcommand `bookings trip move`.
    struct Move: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Move a leg to another flight on the same route, at the price that was paid.",
            discussion: """
                The command shows the difference to today's price, but does not charge it; `trip exchange` does. \
                Without --leg, it moves the only leg on the route of the new flight. To rebook a missed flight, name \
                that flight with --leg.

                A passenger who has lost a seat on a cancelled flight is rebooked once, with a new booking number. \
                The ledger keeps the refund, and shows a new sale at the same price.

                Examples:
                  bookings trip move 1042 --to AV12-2040-12-31
                  bookings trip move 1042 --leg AV10-2040-12-30 --passenger eva \\
                      --to AV12-2040-12-31
                """)

        @Option(help: ArgumentHelp("The new flight.", valueName: "flight-id"), transform: singleValue())
        var to: String
        @OptionGroup var secondSeats: SecondSeatCheck
        @OptionGroup var options: TripOptions

        func run() async throws {
            try await options.withTrip { trip, selection in
                let target = try await options.flight(to)
                let bookings = try selection.toMove(to: target)
                var plan = TripPlan(trip: trip, bookings: bookings, verb: "Move", goal: "on \(target.flightID)")
                plan.prices = try await options.broker.lookUp { queries in
                    await bookings.quoteRequests(on: target).quotes { await queries.read($0) }?.map(\.totalPrice)
                }
                let isMissed = bookings.contains(where: trip.hasDeparted)
                let hasLostSeats = bookings.contains(where: \.awaitsRebooking)
                let note = Self.fareNote(plan.difference, canExchange: !isMissed)
                plan.notes = [target.asNewFlight, note] + (hasLostSeats ? [TripExchange.rebookingNote] : [])
                plan.warnings = trip.warnings(aboutMoving: bookings, to: target.flightID)
                plan.warnings += try await options.broker.lookUp {
                    await trip.orderWarnings(moving: bookings, to: target, $0)
                }
                let requests = hasLostSeats ? try bookings.replacements(on: target, hasPet: nil) : []
                if !options.dryRun {
                    try await secondSeats.check(moving: bookings, to: target.flightID, options.broker)
                }
                guard try options.approves(plan) else { return }
                if hasLostSeats {
                    var exchange = TripExchange(of: bookings, for: requests, at: bookings.map(\.outcome?.totalPrice))
                    exchange.keepsFare = true
                    let result = "Rebooked \(bookings.count.counted("booking")) on \(target.flightID)."
                    return try await options.send(exchange, replacing: bookings, result: result)
                }
                try await options.send(
                    TripChange(requestIDs: bookings.map(\.id), flightID: target.flightID),
                    result: "Moved \(bookings.count.counted("booking")) to \(target.flightID).")
            }
        }

        private static func fareNote(_ difference: Int?, canExchange: Bool) -> String {
            guard let difference else { return "The price stays as paid. Today's price could not be looked up." }
            if difference == 0 { return "There is no difference in fare." }
            let (comparison, verb) = difference > 0 ? ("more", "charge") : ("less", "refund")
            let amount = Installation.amount(abs(difference))
            let advice = canExchange ? " To \(verb) the difference, use `bookings trip exchange`." : ""
            return "The new flight costs \(amount) \(comparison), but a move keeps the price." + advice
        }
    }
}

extension Flight {
    /// The line that describes this flight as the target of a move or an exchange.
    var asNewFlight: String {
        let state = status == .scheduled ? seatsFree?.counted("free seat") : status?.rawValue
        let departure = airports.origin.inWords(departsAt)
        return "New flight: \(flightID) \(terms.route), \(departure)" + (state.map { ", \($0)" } ?? "")
    }
}
