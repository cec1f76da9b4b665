import CarameloContract
import CarameloTime

/// Gives each row its flight id. A flight number recurs on many days, so its id includes the date: `IS201-2040-12-01`.
extension TimetableFile {
    /// Returns the rows, with dated ids in place of flight numbers.
    ///
    /// A row keeps the id of a flight that is stored. For a new flight, the value is a flight number if any value of
    /// the file occurs on several days, or if both the heading and the form of the value say so.
    /// - Parameter flights: the stored flights that have one of the rows' ``Row/possibleIDs``.
    func rows(identifiedAmong flights: [String: Flight]) -> [Row] {
        let days = rows.map(\.dayOfNumber)
        var daysByNumber: [String: Set<Day>] = [:]
        for case (let row, let day?) in zip(rows, days) { daysByNumber[row[.flightID] ?? "", default: []].insert(day) }
        let hasRepeats = daysByNumber.values.contains { $0.count > 1 }
        return zip(rows, days).map { row, day in
            guard let day, let number = row[.flightID] else { return row }
            var dated = row
            dated.cells[.flightID] = row.datedID(on: day)
            if flights[row.datedID(on: day)] != nil { return dated }
            if let stored = row.writtenIDs.compactMap({ flights[$0] }).first {
                let origin = stored.originTimeZone.flatMap(LocalClock.named) ?? .shown
                return daysByNumber[number]?.count == 1 || origin.day(of: stored.departsAt) == day ? row : dated
            }
            let hasUsualForm = number.wholeMatch(of: /[A-Z0-9]{0,3}[ -]?[0-9]{1,4}[A-Z]?/) != nil
            return hasRepeats || row.naming == .number && hasUsualForm ? dated : row
        }
    }
}

extension TimetableFile.Row {
    /// The ids under which the row's flight may be stored.
    var possibleIDs: [String] { writtenIDs + [dayOfNumber.map(datedID)].compactMap(\.self) }

    /// The flight id both as written and cleaned, because the id of a stored flight may contain extra spaces.
    var writtenIDs: [String] { [cells[.flightID], self[.flightID]].compactMap(\.self).filter { !$0.isEmpty } }

    /// The day of the departure, unless the row's flight is certainly named by its id.
    fileprivate var dayOfNumber: Day? {
        guard naming != .id, let value = self[.flightID], !value.isEmpty, Day(String(value.suffix(10))) == nil else {
            return nil
        }
        return TimetableTimeReader(self, at: FlightAirports()).writtenDay
    }

    /// Spaces are left out, so that `IS 201` and `IS201` are the same flight.
    fileprivate func datedID(on day: Day) -> String { (self[.flightID] ?? "").filter { $0 != " " } + "-\(day)" }
}
