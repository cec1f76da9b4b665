import CarameloHarness
import CarameloLanguages
import Foundation

extension Results {
    var tables: [ResultTable] {
        [
            throughputTable, latencyTable, saleTable, browseTable, searchTable, partsTable, costTable, searchCostTable,
            mailTable, backlogTable, startUpTable,
        ] + [scaling?.table].compactMap(\.self)
    }

    private var throughputTable: ResultTable {
        let rows = LoadKind.allCases.compactMap { median(of: $0) }.map { median -> [String] in
            let kind = median.kind
            let rounds = throughput.filter { $0.kind == kind }
            let shares = [LoadKind.own, .answered].map { share(of: kind, in: $0) }
            return [kind.rawValue, NumberFormat.count(median.sent), NumberFormat.count(Int(median.outcomesPerSecond))]
                + shares.map { $0?.decimals(2) ?? "–" }
                + [rounds.map { NumberFormat.count(Int($0.outcomesPerSecond)) }.joined(separator: " ")]
        }
        return ResultTable(
            "Throughput",
            "as fast as the broker confirms, with \(Publisher.window) unconfirmed requests; the median round",
            headings: ["Kind", "Outcomes", "Outcomes/s", "Of own", "Of answered", "Rounds"], rows: rows)
    }

    private var latencyTable: ResultTable {
        ResultTable(
            "Latency in milliseconds",
            "from when a request was due until the broker confirmed it, and until its outcome arrived",
            headings: [
                "Kind", "Outcomes/s", "Confirm p50", "p99", "Outcome p50", "p90", "p99", "p99.9", "Max",
            ],
            rows: rates.compactMap { measurement in
                guard let rate = measurement.rate, let confirm = measurement.confirm, let outcome = measurement.outcome
                else { return nil }
                let times = [
                    confirm.p50, confirm.p99, outcome.p50, outcome.p90, outcome.p99, outcome.p999, outcome.max,
                ]
                return [measurement.kind.rawValue, NumberFormat.count(Int(rate))] + times.map { $0.decimals(2) }
            })
    }

    private var saleTable: ResultTable {
        let size = LoadKind.sale.checkoutSize
        let rows = loads(of: .sale).compactMap { load -> [String]? in
            guard let sales = load.sales else { return nil }
            let name = load.rate.map { "\(NumberFormat.count(Int($0) / size)) sales/s" } ?? "Full load"
            let counts = [sales.count, sales.mails, sales.wrong].map { NumberFormat.count($0) }
            let system = load.parts.filter { $0.name != Testbed.benchmarkPart }
            let milliseconds = system.map(\.processorMilliseconds).reduce(0, +) * Double(size)
            let values = [sales.perSecond.decimals(1), load.outcomesPerSecond.decimals(0), milliseconds.decimals(2)]
            return [name] + counts + values
        }
        return ResultTable(
            "Sales", "until the last mail arrived; processor time of all services and servers per sale",
            headings: ["Load", "Sales", "Mails", "Wrong", "Sales/s", "Outcomes/s", "CPU ms"], rows: rows)
    }

    private var searchTable: ResultTable {
        ResultTable(
            "Flight search in milliseconds", "by route, week and party size, one search at a time",
            headings: ["Flights", "Searches", "Wrong", "p50", "p90", "p99", "Ratio of p50"],
            rows: searches.map { search in
                let latency = search.latency
                let counts = [search.flights, latency.count, search.wrong]
                let values = [latency.p50, latency.p90, latency.p99, latency.p50 / searches[0].latency.p50]
                return counts.map { NumberFormat.count($0) } + values.map { $0.decimals(2) }
            })
    }

    /// Returns a kind's measurement at each fixed rate, followed by its median round at full load.
    func loads(of kind: LoadKind) -> [Measurement] {
        rates.filter { $0.kind == kind } + [median(of: kind)].compactMap(\.self)
    }

    private var loads: [Measurement] { mainKind.map(loads(of:)) ?? [] }

