import CarameloContract
import CarameloTime
import CarameloWorkbook

/// A column of a timetable file.
enum TimetableColumn: Hashable, CaseIterable {
    case flightID, origin, destination, departsAt, arrivesAt, seats, saleEndsAt
    case amount(FlightAmount)
    /// Marks cancelled flights. A file can't change a status.
    case status
    /// See ``ExportedValues``.
    case asExported
    /// The days of the departure and the arrival, for files that have only times of day in the other columns.
    case date, arrivalDate

    /// The columns of an export. Further amounts follow the status, so that the columns before it keep their positions.
    static let exported: [Self] = {
        let first: [Self] = [
            .flightID, .origin, .destination, .departsAt, .arrivesAt, .seats, .amount(.baseFare), .amount(.tax),
            .saleEndsAt, .status,
        ]
        let further = FlightAmount.all.map(Self.amount).filter { !first.contains($0) }
        return first + further + [.asExported]
    }()

    static let allCases: [Self] = exported + [.date, .arrivalDate]

    /// The heading in an export.
    var name: String {
        switch self {
        case .flightID: "flight_id"
        case .origin: "origin"
        case .destination: "destination"
        case .departsAt: "departs_at"
        case .arrivesAt: "arrives_at"
        case .seats: "seats"
        case .saleEndsAt: "sale_ends_at"
        case .amount(let amount): amount.name
        case .status: "status"
        case .asExported: "as_exported"
        case .date: "date"
        case .arrivalDate: "arrival_date"
        }
    }

    var isTime: Bool { [.departsAt, .arrivesAt, .saleEndsAt, .date, .arrivalDate].contains(self) }
    var isAmount: Bool { if case .amount = self { true } else { false } }

    /// Matches the heading of an exported column, ignoring case, spaces and punctuation.
    init?(exportedName: String) {
        let key = Heading.key(exportedName)
        guard let column = Self.exported.first(where: { $0.name.folded == key }) else { return nil }
        self = column
    }

    /// The exported value; nil if the terms have no value for this column.
    func cell(of terms: SaleTerms, at airports: FlightAirports) -> Spreadsheet.Cell? {
        switch self {
        case .flightID, .status, .asExported, .date, .arrivalDate: nil
        case .origin: terms.origin.map { .text($0) }
        case .destination: terms.destination.map { .text($0) }
        case .departsAt: terms.departsAt.map { .time($0, at: airport(among: airports)) }
        case .arrivesAt: terms.arrivesAt.map { .time($0, at: airport(among: airports)) }
        case .seats: terms.seats.map { .number($0) }
        case .amount(let amount): terms[amount].map { .amount($0) }
        case .saleEndsAt: terms.saleEndsAt.map { .time($0, at: airport(among: airports)) }
        }
    }

    /// The airport in whose time zone the column is read and written.
    func airport(among airports: FlightAirports) -> Airport {
        self == .arrivesAt || self == .arrivalDate ? airports.destination : airports.origin
    }
}

extension Spreadsheet.Cell {
    /// Formats a time with its offset. The offset makes the file independent of the reader's zone, and stops
    /// spreadsheets from reformatting the time.
    static func time(_ time: Timestamp, at airport: Airport) -> Self {
        let local = String(airport.wallTime(time).description.map { $0 == "−" ? "-" : $0 })
        let isExact = TypedTime(local, in: nil) == .time(time)
        return .text(isExact ? local : time.description)
    }
}

extension Spreadsheet {
    /// The flights in the format that `flight schedule --file` reads.
    init(timetable flights: [Flight]) {
        self.init(title: "Timetable", headings: TimetableColumn.exported.map(\.name))
        rows = flights.map { flight in
            let terms = flight.terms
            return TimetableColumn.exported.map { column -> Cell in
                switch column {
                case .flightID: .text(flight.flightID)
                case .status: .text(flight.status?.rawValue ?? "")
                case .asExported: .text(ExportedValues(flight).cell)
                default: column.cell(of: terms, at: flight.airports) ?? .text("")
                }
            }
        }
    }
}

extension SaleTerms {
    /// A text such as `seats 48 → 70` for each value of a flight that differs.
    func differences(from before: SaleTerms, at airports: FlightAirports) -> [String] {
        TimetableColumn.exported.compactMap { column in
            let (old, new) = (column.cell(of: before, at: airports), column.cell(of: self, at: airports))
            return old == new ? nil : "\(column.name) \(old?.text ?? "none") → \(new?.text ?? "none")"
        }
    }
}
