import CarameloContract

/// The seats that an import requests, to find a passenger whom it would book on two flights that overlap in time.
struct ListedSeats {
    private var legs: [TripLeg] = []
    /// The position in ``legs`` of each flight.
    private var positions: [String: Int] = [:]
    /// The first, second and further seats of each passenger and address.
    private var seats = HashTable<(line: UInt32, leg: UInt32)>()

    mutating func add(_ leg: TripLeg) {
        guard positions[leg.flightID] == nil else { return }
        positions[leg.flightID] = legs.count
        legs.append(leg)
    }

    /// Records the seat of a row, unless its passenger can't take the flight.
    /// - Returns: the line on whose flight the passenger is at that time.
    mutating func take(_ row: ImportRow) -> Int? {
        guard let position = row.request.flightID.flatMap({ positions[$0] }), let person = row.identity.ticket.passenger
        else { return nil }
        var key = ImportHash(String(String.UnicodeScalarView(person.normalName)), person.email)
        key.add(person.age)
        while let seat = seats[key] {
            if legs[Int(seat.leg)].overlaps(legs[position]) { return Int(seat.line) }
            key.add(1)
        }
        seats.set((UInt32(clamping: row.location.line), UInt32(position)), for: key)
        return nil
    }
}
