import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

extension Flights {
    /// The subcommand `bookings flight cancel`.
    struct CancelFlight: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Cancel a flight; its passengers move to other flights as long as those have free seats.",
            discussion: """
                Without --yes, the command only shows which bookings would be moved or cancelled. Groups stay \
                together, and every passenger is notified by e-mail. Afterwards the command lists the passengers to \
                call, as `bookings flight passengers` does.

                Example:
                  bookings flight cancel AV9301-2040-12-01 --move-to AV9303-2040-12-01 \\
                      --move-to AV9301-2040-12-02 --yes
                """)
        @Argument(help: "The flight's id.")
        var id: String
        @Option(
            help: ArgumentHelp(
                "Move passengers to this flight on the same route. Repeat the option for up to 20 flights; each "
                    + "party moves to the first flight that has seats for it, preferably one that keeps its trip in order.",
                valueName: "id"))
        var moveTo: [String] = []
        @Flag(help: "Cancel the flight, instead of showing a preview.")
        var yes = false
        @Flag(help: "Cancel the flight even if it has departed.")
        var force = false
        @OptionGroup var broker: Broker

        private var targets: [String] { moveTo.distinct }

        func run() async throws {
            let cancelled: Int
            do {
                cancelled = try await cancel()
            } catch let status as ExitCode where status == ExitCode(1) && !force && !broker.json {
                try? await suggestForce()
                throw status
            }
            if broker.json { return }
            if yes { return await showPassengersToCall() }
            let flight = try await broker.fetch(FlightQuery(flightID: id))
            if let flight { Output.standard.line(flight.headline(on: .standard)) }
            if flight?.status == .cancelled { return await showPassengersToCall() }
            try await showPassengers()
            if let flight, cancelled > 0 { suggestMoreFlights(like: flight, cancelled: cancelled) }
            Output.standard.line("Nothing was changed. To cancel the flight, add --yes.")
        }

        /// Lists the passengers who must be called. The flight is already cancelled, so a failure here is
        /// printed but does not fail the command.
        private func showPassengersToCall() async {
            let list = try? await Manifest(of: id, hasLostSeats: true, broker)
            list?.write()
            if yes, !targets.isEmpty { Output.standard.line(Manifest.reminder(of: id)) }
            if list?.isEmpty == true { return }
            Output.standard.line("As a workbook: bookings flight passengers \(id.shellWord) --output phone.xlsx")
            guard let first = list?.passengers.first else { return }
            Output.standard.line(
                "To rebook a passenger at the price paid: bookings trip move \(first.bookingNumber) --to FLIGHT")
        }

        /// - Returns: the number of bookings that are or would be cancelled; 0 with `--json`.
        private func cancel() async throws -> Int {
            var command = FlightCancel(flightID: id, preview: !yes, force: force ? true : nil)
            command.alternatives = targets
            var count = 0
            try await broker.ask(command) { reply in
                count = reply.cancelled ?? 0
                let moved = NumberFormat.passengers(reply.moved ?? 0)
                let cancelled = count.counted("booking")
                let does = yes ? "moved" : "would move"
                let are = yes ? (count == 1 ? "was" : "were") : "would be"
                let target = targets.isEmpty ? "" : " to " + targets.joined(separator: ", ").printable
                Output.standard.line(
                    "\(moved) \(does)\(target), and \(cancelled) \(are) cancelled.")
                if !yes { showHeldSeats(of: reply) }
                BrokenTripList([reply]).write(isPreview: !yes)
            }
            return count
        }

        private func suggestMoreFlights(like flight: Flight, cancelled: Int) {
            let output = Output.standard
            let origin = flight.origin.map { " --origin \($0.shellWord)" } ?? ""
            output.line(
                output.styled("\(cancelled.counted("booking")) would be cancelled. ", .yellow)
                    + "Before you add --yes, look for more flights, and add each with --move-to:")
            output.line("  bookings flight list\(origin) --destination \(flight.destination.shellWord) --seats 1")
        }

        private func showHeldSeats(of reply: CommandReply) {
            guard let held = reply.seatsHeld, held > 0 else { return }
            let target = targets.count == 1 ? targets[0].printable : "those flights"
            let output = Output.standard
            output.line("Moved passengers can't take the \(held.counted("held seat")) of \(target).")
            guard reply.cancelled ?? 0 > 0 else { return }
            output.line(
                "Before you cancel, end the sale of \(target) with `bookings flight schedule --sale-ends`, "
                    + "and wait until the holds are booked or expire.")
        }

        /// Suggests `--force` if this flight has departed. The flight is queried, because the refusal `flight_departed`
        /// may instead refer to a flight of `--move-to`, for which `--force` does not help.
        private func suggestForce() async throws {
            try await broker.connected { client throws(ClientError) in
                let answer = try await client.ask(FlightQuery(flightID: id), timeout: broker.timeout)
                if case .answered(let flight) = answer, flight.status == .departed {
                    await broker.queries(on: client).fetchInstallation()
                    let departure = flight.airports.origin.labeled(flight.departsAt)
                    Output.error.line(
                        "The flight departed at \(departure). To cancel it anyway, add --force.")
                }
                return .success
            }
        }

        private func showPassengers() async throws {
            for target in targets {
                let other = try await broker.fetch(FlightQuery(flightID: target))
                if let other { Output.standard.line(other.headline(on: .standard)) }
            }
            var query = PassengersQuery(flightID: id)
            query.alternatives = targets
            let passengers = try await broker.passengers(query)
            let phone = passengers.contains { $0.phone != nil } ? "PHONE" : ""
            var table = Table([
                .text("WOULD"), .number("BOOKING"), .text("PASSENGER"), .text(targets.isEmpty ? "" : "TO"),
                .text("GROUP"), .text("E-MAIL"), .text(phone),
            ])
            func add(_ passengers: [Passenger], _ fate: String, to target: String = "") {
                for passenger in passengers {
                    let cells = [
                        fate, "\(passenger.bookingNumber)", passenger.passengerName, target, passenger.groupID ?? "",
                        passenger.email, passenger.phone ?? "",
                    ]
                    table.add(cells.map { .init($0) })
                }
            }
            for target in targets { add(passengers.filter { $0.movesTo == target }, "move", to: target) }
            add(passengers.filter { $0.movesTo == nil }, "be cancelled")
            table.write(to: .standard)
        }
    }
}
