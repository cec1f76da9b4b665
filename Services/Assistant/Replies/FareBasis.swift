import CarameloContract
import CarameloLanguages

/// The fare on which the quote for one destination is based.
enum FareBasis: Sendable, Equatable {
    /// The price of a sale without a flight, because the destination has no upcoming flights.
    case uniform
    /// The price of a sale without a flight, because no flight with enough seats on sale was found.
    case standard
    /// The price of a sale without a flight, because no flight from this origin has enough seats on sale.
    case noFlight(origin: String)
    /// The price of the next flight that has enough seats on sale.
    case flight(Flight)

    /// - Parameter list: the first page of the route's flights; nil if the query was refused.
    init(_ price: Request.Price, _ list: FlightList?) {
        guard let list else {
            self = .standard
            return
        }
        let flights = list.flights.filter { $0.status != .cancelled && $0.status != .departed }
        if let next = flights.first(where: { $0.canSell(seats: price.travellers) }) {
            self = .flight(next)
        } else if let origin = price.origin, list.next == nil {
            self = .noFlight(origin: origin)
        } else {
            self = flights.isEmpty && list.next == nil ? .uniform : .standard
        }
    }

    var flightID: String? { if case .flight(let flight) = self { flight.flightID } else { nil } }
}

extension Wording {
    /// Returns the sentences that explain which fares an answer uses.
    /// - Parameter bases: the fare basis of each destination.
    func fareNotes(_ request: Request, _ bases: [String: FareBasis]) -> [String] {
        switch request {
        case .price(let price):
            let isSplit =
                price.travellers > BookingGroup.sizes.upperBound && bases.values.contains { $0.flightID != nil }
            return price.places.compactMap { note(bases[$0] ?? .standard, to: $0) } + (isSplit ? [largePartyNote] : [])
        case .petTax(let places): return places.compactMap { note(bases[$0] ?? .standard, to: $0) }
        case .destinations: return listNotes(Array(bases.values))
        default: return []
        }
    }

    private func listNotes(_ bases: [FareBasis]) -> [String] {
        let nextFlights = localized(
            "Where there are flights, the price is that of the next flight with a free seat. Others may differ.",
            "Donde hay vuelos, el precio es el del próximo con cupo. Otros pueden variar.")
        let omitted = localized(
            "Destinations whose flights have no seat on sale are left out.",
            "No se incluyen los destinos cuyos vuelos no tienen asientos en venta.")
        return (bases.contains { $0.flightID != nil } ? [nextFlights] : [])
            + (bases.contains(.standard) ? [omitted] : [])
    }

    private var largePartyNote: String {
        localized(
            "So many people are booked as several groups, whose prices may differ.",
            "Tantas personas se reservan en varios grupos, cuyos precios pueden ser distintos.")
    }

    private var ownFareNote: String {
        localized("A flight may have its own fare.", "Un vuelo puede tener su propia tarifa.")
    }

    private func note(_ basis: FareBasis, to place: String) -> String? {
        let standard = localized("That is the standard fare to \(place). ", "Esa es la tarifa general a \(place). ")
        switch basis {
        case .uniform: return nil
        case .standard: return standard + ownFareNote
        case .noFlight(let origin):
            return standard
                + localized(
                    "I find no flight from \(origin) with enough seats on sale.",
                    "No encuentro un vuelo desde \(origin) con suficientes asientos en venta.")
        case .flight(let flight):
            let name = name(of: flight)
            return localized(
                "That is the price of \(name), the next flight with enough seats. Other flights may have other fares.",
                "Ese es el precio para \(name), el próximo con cupo. Otros vuelos pueden tener otras tarifas.")
        }
    }

    /// Names a flight, such as `flight AV10 from Bogotá to Cali`.
    func name(of flight: Flight) -> String {
        let origin = flight.origin.map { localized(" from \($0)", " de \($0)") } ?? ""
        return localized("flight ", "el vuelo ") + flight.flightID + origin + to([flight.destination])
    }
}
