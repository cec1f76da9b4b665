import CarameloContract
import CarameloPostgres
import Logging

extension PostgresConnection {
    /// Assigns seats and fares to new bookings in the given order, and rejects the bookings that cannot be sold.
    /// - Parameter parties: each party is the members of a group, or a single booking, and is booked completely or not
    ///   at all.
    /// - Returns: the bookings that were rejected or repriced, in their current state.
    func sellSeats(_ parties: [[StoredBooking]], logger: Logger) throws(PostgresError) -> [StoredBooking] {
        let parties = parties.map { $0.map { Sale.Request(booking: $0.booking, holdID: $0.request.holdID) } }
        let pending = parties.joined().filter { $0.booking.status == .pending }
        var sale = try beginSale(to: pending, of: lockSeats(on: pending.compactMap(\.booking.flightID)), logger: logger)
        for party in parties { sale.decide(party) }
        store(sale.seats)
        return try storeExceptSeats(sale)
    }

    /// Creates a ``Sale`` with the valid holds that the requests name.
    /// - Parameter seats: contains the requests' flights, which must be locked.
    func beginSale(to requests: [Sale.Request], of seats: SeatInventory, logger: Logger) throws(PostgresError) -> Sale {
        let named = requests.filter { $0.booking.status == .pending }.compactMap(\.hold)
        let holds = try heldSeats(named, on: seats)
        try reportUnknown(holds: named.filter { holds[$0] == nil }.map(\.hold), to: logger)
        return Sale(seats: seats, holds: holds)
    }

    /// Stores the used holds, the rejections and the prices.
    /// - Returns: the bookings that were rejected or repriced, in their current state.
    @discardableResult
    func storeExceptSeats(_ sale: Sale) throws(PostgresError) -> [StoredBooking] {
        try store(sale.holds)
        return try reject(sale.rejections) + reprice(sale.prices)
    }

    /// Stores the prices that differ from the destination's price or come from a hold.
    /// - Parameter prices: keyed by booking number.
    private func reprice(_ prices: [Int: (price: Price, hold: HeldSeats?)]) throws(PostgresError)
        -> [StoredBooking]
    {
        if prices.isEmpty { return [] }
        let input = [
            InputColumn("number", "bigint", .ints(prices.map(\.key))),
            InputColumn("base_fare", "bigint", .ints(prices.map(\.value.price.baseFare))),
            InputColumn("tax", "bigint", .ints(prices.map(\.value.price.tax))),
            InputColumn("pet_tax", "bigint", .ints(prices.map(\.value.price.petTax))),
            InputColumn("held_departure_ms", "bigint", .times(prices.map(\.value.hold?.departsAt))),
            InputColumn("held_total", "bigint", .ints(prices.map { $1.hold == nil ? nil : $1.price.total })),
        ]
        return try bookings(
            returnedBy: """
                UPDATE bookings b SET base_fare = r.base_fare, tax = r.tax, pet_tax = r.pet_tax,
                    held_departure_ms = r.held_departure_ms, promised_total = coalesce(r.held_total, b.promised_total)
                FROM \(input.allRows)
                WHERE b.number = r.number AND b.number = ANY(\(prices.map(\.key))::bigint[])
                RETURNING \(StoredBooking.columns)
                """)
    }
}
