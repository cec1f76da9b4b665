import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloTime

/// The passengers whom an erasure affects, looked up while they still have their names.
struct ErasedPeople {
    /// The bookings that will be erased, ordered by number.
    let erased: [BookingSummary]
    /// The bookings whose flights have not departed, ordered by number.
    let upcoming: [BookingSummary]
    /// The bookings of other trips that may be the person's, ordered by number.
    let related: [BookingSummary]

    /// - Parameter plan: the reply to the preview of `command`.
    init(_ plan: ErasureReport, of command: CustomerForget, _ broker: Broker) async throws {
        var ids = Set(plan.reply.requestIDs ?? [])
        let upcomingIDs = Set(plan.reply.upcoming ?? [])
        let relatedIDs = Set(plan.reply.related ?? [])
        var known: [BookingSummary] = []
        if let address = command.address, !(ids.isEmpty && upcomingIDs.isEmpty) {
            known = try await broker.bookings(at: address)
        }
        if plan.cut.contains("request_ids") {
            let decided = known.filter { $0.outcome != nil }
            let kept = { (booking: BookingSummary) in booking.isConfirmed && booking.details.departsAt ?? .now > .now }
            ids.formUnion(decided.filter { plan.isForced || !kept($0) }.map(\.id))
        }
        // A replaced booking or another leg may have a former address.
        for id in ids.union(upcomingIDs).union(relatedIDs).subtracting(known.map(\.id)) {
            known.append(BookingSummary(try await broker.require(BookingQuery(requestID: id))))
        }
        if !broker.json, !known.isEmpty { try await broker.lookUp { await $0.fetchInstallation() } }
        known.sort { $0.number < $1.number }
        erased = known.filter { ids.contains($0.id) }
        upcoming = known.filter { upcomingIDs.contains($0.id) }
        related = known.filter { relatedIDs.contains($0.id) }
    }

    /// A warning if the bookings may belong to strangers who share the address.
    var warnings: [String] {
        let parties = erased.unrelatedParties
        guard parties.count > 1 else { return [] }
        return [
            "The address has unrelated trips, whose passengers may be strangers: "
                + "\(parties.map { $0[0] }.namesAndNumbers). To erase only some of them, use --trip or --booking."
        ]
    }

    static func table(of bookings: [BookingSummary]) -> Table {
        let headings = ["PASSENGER", "GROUP", "FLIGHT", "DEPARTURE", "STATUS", "ID"]
        var table = Table([Table.Column.number("NUMBER")] + headings.map(Table.Column.text))
        for booking in bookings {
            let cells: [String?] = [
                "\(booking.number)", booking.name, booking.outcome?.groupID, booking.flight,
                booking.departure?.description, booking.status, booking.id,
            ]
            table.add(cells.map { Table.Cell($0 ?? "") })
        }
        return table
    }
}

extension [BookingSummary] {
    /// The bookings divided into trips: groups and single bookings, each with its replacements.
    var trips: [[BookingSummary]] { linked(by: \.tripKeys) }

    /// The bookings with a name, divided so that no two parts share a trip or a passenger's name.
    var unrelatedParties: [[BookingSummary]] {
        linked { $0.tripKeys + ($0.name.map { ["name \($0.folded)"] } ?? []) }
            .map { $0.filter { $0.name != nil } }.filter { !$0.isEmpty }
    }

    /// Divides the bookings into the sets that are connected through common keys, in the order of their first members.
    private func linked(by keys: (BookingSummary) -> [String]) -> [[BookingSummary]] {
        var members: [String: [Int]] = [:]
        for index in indices { for key in keys(self[index]) { members[key, default: []].append(index) } }
        var seen: Set<Int> = []
        return indices.compactMap { first in
            guard seen.insert(first).inserted else { return nil }
            var (part, unvisited) = ([first], [first])
            while let index = unvisited.popLast() {
                let linked = keys(self[index]).flatMap { members.removeValue(forKey: $0) ?? [] }
                let new = linked.filter { seen.insert($0).inserted }
                part += new
                unvisited += new
            }
            return part.sorted().map { self[$0] }
        }
    }
}

extension BookingSummary {
    fileprivate var tripKeys: [String] {
        [id, outcome?.replaces].compactMap { $0.map { "request \($0)" } }
            + (outcome?.groupID.map { ["group \($0)"] } ?? [])
    }
}
