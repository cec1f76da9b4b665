import CarameloContract

/// The command or page for the subject of a refused question. A referral answers nothing, so it may rest on single
/// words, unlike a ``ParseAttempt``.
enum Referral: Sendable, CaseIterable {
    case cancelling, selling, passengers, publishers, comments, travel, routes, prices, ledger

    /// Nil if no command is known for the question's subject.
    init?(_ question: TokenizedQuestion) {
        guard let referral = Self.allCases.first(where: { $0.fits(question) }) else { return nil }
        self = referral
    }

    private func fits(_ question: TokenizedQuestion) -> Bool {
        let words = Set(question.terms.flatMap { Word.of($0.text) }.map(\.folded))
        func mentions(_ entries: String) -> Bool { !words.isDisjoint(with: entries.entries) }
        let namesOrigin = question.terms.contains { $0.place != nil && $0.preposition == .from }
        let namesRoute = mentions("route routes ruta rutas")
        let isCommand = question.has(.imperative) && !question.has(.number, .amount, .most) && !question.isPast
        let isAboutSales = question.has(.revenue, .selling)
        switch self {
        case .cancelling: return isCommand && question.has(.cancelled) && !question.has(.flight)
        case .selling: return isCommand && !question.has(.cancelled)
        case .passengers: return question.has(.people) && question.terms.contains { $0.id != nil }
        case .publishers:
            return mentions(
                "agency agencies publisher publishers seller sellers channel channels agencia agencias vendedor "
                    + "vendedores canal canales")
        case .comments: return question.has(.opinion)
        case .travel:
            if mentions("load loads occupancy emptiest fullest ocupacion") || question.has(.full) { return true }
            let countsPassengers =
                question.has(.number, .most, .least) && question.has(.people, .children, .pet, .booking, .ticket)
            // In `bookings for December`, the period is that of the journeys.
            let namesTravel =
                question.has(.travel, .departure, .flight, .seats) || (question.has(.bringing) && question.isPast)
                || question.terms.contains { $0.period != nil && $0.preposition == .toward }
            return (countsPassengers || isAboutSales) && namesTravel
        case .routes: return (namesRoute && !question.has(.price)) || (namesOrigin && isAboutSales)
        case .prices:
            // An unknown word may name something that the airline does not sell.
            let isAboutFlights = question.has(.price, .flight, .ticket) && !question.terms.contains(where: \.isUnknown)
            return isAboutFlights && !isAboutSales && !question.isPast && (namesOrigin || question.hasPeriod)
        case .ledger: return isAboutSales || (question.has(.tax, .refund) && question.isPast)
        }
    }

    func sentence(_ wording: Wording) -> String {
        let date = wording.localized("DATE", "FECHA")
        let sold = "bookings sales --from \(date) --to \(date)"
        let flown = "bookings sales --departs-from \(date) --departs-to \(date) --by route"
        switch self {
        case .cancelling:
            return wording.localized(
                "To cancel a booking, run `bookings cancel`.", "Para cancelar una reserva, ejecute `bookings cancel`.")
        case .selling:
            return wording.localized(
                "To book a seat, run `bookings request`.", "Para reservar un puesto, ejecute `bookings request`.")
        case .passengers:
            return wording.localized(
                "For a flight's passengers, see the page “Flights”, or run `bookings flight passengers`.",
                "Para los pasajeros de un vuelo, vea la página “Vuelos”, o ejecute `bookings flight passengers`.")
        case .publishers:
            return wording.localized(
                "For the sales of each shop or agency, run `\(sold) --by publisher`.",
                "Para las ventas de cada tienda o agencia, ejecute `\(sold) --by publisher`.")
        case .comments:
            return wording.localized(
                "To read the comments, see the page “Comments”, or run `bookings comments`.",
                "Para leer los comentarios, vea la página “Comentarios”, o ejecute `bookings comments`.")
        case .travel:
            return wording.localized(
                "For passengers, load factors and revenue by date of travel, see the page “Loads”, or run `\(flown)`.",
                "Para pasajeros, ocupación e ingresos por fecha de viaje, vea la página “Ocupación”, o ejecute `\(flown)`."
            )
        case .routes:
            return wording.localized(
                "For the sales of each route, see the page “Revenue”, or run `\(sold) --by route`.",
                "Para las ventas de cada ruta, vea la página “Ingresos”, o ejecute `\(sold) --by route`.")
        case .prices:
            return wording.localized(
                "For the flights and prices of a route or a day, see the page “Flights”, or run `bookings flight list`.",
                "Para los vuelos y precios de una ruta o un día, vea la página “Vuelos”, o ejecute `bookings flight list`."
            )
        case .ledger:
            return wording.localized(
                "For each sale and refund, with its tax and pet fee, run `\(sold) --output sales.xlsx`.",
                "Para cada venta y reembolso, con su impuesto y tasa por mascota, ejecute `\(sold) --output ventas.xlsx`."
            )
        }
    }
}
