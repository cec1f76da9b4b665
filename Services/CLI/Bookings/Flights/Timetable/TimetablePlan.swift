import CarameloContract
import CarameloLanguages

/// Compares a timetable with the stored flights. It finds the rows that booking-intake would refuse, so that a file
/// with such a row is not applied in part.
struct TimetablePlan {
    enum Action: String, CaseIterable, Encodable { case new, changed, unchanged, skipped, problem }

    struct Entry {
        let location: RowLocation
        let flightID: String
        let stored: Flight?
        var command: FlightSchedule?
        var airports = FlightAirports()
        var action = Action.unchanged
        /// The problems of the row, the reason for skipping it, or warnings.
        var remarks: [TimetableRemark] = []
        /// The prices of a new or changed flight; nil if they are unknown.
        var prices: FlightPrices?
        /// The reply of booking-intake, once the row is applied.
        var reply: CommandReply?

        var isChange: Bool { action == .new || action == .changed }
        var terms: SaleTerms? { command?.terms(after: stored) }

        /// The number of taken and held seats whose departure changes.
        var movedSeats: Int {
            guard action == .changed, let stored, stored.departsAt != terms?.departsAt else { return 0 }
            return stored.seatsInUse
        }

        mutating func reject(_ problems: [TimetableRemark]) { (action, remarks) = (.problem, problems) }
    }

    var entries: [Entry] = []
    let fileWarnings: [String]
    private let destinations: [String: Destination]
    private let zones: AirportZones
    private var origins: TimetableOrigins
    /// The hints in the titles of each sheet.
    private var amountHints: [[String]: [AmountHint]] = [:]

    /// - Parameter storedOrigins: the stored spellings of the origins in the file's ``TimetableFile/routes``.
    init(
        _ file: TimetableFile, flights: [String: Flight], destinations: [Destination],
        storedOrigins: [FlightRoute: String] = [:], force: Bool
    ) {
        fileWarnings = file.warnings
        self.destinations = Dictionary(destinations.map { ($0.destination, $0) }) { first, _ in first }
        zones = AirportZones(destinations)
        for titles in Set(file.rows.map(\.units.titles)) { amountHints[titles] = titles.compactMap(AmountHint.init) }
        origins = TimetableOrigins(registered: destinations.map(\.destination), stored: storedOrigins)
        var firstLocations: [String: RowLocation] = [:]
        for row in file.rows(identifiedAmong: flights) {
            var entry = compare(row, with: row.writtenIDs.compactMap { flights[$0] }.first, force: force)
            if let first = firstLocations[entry.flightID], !entry.flightID.isEmpty {
                let text =
                    row.naming == .id
                    ? "has the same flight_id: give each day's flight its own id, or name the column 'Flight no.'"
                    : "has the same flight and date"
                entry.reject([TimetableRemark("\(first.shown) \(text)", kind: text)])
            } else {
                firstLocations[entry.flightID] = row.location
            }
            entries.append(entry)
        }
    }

    /// Whether any row to be applied has a warning, or is affected by a warning about the whole file.
    var hasChangesWithWarnings: Bool {
        entries.contains { entry in
            let hasWarnings = entry.remarks.contains { !$0.isNote } || !fileWarnings.isEmpty
            return entry.isChange && hasWarnings
        }
    }

    func destination(of terms: SaleTerms) -> Destination? { terms.destination.flatMap { destinations[$0] } }

    func count(_ action: Action) -> Int { entries.count { $0.action == action } }

    /// Rejects the rows that change the departure of a flight with passengers or held seats.
    mutating func rejectMoves() {
        for (index, entry) in entries.enumerated() where entry.movedSeats > 0 {
            let passengers = entry.movedSeats.counted("passenger")
            let text = "changing the departure of \(passengers) requires --move-passengers"
            entries[index].reject([TimetableRemark(text, kind: "move")])
        }
    }

