import CarameloContract
import CarameloLanguages
import CarameloTime

extension Sentences {
    private static let maxFlights = 10

    /// A flight from a reply, with its local departure time.
    private struct Departure {
        let flight: Flight
        let time: WallTime
        /// The index of the flight's fact in ``facts``.
        let index: Int
    }

    /// Describes when a flight leaves and whether it has free seats, or says that the flight has departed or is
    /// cancelled.
    mutating func flight(_ result: Result<Flight>) -> String {
        let time = facts[result.index].localDepartures.first ?? WallTime(result.value.departsAt, offset: 0)
        return sentence(Departure(flight: result.value, time: time, index: result.index))
    }

    /// Describes the flights to each destination. A destination may have several facts, one for each page.
    mutating func flights(_ request: Request.Flights) -> String? {
        var texts: [String] = []
        for place in request.places.isEmpty ? [nil] : request.places as [String?] {
            var all: [Departure] = []
            var last = 0
            for (index, fact) in facts.enumerated() {
                guard case .flights(let query) = fact.query, query.destination == place else { continue }
                guard let list = fact.value(FlightList.self) else { return nil }
                all += zip(list.flights, fact.localDepartures).map { Departure(flight: $0, time: $1, index: index) }
                last = index
            }
            let scope = wording.to(place.map { [$0] } ?? []) + (request.days.map { " " + wording.period($0) } ?? "")
            texts.append(flights(all.filter { request.includes($0.flight) }, request, scope, at: last))
        }
        return texts.joined(separator: " ")
    }

    private mutating func flights(
        _ found: [Departure], _ request: Request.Flights, _ scope: String, at index: Int
    ) -> String {
        let isComplete = facts[index].nextPage == nil
        let kind =
            switch request.filter {
            case .all: localized("flights", "vuelos")
            case .cancelled: localized("cancelled flights", "vuelos cancelados")
            case .full: localized("full flights", "vuelos llenos")
            case .withRoom: localized("flights with seats", "vuelos con cupo")
            }
        let name = (request.days == nil ? localized("upcoming ", "próximos ") : "") + kind + scope
        guard let first = found.first else {
            return isComplete
                ? localized("There are no \(name).", "No hay \(name).")
                : localized(
                    "The first of the many flights include no \(name). Ask for fewer days.",
                    "Entre los primeros de muchos vuelos no hay \(name). Pregunte por menos días.")
        }
        if request.view == .first { return sentence(first) }
        let count =
            (isComplete ? "" : localized("at least ", "al menos "))
            + words.count(derive("flights", found.count, at: index))
        let heading = "\(name.capitalisedFirst): \(count)."
        if request.view == .count { return heading }
        let shown = found.prefix(Self.maxFlights).map { sentence($0) }
        let more = found.count > shown.count ? [localized("Others follow.", "Siguen otros.")] : []
        return ([heading] + shown + more).joined(separator: " ")
    }

    /// Formats a departure time, such as `on Friday, 4 December 2026 at 09:30 (UTC−5)`.
    func when(_ time: WallTime) -> String {
        let day = words.long(time.day)
        let hour = "\(time.minute) (\(time.zone))"
        return localized("on \(day) at \(hour)", "el \(day) a las \(hour)")
    }

    private mutating func sentence(_ departure: Departure) -> String {
        let flight = departure.flight
        let when = when(departure.time)
        let name = wording.name(of: flight).capitalisedFirst
        let taken = words.count(flight.seatsTaken)
        let seats = words.count(flight.seats)
        switch flight.status {
        case .cancelled:
            return localized(
                "\(name) is cancelled; it was to leave \(when).", "\(name) está cancelado; iba a salir \(when).")
        case .departed:
            return localized(
                "\(name) departed \(when), with \(taken) of its \(seats) seats taken.",
                "\(name) ya salió \(when), con \(taken) de sus \(seats) asientos ocupados.")
        default:
            let room = availability(departure) + price(of: flight)
            return localized(
                "\(name) leaves \(when); \(taken) of its \(seats) seats are taken\(room)",
                "\(name) sale \(when); tiene \(taken) de sus \(seats) asientos ocupados\(room)")
        }
    }

    /// Returns the clause about held and free seats, which follows the number of taken seats.
    private mutating func availability(_ departure: Departure) -> String {
        let flight = departure.flight
        var held = ""
        if let count = flight.seatsHeld, count > 0 {
            let state = count == 1 ? localized("is held", "apartado") : localized("are held", "apartados")
            held = localized(" and ", " y ") + "\(words.count(count)) \(state)"
        }
        if flight.availableSeats <= 0 { return held + localized(": it is full.", ": está lleno.") }
        if flight.hasSaleEnded { return held + localized(", but the sale has ended.", ", pero la venta ya cerró.") }
        if flight.awaitsPrice { return held + localized(", but it has no price yet.", ", pero aún no tiene precio.") }
        let free = words.count(derive("seats_free \(flight.flightID)", flight.availableSeats, at: departure.index))
        return held + localized(", so there is room for \(free).", ", así que hay cupo para \(free).")
    }

    private func price(of flight: Flight) -> String {
        guard flight.canSell(seats: 1), let price = flight.totalPrice.map(money) else { return "" }
        return localized(" A seat costs \(price) with taxes.", " Un asiento cuesta \(price) con impuestos.")
    }
}

extension Request.Flights {
    /// Whether a flight passes the request's filter. Without a filter, cancelled flights are listed, but they are not
    /// counted or reported as the next flight.
    func includes(_ flight: Flight) -> Bool {
        if days == nil, flight.status == .departed { return false }
        let isCancelled = flight.status == .cancelled
        return switch filter {
        case .all: view == .list || !isCancelled
        case .cancelled: isCancelled
        case .full: !isCancelled && flight.availableSeats <= 0
        case .withRoom: flight.canSell(seats: 1)
        }
    }
}
