import CarameloHarness
import CarameloLanguages

/// The tables about the searches of `browse`. They have no rows if that kind was not measured.
extension Results {
    var browseTable: ResultTable {
        ResultTable(
            "Searches and checkouts",
            "browse, with at most \(SearchPublisher.window) unanswered searches; latency of a search in milliseconds",
            headings: ["Load", "Searches/s", "Checkouts/s", "Wrong", "Unanswered", "p50", "p99", "Max"],
            rows: loads(of: .browse).compactMap { load in
                guard let searches = load.searches else { return nil }
                let rates = [searches.perSecond.decimals(0), load.outcomesPerSecond.decimals(1)]
                let failures = [searches.wrong, searches.asked - searches.answers].map { NumberFormat.count($0) }
                let times = [searches.latency?.p50, searches.latency?.p99, searches.latency?.max]
                return [Self.searchRate(of: load)] + rates + failures + times.map { $0?.decimals(2) ?? "–" }
            })
    }

    var searchCostTable: ResultTable {
        let loads = loads(of: .browse)
        let searches = LoadKind.browse.searches
        return ResultTable(
            "Processor time per search", "milliseconds, including 1/\(searches) of a checkout",
            headings: ["Part"] + loads.map(Self.searchRate),
            rows: (loads.first?.parts ?? []).enumerated().map { index, part in
                [part.name] + loads.map { ($0.parts[index].processorMilliseconds / Double(searches)).decimals(3) }
            })
    }

    private static func searchRate(of load: Measurement) -> String {
        load.rate.map { "\(NumberFormat.count(Int($0) * load.kind.searches))/s" } ?? "Full load"
    }
}
