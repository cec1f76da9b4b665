import CarameloContract

/// A hash of each value that a flight had when it was exported. It tells the cells that a person has edited from those
/// that are merely out of date. The hashes cover values instead of texts, so a spreadsheet may reformat the cells.
///
/// Users keep their files, so neither the hashes nor their order may change.
struct ExportedValues {
    private static let valueCount = 6 + FlightAmount.all.count

    /// The hash of the flight's id, followed by those of its values.
    private let hashes: [UInt32]

    init(_ flight: Flight) {
        let terms = flight.terms
        let schedule = [
            Self.hash(flight.flightID), Self.hash(terms.origin), Self.hash(terms.destination),
            Self.hash(terms.departsAt), Self.hash(terms.arrivesAt), Self.hash(terms.seats),
        ]
        let amounts = FlightAmount.all.map { Self.hash(terms[$0]) }
        hashes = schedule + amounts + [Self.hash(terms.saleEndsAt)]
    }

    /// Reads the cell in a flight's row.
    init(cell: String, of flight: Flight) throws(TimetableRemark) {
        let parts = cell.split(separator: "-")
        hashes = parts.compactMap { UInt32($0, radix: 36) }
        guard parts.count == hashes.count, hashes.count == Self.valueCount + 1,
            hashes[0] == Self.hash(flight.flightID)
        else {
            throw TimetableRemark("as_exported is damaged, or belongs to another flight: export the flight again")
        }
    }

    /// The text for the column `as_exported`, which no spreadsheet takes for a number, date or formula.
    var cell: String { hashes.map { String($0, radix: 36) }.joined(separator: "-") }

    /// Replaces the outdated values of a row's command with the stored values.
    /// - Returns: the columns that were replaced, and those that both the editor and somebody else have changed.
    func merge(_ command: inout FlightSchedule, with stored: Flight) -> (
        kept: [TimetableColumn], conflicts: [TimetableColumn]
    ) {
        var kept: [TimetableColumn] = []
        var conflicts: [TimetableColumn] = []
        var exported = hashes.dropFirst()
        func merged<Value: CustomStringConvertible>(
            _ column: TimetableColumn, _ update: FieldUpdate<Value>, _ present: Value?
        ) -> FieldUpdate<Value> {
            let original = exported.removeFirst()
            let typed = update.applied(to: present)
            guard typed != present, Self.hash(present) != original else { return update }
            guard Self.hash(typed) == original else {
                conflicts.append(column)
                return update
            }
            kept.append(column)
            // With `.keep`, a time would move with an edited departure.
            return FieldUpdate(to: present)
        }
        func mergedRequired<Value: CustomStringConvertible & Equatable & Sendable>(
            _ column: TimetableColumn, _ value: Value?, _ present: Value
        ) -> Value? {
            merged(column, value.map { FieldUpdate.set($0) } ?? .keep, present).applied(to: nil)
        }
        command.origin = merged(.origin, command.origin, stored.origin)
        command.destination = mergedRequired(.destination, command.destination, stored.destination)
        command.departsAt = mergedRequired(.departsAt, command.departsAt, stored.departsAt)
        command.arrivesAt = merged(.arrivesAt, command.arrivesAt, stored.arrivesAt)
        command.seats = mergedRequired(.seats, command.seats, stored.seats)
        for amount in FlightAmount.all {
            let update = command[keyPath: amount.inSchedule]
            command[keyPath: amount.inSchedule] = merged(.amount(amount), update, stored[keyPath: amount.inFlight])
        }
        command.saleEndsAt = merged(.saleEndsAt, command.saleEndsAt, stored.saleEndsAt)
        return (kept, conflicts)
    }

    private static func hash(_ value: (some CustomStringConvertible)?) -> UInt32 {
        let bits = ContentHash(of: value.map { [Array(Text.nfc($0.description).utf8)] } ?? []).bits
        return UInt32(truncatingIfNeeded: bits ^ (bits >> 32))
    }
}