    private var partsTable: ResultTable {
        Self.table(
            of: loads.last?.parts ?? [], "Resources of \(mainKind?.rawValue ?? "")",
            "processor time per outcome, and memory of the largest process (RssAnon)")
    }

    private var costTable: ResultTable {
        let loads = loads
        let names = loads.count > 1 ? loads[0].parts.map(\.name) : []
        let rows = names.enumerated().map { index, name -> [String] in
            let peak = (throughput + rates).flatMap(\.parts).filter { $0.name == name }.map(\.megabytesPeak).max() ?? 0
            return [name] + loads.map { $0.parts[index].processorMilliseconds.decimals(3) } + [peak.decimals(1)]
        }
        let headings = loads.map { load in load.rate.map { "\(NumberFormat.count(Int($0)))/s" } ?? "Full load" }
        return ResultTable(
            "Processor time by load", "milliseconds per outcome of \(mainKind?.rawValue ?? ""); memory with any kind",
            headings: ["Part"] + headings + ["Most MB"], rows: rows)
    }

    private var mailTable: ResultTable {
        ResultTable(
            "Mails", "a backlog of confirmations, to a server that takes \(Mailing.delayMilliseconds) ms for each",
            headings: ["MAIL_CONNECTIONS", "Bookings", "Confirmations", "Repeated", "Mails/s"],
            rows: mails.map { mailing in
                let counts = [mailing.bookings, mailing.confirmations, mailing.duplicates, Int(mailing.mailsPerSecond)]
                return [mailing.connections.map { "\($0)" } ?? "default"] + counts.map { NumberFormat.count($0) }
            })
    }

    private var backlogTable: ResultTable {
        guard let backlog else { return Self.table(of: [], "", "") }
        let rateList = backlog.tenths.map { NumberFormat.count(Int($0)) }.joined(separator: ", ")
        return Self.table(
            of: backlog.parts, "Backlog of \(NumberFormat.count(backlog.requests)) requests",
            """
            \(NumberFormat.count(Int(backlog.outcomesPerSecond))) outcomes per second since the services started; the first after \
            \(backlog.secondsToFirst.decimals(1)) s, the last after \(backlog.seconds.decimals(1)) s; by tenths \(rateList) per \
            second, so the last tenth had \(backlog.evenness.decimals(2)) times the pace of the first
            """)
    }

    private var startUpTable: ResultTable {
        ResultTable(
            "Start-up", "from the start of a process until it receives its first message",
            headings: ["Service", "Milliseconds"], rows: startUps.map { [$0.service, $0.milliseconds.decimals(0)] })
    }

    private static func table(of parts: [Measurement.Part], _ title: String, _ caption: String) -> ResultTable {
        var rows = parts.map { part in
            [part.name, "\(part.processes)", part.processorMilliseconds.decimals(3)]
                + [part.megabytesBefore, part.megabytesPeak, part.megabytesAfter].map { $0.decimals(1) }
        }
        // Only the names of services begin with a lower-case letter and contain no spaces.
        let services = parts.filter { $0.name.first?.isLowercase == true && !$0.name.contains(" ") }
        let sum = services.reduce(0) { $0 + $1.processorMilliseconds }
        if !rows.isEmpty { rows.append(["all services", "", sum.decimals(3), "", "", ""]) }
        return ResultTable(
            title, caption,
            headings: ["Part", "Processes", "CPU ms", "MB before", "Most", "After"], rows: rows)
    }
}

extension Double {
    /// Formats the number with a fixed number of decimals, such as `1,234.50`.
    func decimals(_ count: Int) -> String {
        let text = String(format: "%.\(count)f", magnitude)
        let whole = Int(text.prefix { $0 != "." }) ?? 0
        return (self < 0 ? "-" : "") + NumberFormat.count(whole) + text.drop { $0 != "." }
    }

    /// Formats a number of milliseconds with a suitable unit, such as `1.25 ms` or `3.4 s`.
    var milliseconds: String {
        switch self {
        case ..<10: "\((self * 100).rounded() / 100) ms"
        case ..<1_000: "\((self * 10).rounded() / 10) ms"
        default: "\((self / 100).rounded() / 10) s"
        }
    }
}
