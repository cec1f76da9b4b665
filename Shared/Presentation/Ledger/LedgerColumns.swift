import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

/// The columns of the ledger in a spreadsheet. `bookings sales` and the statistics page write the same file.
package struct LedgerColumns: Sendable {
    private struct Column {
        let heading: LocalizedText
        let cell: @Sendable (LedgerEntry) -> Spreadsheet.Cell
    }

    private let language: Language
    private let columns: [Column]

    /// - Parameter clock: the installation's time zone. A departure is in the zone of its origin.
    package init(language: Language, clock: LocalClock) {
        func text(_ heading: LocalizedText, _ value: @escaping @Sendable (LedgerEntry) -> String?) -> Column {
            Column(heading: heading) { .text(value($0) ?? "") }
        }
        self.language = language
        // Dates have their own columns, so that a pivot table can group them.
        columns = [
            Column(heading: LocalizedText("Date", "Fecha")) { .day(clock.day(of: $0.at)) },
            text(LocalizedText("Time", "Hora")) { clock.wallTime($0.at).second },
            text(LocalizedText("Time zone", "Zona horaria")) { clock.wallTime($0.at).zone },
            text(LocalizedText("Kind", "Tipo")) { $0.kind.name(in: language) },
            Column(heading: LocalizedText("Booking", "Reserva")) { .number($0.bookingNumber) },
            text(LocalizedText("Request", "Solicitud")) { $0.requestID },
            text(LocalizedText("Group", "Grupo")) { $0.groupID },
            text(LocalizedText("Publisher", "Canal")) { $0.publisher },
            text(LocalizedText("Flight", "Vuelo")) { $0.flightID },
            text(LocalizedText("Origin", "Origen")) { $0.origin },
            text(LocalizedText("Destination", "Destino")) { $0.destination },
            Column(heading: LocalizedText("Departure date", "Fecha de salida")) {
                $0.departsAt.map(clock.forAirport(in: $0.originTimeZone).day(of:)).map { .day($0) } ?? .text("")
            },
            text(LocalizedText("Departure time", "Hora de salida")) { entry in
                entry.departsAt.map { LedgerDeparture($0, in: entry.originTimeZone, besides: clock).time }
            },
        ]
    }

    package func headings(currency: String) -> [String] {
        let amounts = LedgerAmount.allCases.map { $0.heading(currency, in: language) }
        let links = [
            LocalizedText("Reason", "Motivo"), LocalizedText("Replaces", "Reemplaza a"),
            LocalizedText("Replaced by", "Reemplazada por"),
            LocalizedText("By", "Por"),
        ]
        return columns.map { $0.heading(in: language) } + amounts + links.map { $0(in: language) }
    }

    package func row(_ entry: LedgerEntry) -> [Spreadsheet.Cell] {
        let amounts = LedgerAmount.allCases.map { Spreadsheet.Cell.amount($0.value(in: entry)) }
        let links = [entry.cause.map { $0(in: language) }, entry.replaces, entry.replacedBy, entry.by]
        return columns.map { $0.cell(entry) } + amounts + links.map { Spreadsheet.Cell.text($0 ?? "") }
    }
}

/// A column of amounts in the ledger, which can be summed.
package enum LedgerAmount: CaseIterable, Sendable {
    case fare, discount, tax, petTax, total

    package var name: LocalizedText {
        switch self {
        case .fare: LocalizedText("Fare", "Tarifa")
        case .discount: LocalizedText("Discount", "Descuento")
        case .tax: LocalizedText("Tax", "Impuesto")
        case .petTax: LocalizedText("Pet tax", "Impuesto de mascota")
        case .total: "Total"
        }
    }

    /// `Fare (COP)`
    package func heading(_ currency: String, in language: Language) -> String { "\(name(in: language)) (\(currency))" }

    package func value(in entry: LedgerEntry) -> Int {
        switch self {
        case .fare: entry.baseFare
        case .discount: entry.discount
        case .tax: entry.tax
        case .petTax: entry.petTax
        case .total: entry.totalPrice
        }
    }
}

extension LedgerEntry.Kind {
    fileprivate var name: LocalizedText {
        self == .sale ? LocalizedText("sale", "venta") : LocalizedText("refund", "reembolso")
    }
}

extension LedgerEntry {
    /// The cause of the entry, such as an exchange or a cancellation; nil for an ordinary sale.
    package var cause: LocalizedText? {
        if isExchange { return LocalizedText("exchange", "cambio") }
        if recorded == true { return LocalizedText("imported history", "historial importado") }
        if reason == .flightCancelled {
            return LocalizedText("flight cancelled", "vuelo cancelado")
        }
        return kind == .refund ? LocalizedText("cancellation", "cancelación") : nil
    }
}
