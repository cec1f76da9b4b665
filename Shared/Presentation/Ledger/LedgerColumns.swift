import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

/// The columns of the ledger in a spreadsheet. `bookings sales` and the statistics page write the same file.
package struct LedgerColumns: Sendable {
    private struct Column {
        let heading: Phrase
        let cell: @Sendable (LedgerEntry) -> Spreadsheet.Cell
    }

    private let language: Language
    private let columns: [Column]

    /// - Parameter clock: the installation's time zone. A departure is in the zone of its origin.
    package init(language: Language, clock: LocalClock) {
        func text(_ heading: Phrase, _ value: @escaping @Sendable (LedgerEntry) -> String?) -> Column {
            Column(heading: heading) { .text(value($0) ?? "") }
        }
        self.language = language
        // Dates have their own columns, so that a pivot table can group them.
        columns = [
            Column(heading: Phrase("Date", "Fecha")) { .day(clock.day(of: $0.at)) },
            text(Phrase("Time", "Hora")) { clock.wallTime($0.at).second },
            text(Phrase("Time zone", "Zona horaria")) { clock.wallTime($0.at).zone },
            text(Phrase("Kind", "Tipo")) { $0.kind.name(in: language) },
            Column(heading: Phrase("Booking", "Reserva")) { .number($0.bookingNumber) },
            text(Phrase("Request", "Solicitud")) { $0.requestID },
            text(Phrase("Group", "Grupo")) { $0.groupID },
            text(Phrase("Publisher", "Canal")) { $0.publisher },
            text(Phrase("Flight", "Vuelo")) { $0.flightID },
            text(Phrase("Origin", "Origen")) { $0.origin },
            text(Phrase("Destination", "Destino")) { $0.destination },
            Column(heading: Phrase("Departure date", "Fecha de salida")) {
                $0.departsAt.map(clock.ofPlace(in: $0.originTimeZone).day(of:)).map { .day($0) } ?? .text("")
            },
            text(Phrase("Departure time", "Hora de salida")) { entry in
                entry.departsAt.map { LedgerDeparture($0, in: entry.originTimeZone, besides: clock).time }
            },
        ]
    }

    package func headings(currency: String) -> [String] {
        let amounts = LedgerAmount.allCases.map { $0.heading(currency, in: language) }
        let links = [
            Phrase("Reason", "Motivo"), Phrase("Replaces", "Reemplaza a"), Phrase("Replaced by", "Reemplazada por"),
            Phrase("By", "Por"),
        ]
        return columns.map { $0.heading(in: language) } + amounts + links.map { $0(in: language) }
    }

    package func row(_ entry: LedgerEntry) -> [Spreadsheet.Cell] {
        let amounts = LedgerAmount.allCases.map { Spreadsheet.Cell.amount($0.value(in: entry)) }
        let links = [entry.cause.map { $0(in: language) }, entry.replaces, entry.replacedBy, entry.by]
        return columns.map { $0.cell(entry) } + amounts + links.map { Spreadsheet.Cell.text($0 ?? "") }
    }
}

/// An amount of the ledger's rows, which can be summed.
package enum LedgerAmount: CaseIterable, Sendable {
    case fare, discount, tax, petTax, total

    package var name: Phrase {
        switch self {
        case .fare: Phrase("Fare", "Tarifa")
        case .discount: Phrase("Discount", "Descuento")
        case .tax: Phrase("Tax", "Impuesto")
        case .petTax: Phrase("Pet tax", "Impuesto de mascota")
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
    fileprivate var name: Phrase { self == .sale ? Phrase("sale", "venta") : Phrase("refund", "reembolso") }
}

extension LedgerEntry {
    /// Why the row exists; nil for an ordinary sale.
    package var cause: Phrase? {
        if isExchange { return Phrase("exchange", "cambio") }
        if recorded == true { return Phrase("imported history", "historial importado") }
        if reason == BookingOutcome.Reason.flightCancelled.rawValue {
            return Phrase("flight cancelled", "vuelo cancelado")
        }
        return kind == .refund ? Phrase("cancellation", "cancelación") : nil
    }
}
