import CarameloContract
import CarameloPostgres

extension PostgresConnection {
    /// The groups whose trips the cancellation of a flight breaks, by group id. A trip with other flights breaks if a
    /// member loses the seat, or if the new flight no longer lies before or after one of the others as the old one did.
    func brokenTrips(
        on flight: SeatedFlight, moving: [StoredBooking], to target: SeatedFlight?, staying: [StoredBooking]
    ) throws(PostgresError) -> [BrokenTrip] {
        let stranded = Set(staying.compactMap(\.groupID))
        let groups = try members(ofGroups: Array(stranded.union(moving.compactMap(\.groupID))))
        return groups.sorted { $0.key < $1.key }.compactMap { groupID, members in
            var others: [String: Schedule] = [:]
            for member in members where member.status == .confirmed || member.status == .pending {
                if let id = member.flightID, id != flight.stored.flightID { others[id] = member.schedule }
            }
            let hasConflict = others.contains { id, other in
                guard let new = target?.stored, id != new.flightID else { return false }
                return other.departsAt > flight.departsAt
                    ? (new.arrivesAt ?? new.departsAt) >= other.departsAt
                    : (other.arrivesAt ?? other.departsAt) >= new.departsAt
            }
            guard !others.isEmpty, stranded.contains(groupID) || hasConflict else { return nil }
            let byDeparture = others.sorted { ($0.value.departsAt, $0.key) < ($1.value.departsAt, $1.key) }
            return BrokenTrip(groupID: groupID, flights: byDeparture.map(\.key))
        }
    }
}

extension CommandReply {
    /// Adds the broken trips that fit into a message, and counts the rest.
    mutating func list(_ trips: [BrokenTrip]) {
        if trips.isEmpty { return }
        let count = Page.count(of: trips)
        brokenTrips = Array(trips.prefix(count))
        moreBrokenTrips = count < trips.count ? trips.count - count : nil
    }
}
