import CarameloClient
import CarameloContract
import CarameloModel

extension Observer {
    /// Queries a trip by its first booking. The generated trips always fit into one page.
    func view(of trip: Trip) async throws -> TripView {
        let publisher = Publishers.names[Publishers.index(of: trip.id)]
        let key = trip.isNamed ? RoutingKey.own(RoutingKey.queryTrip, of: publisher) : RoutingKey.queryTrip
        var view = TripView()
        guard case .answered(let page) = try await ask(key, TripQuery(requestID: "\(trip.id).0"), TripBookings.self)
        else { return view }
        view.groupID = page.groupID
        for booking in page.bookings {
            switch booking {
            case .pending(let id, _): view.pending.insert(id)
            case .decided(let outcome):
                view.members[outcome.requestID] = .init(
                    translator.outcome(outcome).status, translator.details(outcome), replaces: outcome.replaces,
                    replacedBy: outcome.replacedBy)
            }
        }
        return view
    }

    /// Queries all pages of the ledger, and the corresponding report, for each filter. Each filter must have days.
    package func ledgers(_ filters: [Observations.Filter], allowsRelease20: Bool = false) async throws
        -> [Observations.Filter: Ledger]
    {
        var ledgers: [Observations.Filter: Ledger] = [:]
        for filter in filters {
            var query = SalesQuery()
            query.from = filter.days.flatMap { Day($0.lowerBound) }
            query.to = filter.days.flatMap { Day($0.upperBound) }
            query.destination = filter.destination
            query.publisher = filter.publisher
            var entries: [LedgerEntry] = []
            repeat {
                switch try await ask(RoutingKey.querySales, query, SalesList.self) {
                case .failed(let refusal): throw ClientError.unreadable("query.sales was refused: \(refusal)")
                case .answered(let page):
                    entries += page.sales
                    query.after = page.next
                }
            } while query.after != nil
            let report = try await report(filter)
            ledgers[filter] = Ledger(entries, sold: report.sold ?? .init(), refunded: report.refunded ?? .init())
            ledgers[filter]?.allowsRelease20 = allowsRelease20
        }
        return ledgers
    }
}
