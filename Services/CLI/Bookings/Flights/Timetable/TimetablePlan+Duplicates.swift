import CarameloContract
import CarameloTime

/// Finds rows that probably duplicate another flight, which would put the seats of one aircraft on sale twice.
extension TimetablePlan {
    /// Flights that share an identity are probably the same flight.
    private enum Identity: Hashable {
        case departure(route: String, milliseconds: Int64)
        /// The id without case, punctuation and leading zeros, which spreadsheets and users tend to change.
        case id([String], day: Int)
    }

    /// The periods to search for stored flights that a row may duplicate. The margin of a day allows for the services'
    /// time zone.
    var periodsOfNewDepartures: [ClosedRange<Day>] {
        let days = entries.filter(\.isNewDeparture).compactMap { $0.terms?.departsAt?.local.day }
        var periods: [ClosedRange<Day>] = []
        for day in days.sorted() {
            var start = day.advanced(by: -1)
            if let last = periods.last, start <= last.upperBound { start = periods.removeLast().lowerBound }
            periods.append(start...day.advanced(by: 1))
        }
        return periods
    }

    /// - Parameter stored: the flights in ``periodsOfNewDepartures``.
    mutating func warnOfDuplicates(among stored: [Flight]) {
        let moved = Set(entries.filter(\.isNewDeparture).map(\.flightID))
        var owners: [Identity: String] = [:]
        for flight in stored where flight.status != .cancelled && !moved.contains(flight.flightID) {
            for identity in Self.identities(flight.flightID, flight.terms) { owners[identity] = flight.flightID }
        }
        for (index, entry) in entries.enumerated() where entry.isNewDeparture {
            let identities = entry.terms.map { Self.identities(entry.flightID, $0) } ?? []
            if let shared = identities.first(where: { owners[$0] != nil }), let other = owners[shared] {
                let reason = if case .id = shared { "almost the same id" } else { "the same route and departure" }
                let text = "the flight may be a duplicate of \(other.shown), which has \(reason)"
                var remark = TimetableRemark(text, kind: reason)
                // Without an origin, the two flights may well come from different places.
                if case .departure = shared { remark.isNote = entry.terms?.origin == nil }
                entries[index].remarks.append(remark)
            }
            for identity in identities where owners[identity] == nil { owners[identity] = entry.flightID }
        }
    }

    private static func identities(_ id: String, _ terms: SaleTerms) -> [Identity] {
        guard let departure = terms.departsAt else { return [] }
        let parts = id.lowercased().words.map { String($0.drop { $0 == "0" }) }
        return [
            .id(parts, day: departure.local.day.daysSince1970),
            .departure(route: terms.route.folded, milliseconds: departure.milliseconds),
        ]
    }
}

extension TimetablePlan.Entry {
    fileprivate var isNewDeparture: Bool {
        isChange && (terms?.departsAt != stored?.departsAt || terms?.route != stored?.terms.route)
    }
}
