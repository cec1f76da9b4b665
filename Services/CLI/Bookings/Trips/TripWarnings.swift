import CarameloClient
import CarameloContract

/// Warnings about commands that affect only a part of a trip.
extension BookedTrip {
    func confirmed(except bookings: [BookingSummary]) -> [BookingSummary] {
        let numbers = Set(bookings.map(\.number))
        return confirmed.filter { !numbers.contains($0.number) }
    }

    // MARK: Trip commands

    /// Warns if children would stay on a flight without an older companion.
    func warnings(aboutChildrenWithout leaving: [BookingSummary]) -> [String] {
        leaving.flightIDs.compactMap { flightID in
            let staying = confirmed(except: leaving).filter { $0.details.flightID == flightID && !hasDeparted($0) }
            guard !staying.isEmpty, staying.allSatisfy(\.isChild) else { return nil }
            return "Only children would remain on \(flightID): \(staying.namesAndNumbers)."
        }
    }

    /// Warns if a move separates children from their companions, or leaves a departed flight.
    func warnings(aboutMoving bookings: [BookingSummary], to flightID: String) -> [String] {
        var warnings = warnings(aboutChildrenWithout: bookings)
        let together = bookings + confirmed.filter { $0.details.flightID == flightID }
        if !bookings.isEmpty, together.allSatisfy(\.isChild), movable.contains(where: { !$0.isChild }) {
            warnings.append("Only children would be on \(flightID): \(together.namesAndNumbers).")
        }
        for flight in bookings.filter(hasDeparted).flightIDs {
            warnings.append("\(flight) has departed. Move only passengers who missed it; --passenger selects them.")
        }
        return warnings
    }

    // MARK: Single commands

    /// Warns if `booking.change` leaves other bookings with the old flight, address, phone number or name.
    func warnings(about change: BookingChange) -> [String] {
        guard let booking = confirmed.first(where: { $0.id == change.requestID }) else { return [] }
        let (old, others) = (booking.details, confirmed(except: [booking]))
        var warnings: [String] = []
        func warn(_ rest: [BookingSummary], keep value: String, _ command: String) {
            guard !rest.isEmpty else { return }
            warnings.append("Other bookings keep \(value): \(rest.namesAndNumbers). To include them: \(command)")
        }
        let (tripChange, tripMove) = ("bookings trip change \(booking.number)", "bookings trip move \(booking.number)")
        if let new = change.flightID, let flight = old.flightID, new != flight {
            let options = "--leg \(flight.shellWord) --to \(new.shellWord)"
            if hasDeparted(booking) {
                let command = "\(tripMove) --passenger \(booking.number) \(options)"
                warnings.append("\(flight) has departed. To rebook a missed flight: \(command)")
            } else {
                let rest = others.filter { $0.details.flightID == flight }
                warn(rest, keep: "the flight \(flight)", "\(tripMove) \(options)")
            }
        }
        if let new = change.email, let email = old.email?.lowercased(), Text.trimmed(new).lowercased() != email {
            let rest = others.filter { $0.details.email?.lowercased() == email }
            warn(rest, keep: "the address \(email)", "\(tripChange) --email \(new.shellWord)")
        }
        if let new = change.phone, let phone = old.phone, new != phone {
            let rest = others.filter { $0.details.phone == phone }
            warn(rest, keep: "the phone number \(phone)", "\(tripChange) --phone \(new.shellWord)")
        }
        if let new = change.passengerName, new != old.passengerName {
            let rest = bookings(ofPassenger: booking).filter { $0.isConfirmed && $0.id != booking.id && $0.name != new }
            warn(rest, keep: "the old name", "\(tripChange) --passenger \(booking.number) --name \(new.shellWord)")
        }
        return warnings
    }

    /// Warns if `booking.cancel` leaves unflown bookings of the trip.
    func warnings(aboutCancelling requestID: String) -> [String] {
        guard let booking = confirmed.first(where: { $0.id == requestID }), !hasDeparted(booking) else { return [] }
        let rest = confirmed(except: [booking]).filter { !hasDeparted($0) }
        guard !rest.isEmpty else { return [] }
        let advice = "To include them: bookings trip cancel \(booking.number)"
        return ["Other bookings of the trip stay booked: \(rest.namesAndNumbers). \(advice)"]
            + warnings(aboutChildrenWithout: [booking])
    }

    /// Names the flown bookings that a cancellation would refund; nil if there are none.
    /// - Parameter requestID: the booking to cancel; nil for the whole trip.
    func objection(toRefunding requestID: String?) -> String? {
        let flown = confirmed.filter { hasDeparted($0) && (requestID == nil || $0.id == requestID) }
        guard let first = flown.first else { return nil }
        let hasRest = confirmed.contains { !hasDeparted($0) }
        return "The flight has departed (\(flown.flightIDs.joined(separator: ", "))) for \(flown.namesAndNumbers)."
            + (hasRest ? " To cancel only what has not been flown: bookings trip cancel \(first.number)" : "")
    }
}

extension BookingSummary {
    fileprivate var isChild: Bool { outcome?.passengerAge.map(Infant.isInfant) ?? false }
}

/// The result of looking up the trip about which a command may have to warn.
enum TripLookup {
    case found(BookedTrip)
    case unknown
    case failed

    var trip: BookedTrip? { if case .found(let trip) = self { trip } else { nil } }

    /// The warnings that `check` has about the trip, or a warning that the lookup has failed.
    func warnings(_ check: (BookedTrip) -> [String]) -> [String] {
        switch self {
        case .found(let trip): check(trip)
        case .unknown: []
        case .failed: [ConfirmationPrompt.warning(aboutFailedLookupOf: "The booking's trip")]
        }
    }
}

extension Broker {
    /// Looks up the trip that a command affects.
    /// - Parameter key: the command's routing key. If the login may send neither the query nor the command, the
    ///   refusal is thrown, because accepting a warning would not help.
    func trip(_ query: TripQuery, before key: String) async throws -> TripLookup {
        try await withClient { client throws(ClientError) -> TripLookup in
            do throws(ClientError) {
                switch try await client.trip(query, of: publisher, timeout: timeout) {
                case .answered(let trip): return .found(await queries(on: client).complete(trip))
                case .failed(let reply): return [.notFound, .invalidRequest].contains(reply.code) ? .unknown : .failed
                }
            } catch {
                guard case .refused = error else { return .failed }
                guard try await client.maySend(scoped(key)) else { throw error }
                // The error names the login that is needed.
                ConfirmationPrompt.warn([error.description])
                return .failed
            }
        }
    }
}
