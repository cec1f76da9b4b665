import CarameloContract
import CarameloLanguages

extension Sentences {
    /// Names the destinations that have no price yet; nil if there are none.
    var missingPrice: String? {
        let places = Set(facts.compactMap(\.unpricedPlace)).sorted()
        if places.isEmpty { return nil }
        return localized("There is no price yet for ", "Todavía no hay precio para ") + truncatedList(places)
    }

    mutating func prices(_ price: Request.Price) -> String? {
        let quotes = facts.compactMap { $0.value(Quote.self) }
        guard quotes.count == facts.count else { return nil }
        // A destination has one quote, or two quotes if only some travellers have a pet.
        let step = quotes.count / price.places.count
        let texts = stride(from: 0, to: quotes.count, by: step).map { index in
            journey(price, first: quotes[index], last: quotes[index + step - 1], at: index)
        }
        return texts.joined(separator: " ")
    }

    /// Describes the price for all travellers to one destination. With a single quote, `first` and `last` are equal.
    /// - Parameters:
    ///   - first: the quote for the travellers with a pet.
    ///   - last: the quote for the other travellers.
    private mutating func journey(_ price: Request.Price, first: Quote, last: Quote, at index: Int) -> String {
        let others = price.travellers - price.pets
        func sum(_ part: (Quote) -> Int) -> Int { part(first) * price.pets + part(last) * others }
        var text = ""
        switch price.part {
        case .total: break
        case .tax:
            let taxes = money(derive("taxes", sum { $0.tax + $0.petTax }, at: index))
            text = localized("You would pay \(taxes) of taxes. ", "Pagaría \(taxes) de impuestos. ")
        case .fare:
            let fare = money(last.baseFare)
            text = localized("The base fare is \(fare) a person. ", "La tarifa base es de \(fare) por persona. ")
        }
        if first.reason == .noPromotion {
            let place = first.destination
            text += localized(
                "There is no promotion to \(place) for this sale. ", "No hay promoción a \(place) para esta venta. ")
        }
        if price.travellers == 1 { return text + quote(first) }
        text += localized("For each person: ", "Por persona: ") + quote(last)
        if price.pets > 0, others > 0 {
            let total = money(first.totalPrice)
            text += localized(" With a pet it is \(total).", " Con mascota son \(total).")
        }
        let all = money(derive("total_price", sum(\.totalPrice), at: index))
        let count = derive("travellers", price.travellers, at: index)
        var pets = ""
        if price.pets == 1 { pets = localized(" and a pet", " y una mascota") }
        if price.pets > 1 {
            pets =
                localized(" and ", " y ") + "\(derive("pets", price.pets, at: index))" + localized(" pets", " mascotas")
        }
        return text
            + localized(" For \(count) people\(pets) it is \(all).", " Para \(count) personas\(pets) son \(all).")
    }

    private func quote(_ quote: Quote) -> String {
        var parts = [localized("fare \(money(quote.baseFare))", "tarifa \(money(quote.baseFare))")]
        if quote.discount > 0 {
            parts.append(
                localized("less \(money(quote.discount)) discount", "menos \(money(quote.discount)) de descuento"))
        }
        parts.append(localized("taxes \(money(quote.tax))", "impuestos \(money(quote.tax))"))
        if quote.petTax > 0 {
            parts.append(
                localized("tax on the pet \(money(quote.petTax))", "impuesto por la mascota \(money(quote.petTax))"))
        }
        let price = localized(
            "A journey to \(quote.destination) costs \(money(quote.totalPrice)) in all: ",
            "Viajar a \(quote.destination) cuesta \(money(quote.totalPrice)) en total: ")
        return price + parts.joined(separator: ", ") + "."
    }

    func rates(_ quote: Quote) -> String {
        localized(
            "For \(quote.destination) the fare is \(money(quote.baseFare)), the tax "
                + "\(money(quote.tax)), and the tax on a pet \(money(quote.petTax)).",
            "Para \(quote.destination) la tarifa es de \(money(quote.baseFare)), el impuesto de "
                + "\(money(quote.tax)) y el impuesto por mascota de \(money(quote.petTax)).")
    }

    /// Lists the destinations, which are the first fact. The other facts are their quotes.
    mutating func list(_ listing: Request.Listing) -> String? {
        guard let names = facts.first?.value(DestinationList.self)?.destinations.map(\.destination) else { return nil }
        if names.isEmpty { return localized("There are no destinations yet.", "Todavía no hay destinos.") }
        if listing.needsPrices, names.count > Request.maxComparedPlaces {
            return localized(
                "There are too many destinations to compare. Ask for the price to one of them.",
                "Hay demasiados destinos para compararlos. Pregunte por el precio a uno de ellos.")
        }
        if listing.needsPrices {
            let quotes = facts.dropFirst().filter { $0.unpricedPlace == nil }.map { $0.value(Quote.self) }
            if quotes.contains(nil) { return nil }
            return [compare(quotes.compactMap(\.self), listing), missingPrice].compactMap(\.self).joined(separator: " ")
        }
        let list = localized("We fly to ", "Volamos a ") + truncatedList(names)
        if listing == .names { return list }
        let count = words.count(derive("destinations", names.count, at: 0))
        return localized("Destinations: \(count). ", "Destinos: \(count). ") + list
    }

    private func compare(_ quotes: [Quote], _ listing: Request.Listing) -> String {
        let sorted = quotes.sorted { $0.baseFare + $0.tax < $1.baseFare + $1.tax }
        guard let first = sorted.first, let last = sorted.last else {
            return localized("I find no seats on sale.", "No encuentro asientos en venta.")
        }
        switch listing {
        case .cheapest: return localized("The cheapest is \(rate(first)).", "El más barato es \(rate(first)).")
        case .mostExpensive: return localized("The most expensive is \(rate(last)).", "El más caro es \(rate(last)).")
        case .petTaxes:
            let taxes = sorted.map { "\($0.destination) \(money($0.petTax))" }
            return localized("The tax on a pet: ", "El impuesto por mascota: ") + truncatedList(taxes)
        case .fares, .names, .count: return localized("We fly to ", "Volamos a ") + truncatedList(sorted.map(rate))
        }
    }

    private func rate(_ quote: Quote) -> String {
        let fare = money(quote.baseFare)
        let tax = money(quote.tax)
        return quote.destination + localized(" (fare \(fare), tax \(tax))", " (tarifa \(fare), impuesto \(tax))")
    }

    /// Joins the first 20 entries, mentions that there are others if so, and ends the sentence.
    func truncatedList(_ entries: [String]) -> String {
        entries.prefix(20).joined(separator: ", ")
            + (entries.count > 20 ? localized(", and others.", " y otros.") : ".")
    }
}
