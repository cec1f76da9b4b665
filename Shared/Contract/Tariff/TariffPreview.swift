/// The query `query.tariff_preview`, from `bookings`: what a `tariff.set` would change, for one page of flights. pricing
/// replies with a ``TariffPreview``. A tariff that `tariff.set` would refuse gets the same refusal.
package struct TariffPreviewQuery: Encodable, Sendable, Equatable {
    package let command: TariffSet
    /// ``TariffPreview/next`` of the previous page.
    package var after: String?

    package init(command: TariffSet, after: String? = nil) {
        self.command = command
        self.after = after
    }

    static func read(_ body: [UInt8]) throws -> TariffPreviewQuery {
        var fields = Fields(try JSON.object(body, limit: PricingTask.maxBodySize), named: ["command", "after"])
        let after = fields.optional("after", Rules.textCursor)
        let command = try TariffSet.read(Array(fields["command"]?.spelling ?? []))
        return try fields.result(TariffPreviewQuery(command: command, after: after))
    }
}

/// The differences between the current tariff and a proposed tariff, for the flights that are still to depart.
package struct TariffPreview: Codable, Sendable, Equatable {
    /// The step at which the price of a flight changes most. The prices are without pet and promotion.
    package struct Change: Codable, Sendable, Equatable {
        /// Nil for the sales to a destination that has no flights.
        package let flightID: String?
        package let flight: PricedFlight
        /// The time from which the step applies; nil for the present.
        package let from: Timestamp?
        package let loadAbove: Int?
        package let before: Int
        package let after: Int

        package init(_ basis: PriceBasis, from: Timestamp?, loadAbove: Int?, before: Int, after: Int) {
            flightID = basis.flightID
            flight = basis.flight
            self.from = from
            self.loadAbove = loadAbove
            self.before = before
            self.after = after
        }

        /// The difference as a share of the lower price, so that a halved price counts like a doubled price.
        package static func size(from before: Int, to after: Int) -> Double {
            Double(abs(after - before)) / Double(max(1, min(before, after)))
        }

        private enum CodingKeys: String, CodingKey {
            case flight, from, before, after
            case flightID = "flight_id"
            case loadAbove = "load_above"
        }
    }

    /// The revision of the current tariff.
    package let revision: Int
    /// The number of flights that were compared.
    package var flights = 0
    /// The number of flights with another amount or promotion at any present or future step.
    package var changed = 0
    /// The number of destinations without flights whose prices change.
    package var changedDestinations = 0
    /// The largest change of each route, largest first, for up to ten routes.
    package private(set) var largest: [Change] = []
    /// The names of the proposed rules that affect no price, because they match nothing or are overridden.
    package var unusedRules: [String]
    /// The cursor of the next page; nil on the last page.
    package var next: String?

    package init(revision: Int, unusedRules: [String] = []) {
        self.revision = revision
        self.unusedRules = unusedRules
    }

    /// Adds changes to ``largest``, as far as they are among the largest.
    package mutating func rank(_ changes: [Change]) {
        var routes: Set<[String?]> = []
        let sorted = (largest + changes).sorted {
            Change.size(from: $0.before, to: $0.after) > Change.size(from: $1.before, to: $1.after)
        }
        largest = Array(sorted.filter { routes.insert([$0.flight.origin, $0.flight.destination]).inserted }.prefix(10))
    }

    /// Adds the next page.
    package mutating func add(_ page: TariffPreview) {
        flights += page.flights
        changed += page.changed
        changedDestinations += page.changedDestinations
        rank(page.largest)
        unusedRules = unusedRules.filter(Set(page.unusedRules).contains)
        next = page.next
    }

    private enum CodingKeys: String, CodingKey {
        case revision, flights, changed, largest, next
        case changedDestinations = "changed_destinations"
        case unusedRules = "unused_rules"
    }
}
