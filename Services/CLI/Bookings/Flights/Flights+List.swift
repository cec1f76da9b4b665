import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

extension Flights {
    /// The subcommand `bookings flight list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List or search flights by departure, with their prices, free seats and status.",
            discussion: """
                The price is that of the next seat, including tax, without a pet or promotion. With --seats, it is the \
                price of each seat in a party of that size. A departure is in the time of its origin, and an arrival \
                in the time of its destination.

                Examples:
                  bookings flight list --origin Cali --destination Leticia \\
                      --from 2040-12-01 --to 2040-12-07 --seats 4
                  bookings flight list --output timetable.xlsx
                """)
        @Option(help: "Only from this origin.", transform: singleValue())
        var origin: String?
        @Option(help: "Only to this destination.", transform: singleValue())
        var destination: String?
        @Option(
            help: ArgumentHelp("Only from this day on; requires --to.", valueName: "yyyy-mm-dd"),
            transform: singleValue())
        var from: String?
        @Option(
            help: ArgumentHelp("Only up to and including this day.", valueName: "yyyy-mm-dd"), transform: singleValue())
        var to: String?
        @Option(help: "Only flights that are on sale and have at least this many free seats.")
        var seats: Int?
        @Option(
            help: ArgumentHelp(
                "Export a timetable for `flight schedule --file`: .csv, .xlsx, or - for CSV.", valueName: "file"))
        var output: String?
        @OptionGroup var broker: Broker

        func validate() throws {
            if broker.json, output != nil { throw ValidationError("Give either --json or --output.") }
            try Spreadsheet.check(output)
        }

        func run() async throws {
            var flights: [Flight] = []
            try await broker.askPages(query, next: \.next, isEmpty: \.flights.isEmpty) { flights += $0.flights }
            if broker.json { return }
            if let output { return try Spreadsheet(timetable: flights).save(to: output) }
            Self.table(of: flights).write(to: .standard)
            guard flights.isEmpty else { return }
            for name in [origin, destination].compactMap(\.self) {
                try await broker.withClient { client throws(ClientError) in
                    await broker.suggestDestination(for: name, by: client)
                }
            }
        }

        private func query(after: String?) -> Unvalidated<FlightsQuery> {
            let texts = ["origin": origin, "destination": destination, "from": from, "to": to, "after": after]
            var fields = texts.mapValues { $0.map(FieldValue.text) }
            fields["seats"] = seats.map(FieldValue.number)
            return Unvalidated(fields)
        }

        private static func table(of flights: [Flight]) -> Table {
            var columns: [Table.Column] = []
            var rows = [[Table.Cell]](repeating: [], count: flights.count)
            /// Adds a column, unless no flight has a value for it.
            func add(_ column: Table.Column, _ style: Style? = nil, _ value: (Flight) -> String?) {
                let values = flights.map(value)
                guard flights.isEmpty || values.contains(where: { $0 != nil }) else { return }
                columns.append(column)
                for (index, flight) in flights.enumerated() {
                    rows[index].append(Table.Cell(values[index] ?? "", flight.status == .cancelled ? .yellow : style))
                }
            }
            func addNumber(_ heading: String, _ format: (Int) -> String, _ value: (Flight) -> Int?) {
                add(.number(heading)) { $0.status == .cancelled ? nil : value($0).map(format) }
            }
            add(.text("DEPARTURE")) { $0.airports.origin.wallTime($0.departsAt).description }
            add(.text("ARRIVAL"), nil, arrival)
            add(.text("FLIGHT"), .bold) { $0.flightID }
            add(.text("ORIGIN")) { $0.origin }
            add(.text("DESTINATION")) { $0.destination }
            addNumber("SEATS", NumberFormat.count) { $0.seats }
            addNumber("TAKEN", NumberFormat.count) { $0.seatsTaken }
            addNumber("HELD", NumberFormat.count) { $0.seatsHeld == 0 ? nil : $0.seatsHeld }
            addNumber("FREE", NumberFormat.count) { $0.seatsFree }
            addNumber("PRICE", Installation.amount) { $0.totalPrice }
            add(.text("STATUS")) { flight in
                if flight.isSaleClosed { return "sale closed" }
                return flight.awaitsPrice ? "no price yet" : flight.status?.rawValue
            }
            var table = Table(columns)
            for row in rows { table.add(row) }
            return table
        }

        /// Formats the arrival as `16:35`, or as `00:35 +1` on the day after the departure. An arrival in another zone
        /// is shown with its date and offset.
        private static func arrival(of flight: Flight) -> String? {
            guard let arrival = flight.arrivesAt.map(flight.airports.destination.wallTime) else { return nil }
            let departure = flight.airports.origin.wallTime(flight.departsAt)
            guard arrival.zone == departure.zone else { return arrival.description }
            let days = arrival.day.daysSince1970 - departure.day.daysSince1970
            return arrival.minute + (days > 0 ? " +\(days)" : "")
        }
    }
}
