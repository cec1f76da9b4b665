import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages
import CarameloWorkbook

extension Flights {
    /// The passenger list of a flight or, for a cancelled flight, the list of passengers who have lost their seats.
    struct Manifest {
        private let id: String
        private let hasLostSeats: Bool
        let passengers: [Passenger]
        /// The passengers who have a seat but must be called; nil if they could not be looked up.
        private let seatedToCall: [Passenger]?

        var isEmpty: Bool { passengers.isEmpty && seatedToCall?.isEmpty != false }

        init(of id: String, hasLostSeats: Bool, listsSeatedToCall: Bool = true, _ broker: Broker) async throws {
            var query = PassengersQuery(flightID: id)
            query.lostSeat = hasLostSeats ? true : nil
            self.id = id
            self.hasLostSeats = hasLostSeats
            passengers = try await broker.passengers(query)
            seatedToCall =
                broker.json || !listsSeatedToCall
                ? [] : try await broker.withClient { await broker.queries(on: $0).seatedPassengersToCall(of: id) }
            if seatedToCall == nil {
                Output.error.line("The passengers whose flights are out of order, or whose mail failed, are omitted.")
            }
        }

        /// The advice after a command whose mails are still on their way.
        static func reminder(of id: String) -> String {
            "In a few minutes, check whose mail has failed: bookings flight passengers \(id.shellWord)"
        }

        /// The list as a spreadsheet: either the passenger list for the gate, or all passengers who must be called.
        var sheet: Spreadsheet {
            let others = seatedToCall ?? []
            if hasLostSeats { return Self.sheet(id, lostSeats: passengers, seated: others, isForCalls: true) }
            var sheet = Self.sheet(id, seated: passengers, isForCalls: false)
            if others.isEmpty { return sheet }
            let reasons = Dictionary(others.map { ($0.bookingNumber, $0.reasonsToCall(in: .english)) }) { $1 }
            sheet.headings.append("To call")
            for index in passengers.indices {
                sheet.rows[index].append(.text(reasons[passengers[index].bookingNumber] ?? ""))
            }
            return sheet
        }

        private static func sheet(_ id: String, lostSeats: [Passenger] = [], seated: [Passenger] = [], isForCalls: Bool)
            -> Spreadsheet
        {
            let passengers = lostSeats + seated
            var sheet = Spreadsheet(
                title: id, headings: ["Booking", "Passenger", "Age", "Pet", "Group", "E-mail", "Request"])
            // The publisher may know a missing phone number. The status column prevents the list from being mistaken
            // for the gate's list.
            if isForCalls { sheet.headings += ["Publisher", "Status"] }
            // The column is last, so that the other columns have fixed positions for scripts.
            let hasPhones = passengers.contains { $0.phone != nil }
            if hasPhones { sheet.headings.append("Phone") }
            for (index, passenger) in passengers.enumerated() {
                var row: [Spreadsheet.Cell] = [
                    .number(passenger.bookingNumber), .text(passenger.passengerName), .number(passenger.passengerAge),
                    .text(passenger.hasPet ? "yes" : ""), .text(passenger.groupID ?? ""), .text(passenger.email),
                    .text(passenger.requestID),
                ]
                let status = passenger.reasonsToCall(hasLostSeat: index < lostSeats.count, in: .english)
                if isForCalls { row += [.text(passenger.publisher ?? ""), .text(status)] }
                if hasPhones { row.append(.text(passenger.phone ?? "")) }
                sheet.rows.append(row)
            }
            return sheet
        }

        func write() {
            let output = Output.standard
            let count = NumberFormat.passengers(passengers.count)
            if !hasLostSeats {
                Self.write(Self.sheet(id, seated: passengers, isForCalls: false))
                output.line(count)
            } else if passengers.isEmpty {
                output.line("No passenger is left without a seat.")
            } else {
                output.line("Passengers to call: \(count) without a seat")
                Self.write(Self.sheet(id, lostSeats: passengers, isForCalls: true))
            }
            Self.write(seatedToCall: seatedToCall ?? [])
        }

        /// Prints the passengers who have a seat but must be called, if there are any.
        static func write(seatedToCall passengers: [Passenger]) {
            if passengers.isEmpty { return }
            let reasons = [
                passengers.contains { $0.outOfOrder != nil } ? "whose flights are out of order" : nil,
                passengers.contains { $0.mailFailed == true } ? "whose mail has failed" : nil,
            ].compactMap(\.self).joined(separator: " or ")
            Output.standard.line("\nPassengers to call: \(NumberFormat.passengers(passengers.count)) \(reasons)")
            write(sheet("", seated: passengers, isForCalls: true))
        }

        private static func write(_ sheet: Spreadsheet) {
            let headings = sheet.headings.map { $0.uppercased() }
            var table = Table(headings.map { $0 == "BOOKING" || $0 == "AGE" ? .number($0) : .text($0) })
            for row in sheet.rows { table.add(row.map { .init($0.text) }) }
            table.write(to: .standard)
        }
    }
}

extension Broker {
    /// The passengers of all pages. With `--json`, the pages are printed instead.
    func passengers(_ query: PassengersQuery) async throws -> [Passenger] {
        var passengers: [Passenger] = []
        try await askPages(
            { after in
                var query = query
                query.after = after
                return query
            }, next: \.next, isEmpty: \.passengers.isEmpty, show: { passengers += $0.passengers })
        return passengers
    }
}