    private mutating func compare(_ row: TimetableFile.Row, with stored: Flight?, force: Bool) -> Entry {
        var entry = Entry(location: row.location, flightID: stored?.flightID ?? row[.flightID] ?? "", stored: stored)
        entry.airports = airports(of: row, stored)
        var reader = TimetableRowReader(row, at: entry.airports)
        guard var command = reader.command(after: stored) else {
            entry.reject(reader.problems)
            return entry
        }
        if force { command.force = true }
        var warnings = reader.warnings
        if case .set(let origin) = command.origin, origin != stored?.origin {
            let (name, warning) = origins.check(origin, to: row[.destination], replacing: stored?.origin)
            command.origin = .set(name)
            if let warning { warnings.append(warning) }
        }
        entry.command = command
        let (action, reasons) = decide(command, stored, status: row[.status] ?? "")
        (entry.action, entry.remarks) = (action, reasons.map { TimetableRemark($0, kind: $0.filter { !$0.isNumber }) })
        let notes = [reader.outdatedNote].compactMap(\.self)
        if action == .unchanged { entry.remarks += notes }
        let terms = command.terms(after: stored)
        guard entry.isChange, let destination = destination(of: terms) else { return entry }

        let check = FlightPlausibility(terms: terms, before: stored?.terms, destination: destination, now: .now)
        entry.remarks = warnings + check.warnings + notes
        if check.setsAmount,
            let hint = amountHints[row.units.titles]?.first(where: { $0.isCertain || !check.amountWarnings.isEmpty })
        {
            let advice = "write the amounts in \(Installation.currency.fullName), and correct that title"
            let text = "\(hint.title.shown) names \(hint.unit): \(advice)"
            entry.reject([TimetableRemark(text)])
        }
        return entry
    }

    /// The airports that the flight will have after the row is applied.
    private mutating func airports(of row: TimetableFile.Row, _ stored: Flight?) -> FlightAirports {
        var origin = stored?.origin
        if let typed = row[.origin], typed != origin, row.cells[.origin] != origin {
            origin =
                typed.isEmpty || typed.isPlaceholder
                ? nil : origins.check(typed, to: row[.destination], replacing: origin).name
        }
        let keepsDestination = row.cells[.destination] == stored?.destination
        return zones.airports(from: origin, to: (keepsDestination ? nil : row[.destination]) ?? stored?.destination)
    }

    private func decide(_ command: FlightSchedule, _ stored: Flight?, status text: String) -> (Action, [String]) {
        let status = Flight.Status(cell: text)
        if status == nil, !text.isEmpty, text != stored?.status?.rawValue {
            return (.problem, ["status \(text.shown) must be scheduled, departed, cancelled or empty"])
        }
        var terms = command.terms(after: stored)
        if let stored, stored.status == .cancelled {
            // A cancelled flight has no seats, so the number of seats is not compared.
            terms.seats = stored.seats
            if terms != stored.terms { return (.problem, ["the flight is cancelled and can't be changed"]) }
            return status == .cancelled ? (.unchanged, []) : (.skipped, ["the flight stays cancelled"])
        }
        if status == .cancelled {
            if stored == nil { return (.skipped, ["a cancelled flight is not registered"]) }
            return (.problem, ["a timetable can't cancel a flight: use bookings flight cancel"])
        }
        if terms == stored?.terms { return (.unchanged, []) }
        if let problem = refusal(of: command, stored) { return (.problem, [problem]) }
        return (stored == nil ? .new : .changed, [])
    }

    private func refusal(of command: FlightSchedule, _ stored: Flight?) -> String? {
        if let destination = command.destination, destinations[destination] == nil {
            let hint = NearDestination.of(destination, among: destinations.keys.sorted()).map {
                ": did you mean \($0.shown)?"
            }
            return "destination \(destination.shown) is not registered\(hint ?? "")"
        }
        guard let stored, stored.seatsInUse > 0 else { return nil }
        let inUse = "the flight has \(stored.seatsInUse.counted("taken or held seat"))"
        if let seats = command.seats, seats < stored.seatsInUse { return "seats can't be \(seats): \(inUse)" }
        if let destination = command.destination, destination != stored.destination {
            return "destination can't change: \(inUse)"
        }
        if command.replacesOrigin(of: stored) { return "origin can't change: \(inUse)" }
        guard stored.seatsTaken > 0, command.force != true, command.needsForce(from: stored.departsAt, now: .now)
        else { return nil }
        return "moving passengers between the past and the future requires --force"
    }
}

extension TimetableFile {
    /// The routes of the rows that have an origin, as they are written.
    var routes: Set<FlightRoute> {
        Set(rows.map { FlightRoute(origin: $0[.origin], destination: $0[.destination]) })
            .filter { $0.origin?.isEmpty == false }
    }
}

extension Flight.Status {
    /// Reads the statuses of the export and of `flight list`, and their Spanish equivalents.
    fileprivate init?(cell: String) {
        switch cell.folded {
        case "scheduled", "saleclosed", "nopriceyet", "programado", "ventacerrada": self = .scheduled
        case "departed", "salio", "despego": self = .departed
        case "cancelled", "canceled", "cancelado": self = .cancelled
        default: return nil
        }
    }
}
