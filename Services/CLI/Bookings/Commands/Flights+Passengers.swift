import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages
import CarameloWorkbook

extension Flights {
    /// The subcommand `bookings flight passengers`.
    struct Passengers: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List a flight's passengers, or those who lost their seats if it is cancelled.",
            discussion: """
                Passengers whose flights are out of order after a delay or a move are also listed, so that you can \
                call them.

                Example:
                  bookings flight passengers AV9301-2040-12-01 --output gate.xlsx
                """)
        @Argument(help: "The flight's id.")
        var id: String
        @Option(help: ArgumentHelp("Write the list to this file: .csv or .xlsx.", valueName: "file"))
        var output: String?
        @Flag(help: "List only the passengers who lost their seats on a cancelled flight, for example to refund them.")
        var lostSeat = false
        @OptionGroup var broker: Broker

        func validate() throws {
            if broker.json, output != nil { throw ValidationError("Give either --json or --output.") }
            try Spreadsheet.check(output)
        }

        func run() async throws {
            try broker.checkScope(of: PassengersQuery.routingKey)
            let flight = broker.json ? nil : try await broker.fetch(FlightQuery(flightID: id))
            let isCancelled = flight?.status == .cancelled
            // With `--output`, standard output may carry the spreadsheet, so notes go to standard error.
            let notes = output == nil ? Output.standard : Output.error
            if let flight, isCancelled || output == nil { notes.line(flight.headline(on: notes)) }
            let list = try await Manifest(
                of: id, hasLostSeats: lostSeat || isCancelled, listsOutOfOrder: !lostSeat, broker)
            if let output { return try list.sheet.save(to: output) }
            if !broker.json { list.write() }
        }
    }

    /// The passenger list of a flight or, for a cancelled flight, the list of passengers who have lost their seats.
    struct Manifest {
        private let id: String
        private let hasLostSeats: Bool
        private(set) var passengers: [Passenger]
        /// The passengers whose flights are out of order; nil if they could not be looked up.
        private let outOfOrder: [Passenger]?

        var isEmpty: Bool { passengers.isEmpty && outOfOrder?.isEmpty != false }

        init(of id: String, hasLostSeats: Bool, listsOutOfOrder: Bool = true, _ broker: Broker) async throws {
            var passengers: [Passenger] = []
            try await broker.askPages(
                { after in
                    var query = PassengersQuery(flightID: id, after: after)
                    query.lostSeat = hasLostSeats ? true : nil
                    return query
                }, next: \.next, isEmpty: \.passengers.isEmpty, show: { passengers += $0.passengers })
            self.id = id
            self.hasLostSeats = hasLostSeats
            self.passengers = passengers
            outOfOrder =
                broker.json || !listsOutOfOrder
                ? [] : try await broker.withClient { await broker.queries(on: $0).passengersOutOfOrder(of: id) }
            if outOfOrder == nil { Output.error.line("The passengers whose flights are out of order are omitted.") }
        }

        /// The list as a spreadsheet: either the passenger list for the gate, or all passengers who must be called.
        var sheet: Spreadsheet {
            sheet(of: passengers + (hasLostSeats ? outOfOrder ?? [] : []), isForCalls: hasLostSeats)
        }

        private func sheet(of passengers: [Passenger], isForCalls: Bool) -> Spreadsheet {
            var sheet = Spreadsheet(
                title: id, headings: ["Booking", "Passenger", "Age", "Pet", "Group", "E-mail", "Request"])
            // The publisher may know a missing phone number. The status column prevents the list from being mistaken
            // for the gate's list.
            if isForCalls { sheet.headings += ["Publisher", "Status"] }
            // The column is last, so that the other columns have fixed positions for scripts.
            let hasPhones = passengers.contains { $0.phone != nil }
            if hasPhones { sheet.headings.append("Phone") }
            for passenger in passengers {
                var row: [Spreadsheet.Cell] = [
                    .number(passenger.bookingNumber), .text(passenger.passengerName), .number(passenger.passengerAge),
                    .text(passenger.hasPet ? "yes" : ""), .text(passenger.groupID ?? ""), .text(passenger.email),
                    .text(passenger.requestID),
                ]
                let status = passenger.outOfOrder?.map { $0.phrase(in: .english) }.joined(separator: "; ")
                if isForCalls { row += [.text(passenger.publisher ?? ""), .text(status ?? "flight cancelled")] }
                if hasPhones { row.append(.text(passenger.phone ?? "")) }
                sheet.rows.append(row)
            }
            return sheet
        }

        func write() {
            let output = Output.standard
            let count = NumberFormat.passengers(passengers.count)
            if hasLostSeats, passengers.isEmpty {
                output.line("Nobody has lost a seat.")
            } else {
                if hasLostSeats { output.line("Passengers to call: \(count) without a seat") }
                write(sheet(of: passengers, isForCalls: hasLostSeats))
                if !hasLostSeats { output.line(count) }
            }
            guard let outOfOrder, !outOfOrder.isEmpty else { return }
            output.line(
                "\nPassengers to call: \(NumberFormat.passengers(outOfOrder.count)) whose flights are out of order")
            write(sheet(of: outOfOrder, isForCalls: true))
        }

        private func write(_ sheet: Spreadsheet) {
            let headings = sheet.headings.map { $0.uppercased() }
            var table = Table(headings.map { $0 == "BOOKING" || $0 == "AGE" ? .number($0) : .text($0) })
            for row in sheet.rows { table.add(row.map { .init($0.text) }) }
            table.write(to: .standard)
        }
    }
}
