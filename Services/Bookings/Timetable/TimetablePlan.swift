import CarameloContract

/// Compares a timetable with the stored flights. It finds the rows that booking-intake would refuse, so that a file
/// with such a row is not applied in part.
struct TimetablePlan {
    enum Action: String, CaseIterable, Encodable { case new, changed, unchanged, skipped, problem }

    struct Entry {
        let place: RowPlace
        let flightID: String
        let stored: Flight?
        var command: FlightSchedule?
        var action = Action.unchanged
        /// The problems of the row, the reason for skipping it, or warnings.
        var remarks: [String] = []

        var isChange: Bool { action == .new || action == .changed }
        var terms: SaleTerms? { command?.terms(after: stored) }

        /// The taken and held seats whose departure changes.
        var movedSeats: Int {
            guard action == .changed, let stored, stored.departsAt != command?.departsAt else { return 0 }
            return stored.seatsInUse
        }

        mutating func reject(_ problems: [String]) { (action, remarks) = (.problem, problems) }
    }

    var entries: [Entry] = []
    private let destinations: [String]
    /// The first spelling of each place, by its folded name.
    private var spellings: [String: String]

    init(
        _ rows: [TimetableFile.Row], flights: [String: Flight], destinations: [String], dates: ImportDate.Order?,
        force: Bool
    ) {
        self.destinations = destinations
        spellings = Dictionary(destinations.map { ($0.folded, $0) }) { first, _ in first }
        var firstPlaces: [String: RowPlace] = [:]
        for row in rows {
            let stored = row.possibleIDs.compactMap { flights[$0] }.first
            var entry = Entry(place: row.place, flightID: stored?.flightID ?? row[.flightID] ?? "", stored: stored)
            var reader = TimetableRowReader(row, dates: dates)
            entry.command = reader.command(after: stored)
            if force { entry.command?.force = true }
            if let first = firstPlaces[entry.flightID], !entry.flightID.isEmpty {
                entry.reject(["\(first.shown) has the same flight_id: each day's flight needs its own id"])
            } else if let command = entry.command {
                (entry.action, entry.remarks) = decide(command, stored, status: row[.status] ?? "")
            } else {
                entry.reject(reader.problems)
            }
            if firstPlaces[entry.flightID] == nil { firstPlaces[entry.flightID] = row.place }
            entries.append(entry)
        }
    }

    func count(_ action: Action) -> Int { entries.count { $0.action == action } }

    /// Rejects the rows that change the departure of passengers.
    mutating func rejectMoves() {
        for (index, entry) in entries.enumerated() where entry.movedSeats > 0 {
            let passengers = entry.movedSeats.counted("passenger")
            entries[index].reject(["changing the departure of \(passengers) requires --move-passengers"])
        }
    }

    private mutating func decide(_ command: FlightSchedule, _ stored: Flight?, status text: String) -> (
        Action, [String]
    ) {
        let status = Flight.Status(rawValue: text.lowercased())
        if status == nil, !text.isEmpty, text != stored?.rawStatus {
            return (.problem, ["status \(text.shown) must be scheduled, departed, cancelled or empty"])
        }
        var terms = command.terms(after: stored)
        if let stored, stored.status == .cancelled {
            // The cancellation has removed the seats.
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
        return (stored == nil ? .new : .changed, warnings(about: command, stored))
    }

    private func refusal(of command: FlightSchedule, _ stored: Flight?) -> String? {
        guard destinations.contains(command.destination) else {
            let hint = NearDestination.of(command.destination, among: destinations).map {
                ": did you mean \($0.shown)?"
            }
            return "destination \(command.destination.shown) is not registered\(hint ?? "")"
        }
        guard let stored, stored.seatsInUse > 0 else { return nil }
        let inUse = "the flight has \(stored.seatsInUse.counted("taken or held seat"))"
        if command.seats < stored.seatsInUse { return "seats can't be \(command.seats): \(inUse)" }
        if command.destination != stored.destination { return "destination can't change: \(inUse)" }
        if let origin = stored.origin, case .set(let new) = command.origin, new != origin {
            return "origin can't change: \(inUse)"
        }
        guard stored.seatsTaken > 0, command.force != true, command.needsForce(from: stored.departsAt, now: .now)
        else { return nil }
        return "moving passengers between the past and the future requires --force"
    }

    private mutating func warnings(about command: FlightSchedule, _ stored: Flight?) -> [String] {
        var warnings: [String] = []
        if command.departsAt < .now, command.departsAt != stored?.departsAt {
            warnings.append("the departure is in the past")
        }
        if case .set(let origin) = command.origin {
            let usual = spellings[origin.folded] ?? origin
            spellings[origin.folded] = usual
            if usual != origin { warnings.append("a search from \(usual.shown) won't find the origin \(origin.shown)") }
        }
        return warnings
    }
}
