import ArgumentParser
import CarameloContract
import CarameloLedger

/// The sums of the ledger for each route, flight or publisher. Its size does not depend on the number of rows.
struct LedgerSummary: Encodable {
    enum Grouping: String, CaseIterable, Encodable { case route, flight, publisher }

    /// The key by which ledger rows are grouped into a line. A field is nil if the grouping ignores it or the bookings
    /// lack it.
    struct Subject: Hashable {
        var flightID: String?
        var origin: String?
        var destination: String?
        var publisher: String?
    }

    struct Line: Encodable {
        var subject: Subject
        var departsAt: Timestamp?
        var originTimeZone: String?
        var sums = LedgerSums()

        private enum CodingKeys: String, CodingKey {
            case flightID = "flight_id"
            case origin, destination, publisher
            case departsAt = "departs_at"
            case sums
        }

        func encode(to encoder: any Encoder) throws {
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encodeIfPresent(subject.flightID, forKey: .flightID)
            try container.encodeIfPresent(subject.origin, forKey: .origin)
            try container.encodeIfPresent(subject.destination, forKey: .destination)
            try container.encodeIfPresent(subject.publisher, forKey: .publisher)
            try container.encodeIfPresent(departsAt, forKey: .departsAt)
            try container.encode(sums, forKey: .sums)
        }
    }

    let grouping: Grouping
    private(set) var currency = ""
    private(set) var total = LedgerSums()
    private var linesBySubject: [Subject: Line] = [:]

    init(by grouping: Grouping) { self.grouping = grouping }

    mutating func add(_ page: SalesList) throws(ExitCode) {
        currency = page.currency
        for entry in page.sales {
            let subject = subject(of: entry)
            let departsAt = grouping == .flight ? entry.departsAt : nil
            let line = Line(subject: subject, departsAt: departsAt, originTimeZone: entry.originTimeZone)
            try linesBySubject[subject, default: line].sums.add(entry)
            try total.add(entry)
        }
    }

    mutating func add(_ page: LedgerSubtotals) throws(ExitCode) {
        currency = page.currency
        for line in page.lines {
            let subject = subject(of: line)
            try linesBySubject[subject, default: Line(subject: subject)].sums.add(line)
            try total.add(line)
        }
    }

    mutating func add(_ page: LoadList) throws(ExitCode) {
        currency = page.currency
        for line in page.lines {
            let subject = subject(of: line.sums, flightID: line.flightID)
            let empty = Line(subject: subject, departsAt: line.departsAt, originTimeZone: line.originTimeZone)
            try linesBySubject[subject, default: empty].sums.add(line)
            try total.add(line)
        }
    }

    /// Flights are in the order of departure. Other lines are sorted by their total, highest first, and then by name.
    var lines: [Line] {
        func rank(_ line: Line) -> (Timestamp, Int128, String, String, String) {
            let subject = line.subject
            return (
                line.departsAt ?? .latest, -Int128(line.sums[.total]), subject.flightID ?? subject.publisher ?? "",
                subject.origin ?? "", subject.destination ?? ""
            )
        }
        return linesBySubject.values.sorted { rank($0) < rank($1) }
    }

    private func subject(of entry: LedgerEntry) -> Subject {
        switch grouping {
        case .route: Subject(origin: entry.origin, destination: entry.destination)
        case .flight: Subject(flightID: entry.flightID, origin: entry.origin, destination: entry.destination)
        case .publisher: Subject(publisher: entry.publisher)
        }
    }

    private func subject(of line: LedgerSubtotal, flightID: String? = nil) -> Subject {
        guard grouping != .publisher else { return Subject(publisher: line.publisher) }
        return Subject(flightID: flightID, origin: line.route.origin, destination: line.route.destination)
    }

    private enum CodingKeys: String, CodingKey { case by, currency, lines, total }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(grouping, forKey: .by)
        try container.encode(currency, forKey: .currency)
        try container.encode(lines, forKey: .lines)
        try container.encode(total, forKey: .total)
    }
}
