import CarameloContract
import CarameloLanguages

/// Builds the answer to a request from its facts. Each computed number is added to a fact with ``derive(_:_:at:)``, so
/// that the facts account for the numbers in the answer.
struct Sentences {
    let wording: Wording
    var facts: [Fact]
    /// The currency of all amounts, as stored in booking-intake's database. Not every reply names a currency.
    let currency: Currency

    var words: LocalizedFormatter { wording.words }

    func localized(_ english: String, _ spanish: String) -> String { wording.localized(english, spanish) }

    /// Formats an amount with two decimals, such as `EUR 89.90`. Colombian pesos are spelled out, and whole amounts of
    /// pesos have no decimals: `395,600 pesos`.
    func money(_ hundredths: Int) -> String {
        let notation: Currency.Notation = words.language == .spanish ? .spanish : .english
        guard currency == .cop else { return currency.write(hundredths, notation) }
        return currency.number(hundredths, notation, isShort: hundredths.isMultiple(of: 100)) + " pesos"
    }

    /// Returns the text of the answer, or nil if a reply can't be read.
    mutating func answer(_ request: Request) -> String? {
        if facts.contains(where: \.isNotFound) { return notFound(request) }
        switch request {
        case .price(let price): return missingPrice ?? prices(price)
        case .petTax: return missingPrice ?? each(Quote.self) { $0.rates($1.value) }
        case .destinations(let listing): return list(listing)
        case .flight: return each(Flight.self) { $0.flight($1) }
        case .flights(let flights): return self.flights(flights)
        case .booking(let id):
            let isByNumber = facts.first?.value(BookingStatus.self)?.id != id
            return each(BookingStatus.self) { $0.booking($1, named: isByNumber ? "\($1.value.number)" : $1.value.id) }
        case .customer: return each(CustomerAnswer.self) { $0.customer($1.value) }
        case .statistics(let statistics): return reports { $0.statistics($1, $2, statistics) }
        case .comments: return reports { $0.comments($1.value, $2) }
        case .recommendation: return reports { $0.recommendation($1.value, $2) }
        case .forecast(let options): return each(Forecast.self) { $0.forecast($1, options) }
        case .candyStock: return each(Advice.self) { $0.candyStock($1.value) }
        case .fareAdvice(let places): return each(Advice.self) { $0.fareAdvice($1.value, places) }
        }
    }

    /// A decoded reply, and the index of its fact.
    struct Result<Value> {
        let value: Value
        let index: Int
    }

    /// Joins one sentence for each fact. Returns nil if a reply can't be read.
    mutating func each<Value: Decodable & Sendable>(
        _ type: Value.Type, _ sentence: (inout Sentences, Result<Value>) -> String
    ) -> String? {
        var texts: [String] = []
        for index in facts.indices {
            guard let value = facts[index].value(type) else { return nil }
            texts.append(sentence(&self, Result(value: value, index: index)))
        }
        return texts.joined(separator: " ")
    }

    /// Records a computed value in a fact, and returns the value.
    mutating func derive(_ name: String, _ value: Int, at index: Int) -> Int {
        facts[index].derived[name] = value
        return value
    }

    private func notFound(_ request: Request) -> String {
        switch request {
        case .flight(let id): localized("I find no flight \(id).", "No encuentro el vuelo \(id).")
        case .booking(let id) where Int(id) != nil:
            localized("I find no booking with the number \(id).", "No encuentro una reserva con el número \(id).")
        case .booking(let id):
            localized("I find no booking with the id \(id).", "No encuentro una reserva con el identificador \(id).")
        default: localized("I find nothing about that.", "No encuentro nada sobre eso.")
        }
    }

    // MARK: Bookings and customers

    private func booking(_ result: Result<BookingStatus>, named id: String) -> String {
        switch result.value {
        case .pending:
            return localized("Booking \(id) is still pending.", "La reserva \(id) todavía está pendiente.")
        case .decided(let outcome):
            let place = outcome.destination ?? ""
            switch outcome.displayStatus {
            case .confirmed:
                let price = money(outcome.totalPrice ?? 0)
                let text = localized(
                    "Booking \(id) to \(place) is confirmed, for \(price).",
                    "La reserva \(id) a \(place) está confirmada, por \(price).")
                guard let flight = outcome.flightID else { return text }
                let time = facts[result.index].localDepartures.first.map { ", " + when($0) } ?? ""
                return text + localized(" Its flight is \(flight)\(time).", " Su vuelo es el \(flight)\(time).")
            case .cancelled: return localized("Booking \(id) was cancelled.", "La reserva \(id) fue cancelada.")
            case .replaced:
                return localized(
                    "Booking \(id) was exchanged for a new booking.",
                    "La reserva \(id) se cambió por una reserva nueva.")
            case .rejected:
                let reason = outcome.reason?.phrase(in: words.language) ?? ""
                return localized("Booking \(id) was rejected: \(reason).", "La reserva \(id) fue rechazada: \(reason).")
            }
        }
    }

    private func customer(_ customer: CustomerAnswer) -> String {
        let points = words.count(customer.loyaltyPoints, "point", "punto")
        let bookings = words.count(customer.bookings, "booking", "reserva")
        return localized(
            "\(customer.email) has \(points) and \(bookings).",
            "\(customer.email) tiene \(points) y \(bookings).")
    }
}
