import CarameloContract

extension BookedTrip {
    /// All bookings of the passenger who has `booking`.
    ///
    /// Passengers have no ids, so the name and the age identify them. The age may differ by a year, because a birthday
    /// can fall within the trip. If two such bookings share a flight, they can't be told apart on the other flights,
    /// and each booking counts as a passenger.
    func bookings(ofPassenger booking: BookingSummary) -> [BookingSummary] {
        guard let name = booking.name?.folded, let age = booking.outcome?.passengerAge else { return [booking] }
        let alike = bookings.filter { other in
            other.name?.folded == name && other.outcome?.passengerAge.map { abs($0 - age) <= 1 } == true
        }
        let flights = alike.filter(\.isConfirmed).compactMap(\.details.flightID)
        return Set(flights).count == flights.count ? alike : [booking]
    }

    /// Returns one representative booking for each distinct passenger among the given bookings.
    func passengers(of bookings: [BookingSummary]) -> [BookingSummary] {
        var seen: Set<Int> = []
        return bookings.filter { booking in
            guard !seen.contains(booking.number) else { return false }
            seen.formUnion(self.bookings(ofPassenger: booking).map(\.number))
            return true
        }
    }

    /// Returns the bookings of the passenger that a text identifies. The text must match exactly one passenger.
    /// - Parameter text: the number of any of the passenger's bookings, the whole name, or the beginnings of words of
    ///   the name. Case and accents are ignored.
    func passenger(named text: String) throws(TripProblem) -> [BookingSummary] {
        // Cancelled bookings may have a name that has been corrected since, so the confirmed bookings come first.
        let current = Self.matches(of: text, in: confirmed)
        let people = passengers(of: current.isEmpty ? Self.matches(of: text, in: bookings) : current)
        guard let person = people.first else {
            let known = passengers(of: confirmed.isEmpty ? bookings : confirmed).namesAndNumbers
            throw .notFound("No passenger of the trip matches \(text.shown). The passengers are \(known).")
        }
        guard people.count == 1 else {
            throw .ambiguous(
                "\(text.shown) matches several passengers. Use a booking number: \(people.namesAndNumbers).")
        }
        return bookings(ofPassenger: person)
    }

    private static func matches(of text: String, in bookings: [BookingSummary]) -> [BookingSummary] {
        if let number = Int(text) { return bookings.filter { $0.number == number } }
        let wanted = words(of: text)
        if wanted.isEmpty { return [] }
        let whole = bookings.filter { words(of: $0.name ?? "") == wanted }
        guard whole.isEmpty else { return whole }
        return bookings.filter { booking in
            let name = words(of: booking.name ?? "")
            return wanted.allSatisfy { word in name.contains { $0.hasPrefix(word) } }
        }
    }

    private static func words(of name: String) -> [Substring] {
        Text.withoutCaseAndAccents(name).split { !$0.isLetter && !$0.isNumber }
    }
}
