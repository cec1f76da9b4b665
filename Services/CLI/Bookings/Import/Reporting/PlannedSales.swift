import CarameloContract

/// The seats that an import would take. Rows take their seats one after another, and a tariff may raise the price as a
/// flight fills.
struct PlannedSales {
    /// The values of a row that determine its price.
    struct Kind: Hashable {
        let destination: String
        let hasPet: Bool
        let hasPromotion: Bool
        let flightID: String?
    }

    private var finished: [Kind: [Int]] = [:]
    private var takenSeats: [String: Int] = [:]
    /// The latest row, and the earlier rows of its group.
    private var party: [ImportRow] = []

    var isEmpty: Bool { party.isEmpty }

    /// For each row, the number of seats that the import has taken on its flight once the row is booked, in ascending
    /// order. The rows of a group share the position of their last seat. A row without a flight has position 1.
    var positions: [Kind: [Int]] {
        var sales = self
        sales.finishParty()
        return sales.finished
    }

    mutating func add(_ row: ImportRow) {
        if let first = party.first, !row.isInGroup(of: first) { finishParty() }
        party.append(row)
    }

    private mutating func finishParty() {
        let requests = party.map(\.request)
        for flightID in requests.compactMap(\.flightID) { takenSeats[flightID, default: 0] += 1 }
        for request in requests {
            let kind = Kind(
                destination: request.destination, hasPet: request.hasPet, hasPromotion: request.hasPromotion,
                flightID: request.flightID)
            finished[kind, default: []].append(request.flightID.flatMap { takenSeats[$0] } ?? 1)
        }
        party = []
    }
}
