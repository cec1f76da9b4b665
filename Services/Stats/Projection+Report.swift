import CarameloContract
import CarameloRedis

extension Projection {
    /// Builds the report for a query from one consistent snapshot.
    /// - Parameter listsPublishers: whether to add the sales of each publisher, which takes Redis longer.
    /// - Throws: ``CommandReply`` if the queried publisher has no separate statistics.
    func report(_ query: ReportQuery, listsPublishers: Bool = false) async throws -> Report {
        let periods = query.days.flatMap { days in query.by?.periods(of: days) } ?? []
        let spans = [query.days.map(Span.spans) ?? [.all]] + periods.map { [.period] + Span.spans($0) }
        let filters = [query.publisher ?? "", query.destination ?? "", listsPublishers ? "1" : "0"]
        let arguments = filters + spans.joined().flatMap { [$0.kind, $0.first, $0.last] }
        let reply = try await checkingAvailability { try await readConnection.evaluate(Scripts.report, arguments) }
        if reply == .null {
            throw CommandReply.failed(
                .unavailable, "only the first \(Scripts.maxPublishers) publishers have separate statistics")
        }
        let result = try ReportResult(ScriptResult(reply))
        var report = Report()
        if query.days != nil { report.setSales(from: result.destinations.map(\.counters)) }
        report.currency = (result.currency ?? configuredCurrency).code
        for (name, counters) in result.destinations { report.add(counters, of: name) }
        report.sortDestinations()
        report.addUncountedReasons()
        report.publishers = Self.publishers(in: result)
        if query.isUnfiltered {
            report.customers = result.customers
            report.preferredDestination = report.destinations.first?.destination
        }
        report.rebuilding = result.isRebuilding ? true : nil
        guard query.by != nil else { return report }
        report.periods = zip(periods, result.periods).map { days, counters in
            var period = Report()
            period.from = days.lowerBound
            period.to = days.upperBound
            period.setSales(from: [counters])
            period.add(counters, of: nil)
            return period
        }
        return report
    }

    /// The currency of the amounts in Redis; nil while the statistics are empty and no checkpoint has named it.
    func storedCurrency() async throws -> Currency? {
        let reply = try await checkingAvailability { try await readConnection.evaluate(Scripts.currency) }
        return reply.string.flatMap(Currency.init(_:))
    }

    /// The publishers that have bookings, in descending order of bookings and then by name; nil if there are none.
    private static func publishers(in result: ReportResult) -> [Report.PublisherLine]? {
        var lines: [Report.PublisherLine] = []
        for (name, sales) in result.publishers {
            guard let bookings = sales["bookings"], bookings > 0 else { continue }
            lines.append(Report.PublisherLine(publisher: name, bookings: bookings, collected: sales["collected"] ?? 0))
        }
        lines.sort { ($1.bookings, $0.publisher) < ($0.bookings, $1.publisher) }
        return lines.isEmpty ? nil : lines
    }
}

/// A part of a report's period, as `Scripts/report.lua` reads it.
private struct Span {
    let kind: String
    var first = ""
    var last = ""

    /// All time.
    static let all = Span(kind: "all")
    /// The marker that precedes the spans of each period.
    static let period = Span(kind: "period")

    /// Splits a period into whole months, which are pre-aggregated, and the days around them.
    static func spans(_ days: ClosedRange<Day>) -> [Span] {
        let first = days.lowerBound
        let last = days.upperBound
        let firstWhole = first.day == 1 ? first : first.lastOfMonth.advanced(by: 1)
        let lastWhole = last == last.lastOfMonth ? last : last.advanced(by: -last.day)
        guard firstWhole < lastWhole, firstWhole.day == 1 else { return [of("days", first, last)] }
        var spans = [Span(kind: "months", first: month(firstWhole), last: month(lastWhole))]
        if first < firstWhole { spans.append(of("days", first, firstWhole.advanced(by: -1))) }
        if lastWhole < last { spans.append(of("days", lastWhole.advanced(by: 1), last)) }
        return spans
    }

    private static func of(_ kind: String, _ first: Day, _ last: Day) -> Span {
        Span(kind: kind, first: first.description, last: last.description)
    }

    private static func month(_ day: Day) -> String { String(day.description.prefix(7)) }
}

extension Report {
    /// Sets `sold` and `refunded`, which only reports with dates have. Their taxes are unknown until those of every
    /// booking are counted.
    fileprivate mutating func setSales(from counters: [ReportResult.Counters]) {
        func sum(_ name: String) -> Int { counters.reduce(0) { $0 + $1[name, default: 0] } }
        sold = Sales(count: sum("bookings") + sum("cancelled"), amount: sum("collected") + sum("cancelled_amount"))
        refunded = Sales(count: sum("refunds"), amount: sum("refunded"))
        if sold?.count == sum("taxed_sales") {
            sold?.tax = sum("sold_tax")
            sold?.petTax = sum("sold_pet_tax")
        }
        if refunded?.count == sum("taxed_refunds") {
            refunded?.tax = sum("refunded_tax")
            refunded?.petTax = sum("refunded_pet_tax")
        }
    }

    /// Adds a destination's counters to the report, and lists the destination if it has bookings.
    /// - Parameter destination: empty for unregistered destinations; nil for the total of all destinations.
    fileprivate mutating func add(_ statistics: [String: Int], of destination: String?) {
        func value(_ name: String) -> Int { statistics[name, default: 0] }
        bookingsConfirmed += value("bookings")
        bookingsRejected += value("rejected")
        bookingsCancelled += value("cancelled")
        totalCollected += value("collected")
        taxCollected += value("tax")
        discounts += value("discounts")
        pets += value("pets")
        infants += value("infants")
        promotions += value("promotions")
        candies.count += value("candies")
        candies.cost += value("candy_cost")
        loyaltyPoints += value("points")
        guard let destination else { return }
        for (name, count) in statistics where name.hasPrefix(Scripts.reasonPrefix) {
            addRejections(count, for: String(name.dropFirst(Scripts.reasonPrefix.count)))
        }
        guard value("bookings") > 0 else { return }
        destinations.append(
            Line(
                destination: destination, bookings: value("bookings"), collected: value("collected"),
                tax: value("tax")))
    }

    /// Makes the counts by reason add up to the number of rejections. Earlier releases counted rejections without their
    /// reasons.
    fileprivate mutating func addUncountedReasons() {
        let counted = rejections?.values.reduce(0, +) ?? 0
        addRejections(bookingsRejected - counted, for: Self.unknownReason)
    }

    private mutating func addRejections(_ count: Int, for reason: String) {
        guard count > 0 else { return }
        rejections = (rejections ?? [:]).merging([reason: count], uniquingKeysWith: +)
    }
}
