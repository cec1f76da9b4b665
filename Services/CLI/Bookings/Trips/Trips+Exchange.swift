import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

extension Trips {
    /// The subcommand `bookings trip exchange`.
    struct ExchangeTrip: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "exchange",
            abstract: "Replace bookings, for another flight at today's price, or to add or remove a pet.",
            discussion: """
                The old bookings are refunded, and the new bookings get new numbers. The exchange takes place only at \
                the prices that the command has shown. Caramelo takes no payments: collect or refund the difference \
                yourself. On the same flight, --pet and --no-pet keep the fare, so the difference is the pet fee. \
                Otherwise a new booking has the pet of the booking that it replaces, and today's promotion if that \
                booking had one.

                Without --leg, --to replaces the only leg on the route of the new flight, and --pet alone applies to \
                all legs that have not been flown. A passenger who has lost a seat on a cancelled flight can be \
                rebooked with --to; `trip move` does so at the price that was paid.

                Examples:
                  bookings trip exchange 1042 --to AV12-2040-12-31
                  bookings trip exchange 1042 --passenger marta --pet
                """)

        @Option(help: ArgumentHelp("The new flight.", valueName: "flight-id"), transform: singleValue())
        var to: String?
        @Flag(inversion: .prefixedNo, help: "Add or remove the passenger's pet.")
        var pet: Bool?
        @Option(help: ArgumentHelp("Exchange only if the new bookings cost this amount together.", valueName: "amount"))
        var expectedTotal: TypedAmount?
        @OptionGroup var secondSeats: SecondSeatCheck
        @OptionGroup var options: TripOptions

        var broker: Broker { options.broker }

        func validate() throws {
            if to == nil, pet == nil { throw ValidationError("Give --to, --pet or --no-pet.") }
        }

        func run() async throws {
            let expected = try await expectedTotal?.hundredths(of: "--expected-total", broker)
            try await options.withTrip { trip, selection in
                var target: Flight?
                if let to { target = try await options.flight(to) }
                let bookings = try selection.toExchange(to: target, hasPet: pet)
                let requests = try bookings.replacements(on: target, hasPet: pet)
                let keepsFare = zip(requests, bookings).allSatisfy { $0.flightID == $1.details.flightID }
                let quotes = try await quotes(for: bookings, on: target)
                let prices = zip(bookings, quotes).map { keepsFare ? $0.price(withPetTax: $1.petTax) : $1.totalPrice }
                var plan = TripPlan(
                    trip: trip, bookings: bookings, verb: "Exchange", goal: "as requested", prices: prices)
                let balance = Self.balance(plan.difference ?? 0)
                let fare = keepsFare ? "the fare that was paid" : "today's fare"
                let petNote = pet.map { "The new bookings are \($0 ? "with" : "without") a pet, at \(fare)." }
                let losesPromotion = !keepsFare && quotes.contains { $0.reason == .noPromotion }
                let promotionNote = losesPromotion ? "There is no promotion on the new flight." : nil
                plan.notes = [target?.asNewFlight, petNote, promotionNote, balance].compactMap(\.self)
                if bookings.contains(where: \.awaitsRebooking) { plan.notes.append(TripExchange.rebookingNote) }
                if let target {
                    plan.warnings = Self.warnings(aboutExchanging: bookings, of: trip, for: target)
                    plan.warnings += try await broker.lookUp {
                        await trip.orderWarnings(moving: bookings, to: target, $0)
                    }
                }
                try Self.check(plan, costs: expected)
                if let target, !options.dryRun {
                    try await secondSeats.check(moving: bookings, to: target.flightID, broker)
                }
                guard try options.approves(plan) else { return }
                var exchange = TripExchange(of: bookings, for: requests, at: prices)
                exchange.keepsFare = keepsFare
                let result = "Exchanged \(bookings.count.counted("booking")). \(balance)"
                try await options.send(exchange, replacing: bookings, result: result)
            }
        }

        private func quotes(for bookings: [BookingSummary], on target: Flight?) async throws -> [Quote] {
            let queries = bookings.quoteRequests(on: target, hasPet: pet)
            if let quotes = try await queries.quotes(by: { try await broker.fetch($0) }) { return quotes }
            throw TripProblem(code: .unavailable, message: "There is no price for the new bookings.")
        }

        private static func warnings(
            aboutExchanging bookings: [BookingSummary], of trip: BookedTrip, for target: Flight
        ) -> [String] {
            let moving = bookings.filter { $0.details.flightID != target.flightID }
            let route = moving.allSatisfy { $0.hasRoute(of: target) } ? [] : ["The new flight has another route."]
            return route + trip.warnings(aboutMoving: moving, to: target.flightID)
        }

        private static func check(_ plan: TripPlan, costs expected: Int?) throws {
            guard let expected, let total = plan.currentTotal, !plan.bookings.isEmpty,
                total != expected
            else { return }
            let message = "The new bookings cost \(Installation.amount(total)), not \(Installation.amount(expected))."
            throw TripProblem(reply: .failed(.priceChanged, message))
        }

        private static func balance(_ difference: Int) -> String {
            if difference == 0 { return "There is no difference in fare." }
            return "The customer \(difference > 0 ? "pays" : "gets back") \(Installation.amount(abs(difference)))."
        }
    }
}
