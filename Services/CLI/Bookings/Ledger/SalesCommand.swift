import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloLedger
import CarameloTime
import CarameloWorkbook

/// The subcommand `bookings sales`.
struct SalesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sales",
        abstract: "Show the ledger of sales and refunds, or its sums by route, flight or publisher.",
        discussion: """
            The ledger has a sale for each confirmation, and a refund with negative amounts for each cancellation, on \
            the day of that event. Without dates, the command reads the whole ledger.

            --departs-from and --departs-to select the bookings whose current flight departs on these days, in its \
            origin's time zone. --by route and --by flight then also show the seats offered and sold, the load factor, \
            the average fare and the revenue per seat offered. Both amounts are after discounts, without taxes and pet \
            fees. Flights without a sale count, and cancelled flights do not. These figures need all bookings of a \
            flight, so they are omitted with --from, --to or --publisher, and for a publisher's login.

            A file has more columns than the terminal. An Excel file holds at most \
            \(NumberFormat.count(SpreadsheetWriter.maxWorkbookRows)) rows; CSV has no limit. With --by, --json prints \
            the sums as one object.

            Examples:
              bookings sales --from 2026-11-01 --to 2026-11-30 --output november.xlsx
              bookings sales --from 2026-11-01 --to 2026-11-30 --by route
              bookings sales --departs-from 2026-12-01 --departs-to 2026-12-31 --by route
              bookings sales --publisher shop-7 --by flight --json
            """)

    @Option(help: "Only this destination.", transform: singleValue())
    var destination: String?
    @Option(help: ArgumentHelp("Only from this day on; requires --to.", valueName: "yyyy-mm-dd"))
    var from: String?
    @Option(help: ArgumentHelp("Only up to and including this day.", valueName: "yyyy-mm-dd"))
    var to: String?
    @Option(help: ArgumentHelp("Only flights from this day on; requires --departs-to.", valueName: "yyyy-mm-dd"))
    var departsFrom: String?
    @Option(help: ArgumentHelp("Only flights up to and including this day.", valueName: "yyyy-mm-dd"))
    var departsTo: String?
    @Option(help: "Show the sums for each route, flight or publisher instead of the rows.")
    var by: LedgerSummary.Grouping?
    @Option(
        help: ArgumentHelp(
            "Write a spreadsheet to this file: .csv, .xlsx, or - for CSV on standard output.", valueName: "file"))
    var output: String?
    @OptionGroup var broker: Broker

    func validate() throws {
        if broker.json, output != nil { throw ValidationError("Give either --json or --output.") }
        try Spreadsheet.check(output)
    }

    func run() async throws {
        let export = try output.map { try SpreadsheetExport(to: $0, title: title) }
        defer { export?.discardIfIncomplete() }
        if let by {
            try await sum(by: by, into: export)
        } else if let export {
            try await readPages { page, _ throws(ExitCode) in
                let columns = LedgerColumns(language: .english, clock: .shown)
                try export.add(page.sales.map(columns.row), headings: columns.headings(currency: page.currency))
            }
        } else if broker.json {
            var pages = JSONPages()
            try await readPages { page, body in pages.print(body, isEmpty: page.sales.isEmpty, isLast: page.next == nil)
            }
        } else {
            var listing = LedgerListing()
            try await readPages { page, _ throws(ExitCode) in try listing.write(page) }
            listing.writeTotal()
        }
        try export?.finish()
    }

    private func sum(by grouping: LedgerSummary.Grouping, into export: SpreadsheetExport?) async throws {
        var summary = LedgerSummary(by: grouping)
        let isByTravel = departsFrom != nil || departsTo != nil
        let hasSubtotals = !isByTravel && RevenueQuery.Grouping(rawValue: grouping.rawValue) != nil
        if isByTravel, let pages = try await sums(RoutingKey.queryLoads, by: grouping, next: \LoadList.next) {
            for page in pages { try summary.add(page) }
        } else if hasSubtotals,
            let pages = try await sums(RoutingKey.queryRevenue, by: grouping, next: \LedgerSubtotals.next)
        {
            for page in pages { try summary.add(page) }
        } else {
            try await readPages { page, _ throws(ExitCode) in try summary.add(page) }
        }
        if let export {
            let sheet = summary.sheet(clock: .shown)
            try export.add(sheet.rows, headings: sheet.headings)
        } else if broker.json {
            Output.standard.line(JSON.encode(summary))
        } else {
            Output.standard.line(Output.standard.styled(title.printable, .bold))
            summary.write(to: .standard, clock: .shown)
        }
        if isByTravel, from != nil, grouping != .publisher {
            Output.error.line("bookings: loads are shown only without --from and --to.")
        }
    }

    /// Lets booking-intake compute the sums, which a publisher may not request.
    /// - Returns: nil if the rows must be read instead. That also explains a refusal of the options.
    private func sums<Reply: Decodable & Sendable>(
        _ key: String, by grouping: LedgerSummary.Grouping, next: KeyPath<Reply, String?>
    ) async throws -> [Reply]? {
        var sums: [Reply]?
        try await broker.connected { client throws(ClientError) in
            guard try await client.publisher() == nil else { return .success }
            var pages: [Reply] = []
            var after: String?
            repeat {
                let body = try await client.ask(
                    key, JSON.encode(query(after: after, by: grouping)), timeout: broker.timeout)
                switch try Answer<Reply>(body) {
                case .failed(let reply): return reply.code == .invalidRequest ? .success : report(reply, body)
                case .answered(let page):
                    pages.append(page)
                    after = page[keyPath: next]
                }
            } while after != nil
            if !broker.json { try await broker.requireInstallation(by: client) }
            sums = pages
            return .success
        }
        return sums
    }

    private func report(_ failure: CommandReply, _ body: [UInt8]) -> ExitCode {
        if broker.json { Output.standard.line(body) } else { broker.explain(failure) }
        return .failure
    }

    /// Passes each page of the ledger to `use`, with the reply's body. All pages share one connection.
    private func readPages(_ use: (SalesList, [UInt8]) throws(ExitCode) -> Void) async throws {
        try await broker.connected { client throws(ClientError) in
            var after: String?
            repeat {
                let body = try await broker.send(
                    SalesQuery.routingKey, JSON.encode(query(after: after)), by: client, timeout: broker.timeout)
                switch try Answer<SalesList>(body) {
                case .failed(let reply): return report(reply, body)
                case .answered(let page):
                    if !broker.json { try await broker.requireInstallation(by: client) }
                    do throws(ExitCode) { try use(page, body) } catch { return error }
                    after = page.next
                }
            } while after != nil
            return .success
        }
    }

    /// Builds the query for a page. The body also names the publisher, because a login that may not use the publisher's
    /// routing key falls back to the general key.
    private func query(after: String?, by grouping: LedgerSummary.Grouping? = nil) -> Unvalidated<SalesQuery> {
        let fields = [
            "from": from, "to": to, "destination": destination, "publisher": broker.scope?.name, "after": after,
            "departs_from": departsFrom, "departs_to": departsTo, "by": grouping?.rawValue,
        ]
        return Unvalidated(fields.mapValues { $0.map(FieldValue.text) })
    }

    private var title: String {
        let limits = [broker.scope.map { "of \($0.name)" }, destination.map { "to \($0)" }]
        func range(_ from: String?, _ to: String?) -> String? {
            from.flatMap { from in to.map { from == $0 ? from : "\(from) to \($0)" } }
        }
        let days = [range(from, to), range(departsFrom, departsTo).map { "for flights of \($0)" }]
        return (["Sales"] + limits + days).compactMap(\.self).joined(separator: " ")
    }
}

extension LedgerSummary.Grouping: ExpressibleByArgument {}
