import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import FoundationEssentials

extension Trips {
    /// `bookings trip exchange`
    struct ExchangeTrip: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "exchange",
            abstract: "Replace bookings at today's price, for another flight or to add or remove a pet.",
            discussion: """
                The old bookings are refunded, and the new bookings get new numbers. The exchange takes place only at \
                the prices that the command has shown. Caramelo takes no payments: collect or refund the difference \
                yourself.

                Without --leg, --to replaces the only leg on the route of the new flight, and --pet alone applies to \
                all legs that have not been flown.

                Examples:
                  bookings trip exchange 1042 --to AV12-2040-12-31
                  bookings trip exchange 1042 --passenger marta --pet
                """)

        @Option(help: ArgumentHelp("The new flight.", valueName: "flight-id"))
        var to: String?
        @Flag(inversion: .prefixedNo, help: "Add or remove the passenger's pet.")
        var pet: Bool?
        @Option(help: ArgumentHelp("Exchange only if the new bookings cost this amount together.", valueName: "amount"))
        var expectedTotal: TypedAmount?
        @OptionGroup var options: TripOptions

        private var broker: Broker { options.broker }

        func validate() throws {
            if to == nil, pet == nil { throw ValidationError("Give --to, --pet or --no-pet.") }
        }

        func run() async throws {
            let expected = try await expectedTotal?.hundredths(of: "--expected-total", broker)
            try await options.withTrip { trip, selection in
                var target: Flight?
                if let to { target = try await options.flight(to) }
                let bookings = try selection.toExchange(to: target, hasPet: pet)
                let requests = bookings.compactMap { $0.replacement(on: target, hasPet: pet) }
                guard requests.count == bookings.count else {
                    throw TripProblem(
                        code: .notConfirmed, message: "A booking whose data was erased can't be exchanged.")
                }
                let quotes = bookings.map { $0.quote(on: target, hasPet: pet) }
                guard let prices = try await quotes.prices(by: { try await broker.stored($0) }) else {
                    throw TripProblem(code: .unavailable, message: "There is no price for the new bookings.")
                }
                var plan = TripPlan(
                    trip: trip, bookings: bookings, verb: "Exchange", goal: "as requested", prices: prices)
                let balance = Self.balance(plan.difference ?? 0)
                let petNote = pet.map { "The new bookings are \($0 ? "with" : "without") a pet, at today's fare." }
                plan.notes = [target?.asNewFlight, petNote, balance].compactMap(\.self)
                if let target { plan.warnings = Self.warnings(aboutExchanging: bookings, of: trip, for: target) }
                try Self.check(plan, costs: expected)
                guard try options.approves(plan) else { return }
                try await send(Self.exchange(of: bookings, for: requests, at: prices), replacing: bookings, balance)
            }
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
            throw TripProblem(reply: .refused(.priceChanged, message))
        }

        /// Each run uses new request ids, because a rejected id can't be used again. A repeated run is safe
        /// nevertheless: a booking can be replaced only once.
        private static func exchange(
            of bookings: [BookingSummary], for requests: [BookingRequest], at prices: [Int]
        ) -> TripExchange {
            let prefix = UUID().uuidString.lowercased()
            let replacements = bookings.indices.map { index in
                var request = requests[index]
                request.requestID = "\(prefix).\(index + 1)"
                request.expectedTotal = prices[index]
                return TripExchange.Replacement(of: bookings[index].id, with: request)
            }
            return TripExchange(requests: replacements)
        }

        private static func balance(_ difference: Int) -> String {
            if difference == 0 { return "There is no difference in fare." }
            return "The customer \(difference > 0 ? "pays" : "gets back") \(Installation.amount(abs(difference)))."
        }

        private func send(_ exchange: TripExchange, replacing old: [BookingSummary], _ balance: String) async throws {
            try await broker.connected { client throws(ClientError) in
                let reply = try await TripOptions.mayTimeOut { () throws(ClientError) in
                    try await client.exchange(exchange, of: broker.publisher, timeout: broker.options.commandLimit)
                }
                switch reply {
                case .answered(let answer) where broker.json: Output.standard.line(JSON.encode(answer))
                case .failed(let refusal) where broker.json: Output.standard.line(JSON.encode(refusal))
                case .answered, .failed: break
                }
                switch reply {
                case .answered(let answer) where answer.bookings.allSatisfy({ $0.status != .rejected }):
                    options.conclude(
                        "Exchanged \(old.count.counted("booking")). \(balance)", brokenTrips: answer.brokenTrips)
                    if !broker.json { Self.table(of: answer, replacing: old).write(to: .standard, indent: 2) }
                    return .success
                case .answered(let answer) where !broker.json: Self.explain(answer)
                case .failed(let refusal) where !broker.json: explain(refusal)
                case .answered, .failed: break
                }
                return ExitCode(1)
            }
        }

        private static func table(of answer: ExchangeAnswer, replacing old: [BookingSummary]) -> Table {
            var table = Table([.number("NUMBER"), .text("PASSENGER"), .number("REPLACES"), .number("PRICE")])
            for (line, booking) in zip(answer.bookings, old) {
                let cells = [
                    line.bookingNumber.map(String.init), booking.name, "\(booking.number)",
                    line.totalPrice.map(Installation.amount),
                ]
                table.add(cells.map { .init($0 ?? "") })
            }
            return table
        }

        private func explain(_ refusal: CommandReply) {
            if refusal.code == .notConfirmed {
                Output.error.line(
                    Output.error.styled("✘ ", .red) + "A booking has been cancelled or exchanged in the meantime, "
                        + "perhaps by an earlier attempt. Check with `bookings trip show`.")
            } else {
                broker.explain(refusal)
            }
            Output.error.line(TripOptions.unchanged)
        }

        private static func explain(_ rejection: ExchangeAnswer) {
            let causes = rejection.bookings.filter { $0.reason != .group }.compactMap(\.rawReason).distinct
            let why = causes.map(BookingOutcome.Reason.sentence).joined(separator: "; ")
            Output.error.line(Output.error.styled("✘ ", .red) + "The exchange was rejected: \(why).")
            Output.error.line(TripOptions.unchanged)
        }
    }
}
