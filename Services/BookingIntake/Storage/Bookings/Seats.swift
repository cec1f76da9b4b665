import CarameloContract
import CarameloPostgres
import Logging

extension PostgresConnection {
    /// Gives new bookings their seats and fares, in their order, and rejects those that can't be booked.
    /// - Parameter parties: the members of a group, or a single booking. A party is booked whole or not at all.
    /// - Returns: the bookings that were rejected or got another fare than their destination's, as they are stored now.
    func seat(_ parties: [[StoredBooking]], logger: Logger) throws(PostgresError) -> [StoredBooking] {
        let pending = parties.joined().filter { $0.status == .pending }
        let flights = try LockedFlights(pending.compactMap(\.flightID), on: self)
        var sale = Sale(flights: flights, holds: try HeldSeats(for: pending, flights, on: self))
        try sale.holds.reportUnknown(among: pending, to: logger, on: self)
        for party in parties { sale.decide(party) }
        sale.flights.store(on: self)
        try sale.holds.store(on: self)
        return try reject(sale.rejections) + reprice(sale.prices, heldFor: sale.heldDepartures)
    }

    /// - Parameter prices: by booking number.
    private func reprice(_ prices: [Int: Price], heldFor departures: [Int: Timestamp]) throws(PostgresError)
        -> [StoredBooking]
    {
        if prices.isEmpty { return [] }
        let input = [
            InputColumn("number", "bigint", .ints(prices.map(\.key))),
            InputColumn("base_fare", "bigint", .ints(prices.map(\.value.baseFare))),
            InputColumn("tax", "bigint", .ints(prices.map(\.value.tax))),
            InputColumn("pet_tax", "bigint", .ints(prices.map(\.value.petTax))),
            InputColumn("held_departure_ms", "bigint", .times(prices.map { departures[$0.key] })),
        ]
        return try bookings(
            returnedBy: """
                UPDATE bookings b SET base_fare = r.base_fare, tax = r.tax, pet_tax = r.pet_tax,
                    held_departure_ms = r.held_departure_ms
                FROM \(input.allRows)
                WHERE b.number = r.number AND b.number = ANY(\(prices.map(\.key))::bigint[])
                RETURNING \(StoredBooking.columns)
                """)
    }
}

/// The decisions about the new bookings of one transaction.
private struct Sale {
    var flights: LockedFlights
    var holds: HeldSeats
    /// By booking number.
    var rejections: [Int: Rejection] = [:]
    /// The prices that are held or differ from the destination's price, by booking number.
    var prices: [Int: Price] = [:]
    var heldDepartures: [Int: Timestamp] = [:]

    mutating func decide(_ party: [StoredBooking]) {
        var seated: [(booking: StoredBooking, isHeld: Bool)] = []
        for booking in party where booking.status == .pending {
            let heldFare = holds.fare(for: booking)
            if let rejection = takeSeat(for: booking, heldFare: heldFare) {
                rejections[booking.number] = rejection
            } else {
                seated.append((booking, heldFare != nil))
            }
        }
        if seated.count == party.count { return }
        for (booking, isHeld) in seated {
            flights.freeSeat(on: booking.flightID, isHeld: isHeld)
            if isHeld { holds.returnSeat(of: booking) }
            prices[booking.number] = nil
            rejections[booking.number] = Rejection(reason: BookingOutcome.Reason.group.rawValue)
        }
        // The shop shows the new price to the customer, so a mail about the rejection would only confuse.
        guard party.contains(where: { rejections[$0.number]?.currentTotal != nil }) else { return }
        for booking in party {
            rejections[booking.number, default: Rejection(reason: booking.reason)].isUnmailed = true
        }
    }

    private mutating func takeSeat(for booking: StoredBooking, heldFare: FareAmounts?) -> Rejection? {
        let flight = flights[booking.flightID]
        let demand = SeatDemand(destination: booking.destination, isHeld: heldFare != nil)
        if booking.flightID != nil, let refusal = demand.refusal(by: flight) { return Rejection(refusal) }
        let price = booking.price(at: heldFare ?? flight?.fare ?? booking.fare)
        if let expected = booking.expectedTotal, expected != price.total {
            return Rejection(reason: SaleRefusal.priceChanged.rawValue, currentTotal: price.total)
        }
        flights.takeSeat(on: booking.flightID, isHeld: demand.isHeld)
        if demand.isHeld {
            holds.useSeat(for: booking)
            heldDepartures[booking.number] = holds.departure(for: booking)
        }
        if demand.isHeld || price != booking.price(at: booking.fare) { prices[booking.number] = price }
        return nil
    }
}

extension StoredBooking {
    /// The stored amounts. A new booking has those of its destination.
    var fare: FareAmounts { FareAmounts(baseFare: baseFare ?? 0, tax: tax ?? 0, petTax: petTax ?? 0) }

    fileprivate func price(at fare: FareAmounts) -> Price {
        fare.price(hasPet: hasPet ?? false, hasPromotion: hasPromotion ?? false)
    }
}
