import CarameloContract
import CarameloLanguages

/// The fare on which the quote for one destination is based.
enum FareBasis: Sendable, Equatable {
    /// The destination's fare, which applies to all upcoming flights.
    case uniform
    /// The destination's fare, although a flight may have another fare.
    case standard
    /// The destination's fare, because no flight from this origin has enough seats on sale.
    case noFlight(origin: String)
    /// The fare of the next flight that has enough seats on sale.
    case flight(Flight)

    /// - Parameter list: the first page of the route's flights; nil if the query was refused.
    init(_ price: Request.Price, _ list: FlightList?) {
        guard let list else {
            self = .standard
            return
        }
        let flights = list.flights.filter { $0.status != .cancelled && $0.status != .departed }
        let dependsOnFlight = price.origin != nil || flights.contains { $0.hasOwnFare || $0.petTax != nil }
        if dependsOnFlight, let next = flights.first(where: { $0.canSell(seats: price.travellers) }) {
            self = .flight(next)
        } else if let origin = price.origin, list.next == nil {
            self = .noFlight(origin: origin)
        } else {
            self = dependsOnFlight || list.next != nil ? .standard : .uniform
        }
    }

    var flightID: String? { if case .flight(let flight) = self { flight.flightID } else { nil } }
}

extension Wording {
    /// Returns the sentences that explain which fares an answer uses.
    /// - Parameter bases: the fare basis of each destination.
    func fareNotes(_ request: Request, _ bases: [String: FareBasis]) -> [String] {
        switch request {
        case .price(let price): price.places.compactMap { note(bases[$0] ?? .standard, to: $0) }
        case .petTax, .destinations(.fares), .destinations(.cheapest), .destinations(.mostExpensive): [ownFareNote]
        default: []
        }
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
