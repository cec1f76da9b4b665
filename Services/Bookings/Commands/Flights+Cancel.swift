import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

extension Flights {
    /// `bookings flight cancel`
    struct CancelFlight: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel",
            abstract: "Cancel a flight; its passengers move to another flight as long as it has free seats.",
            discussion: """
                Without --yes, the command only shows which bookings would be moved or cancelled. Groups stay \
                together, and every passenger is notified by e-mail. Afterwards the command lists the passengers who \
                lost their seats, as `bookings flight passengers` does.

                Example:
                  bookings flight cancel AV9301-2040-12-01 --move-to AV9303-2040-12-01 --yes
                """)
        @Argument(help: "The flight's id.")
        var id: String
        @Option(
            help: ArgumentHelp(
                "Move the passengers to this flight, which must have the same route.", valueName: "id"))
        var moveTo: String?
        @Flag(help: "Cancel the flight, instead of showing a preview.")
        var yes = false
        @Flag(help: "Cancel the flight even if it has departed.")
        var force = false
        @OptionGroup var broker: Broker

        func run() async throws {
            do {
                try await cancel()
            } catch let status as ExitCode where status == ExitCode(1) && !force && !broker.json {
                try? await suggestForce()
                throw status
            }
            if broker.json { return }
            if yes { return await showWhomToPhone() }
            let flight = try await broker.stored(FlightQuery(flightID: id))
            if let flight { Output.standard.line(flight.headline(on: .standard)) }
            if flight?.status == .cancelled { return await showWhomToPhone() }
            try await showPassengers()
            Output.standard.line("Nothing has happened yet: add --yes.")
        }

        /// The flight is cancelled by now, so a failure here is printed but does not fail the command.
        private func showWhomToPhone() async {
            let list = try? await Manifest(of: id, hasLostSeats: true, broker)
            list?.write()
            if list?.passengers.isEmpty == true { return }
            Output.standard.line("As a workbook: bookings flight passengers \(id.printable) --output phone.xlsx")
        }

        private func cancel() async throws {
            let command = FlightCancel(flightID: id, moveTo: moveTo, preview: !yes, force: force ? true : nil)
            try await broker.ask(command) { reply in
                let moved = NumberFormat.passengers(reply.moved ?? 0)
                let cancelled = NumberFormat.count(reply.cancelled ?? 0)
                let does = yes ? "moved" : "would move"
                let are = yes ? "were" : "would be"
                let target = moveTo.map { " to \($0.printable)" } ?? ""
                Output.standard.line(
                    "\(moved) \(does)\(target), and \(cancelled) bookings \(are) cancelled.")
                if !yes { showHeldSeats(of: reply) }
                BrokenTripList([reply]).write(isPreview: !yes)
            }
        }

        private func showHeldSeats(of reply: CommandReply) {
            guard let target = moveTo?.printable, let held = reply.seatsHeld, held > 0 else { return }
            let output = Output.standard
            output.line("\(target) has \(held.counted("held seat")), which moved passengers can't take.")
            guard reply.cancelled ?? 0 > 0 else { return }
            output.line(
                "Before you cancel, end the sale of \(target) with `bookings flight schedule --sale-ends`, "
                    + "and wait until the holds are booked or expire.")
        }

        /// Asks for the flight, because `flight_departed` may also mean the other one, where --force does not help.
        private func suggestForce() async throws {
            try await broker.connected { client throws(ClientError) in
                let answer = try await client.ask(FlightQuery(flightID: id), timeout: broker.timeout)
                if case .answered(let flight) = answer, flight.status == .departed {
                    Output.error.line(
                        "It departed at \(flight.departsAt.local). To cancel it all the same, add --force.")
                }
                return .success
            }
        }

        private func showPassengers() async throws {
            var free = 0
            if let moveTo, let other = try await broker.stored(FlightQuery(flightID: moveTo)) {
                Output.standard.line(other.headline(on: .standard))
                free = other.seats - other.seatsInUse
            }
            let passengers = try await Manifest(of: id, hasLostSeats: false, broker).passengers
            let (shares, staying) = FlightCancel.share([free], among: passengers) {
                FlightCancel.Traveller(group: $0.groupID, email: $0.email, age: $0.passengerAge)
            }
            let phone = passengers.contains { $0.phone != nil } ? "PHONE" : ""
            var table = Table([
                .text("WOULD"), .number("BOOKING"), .text("PASSENGER"), .text("GROUP"), .text("E-MAIL"), .text(phone),
            ])
            for (fate, passenger) in shares[0].map({ ("move", $0) }) + staying.map({ ("be cancelled", $0) }) {
                let cells = [
                    fate, "\(passenger.bookingNumber)", passenger.passengerName, passenger.groupID ?? "",
                    passenger.email, passenger.phone ?? "",
                ]
                table.add(cells.map { .init($0) })
            }
            table.write(to: .standard)
        }
    }
}
