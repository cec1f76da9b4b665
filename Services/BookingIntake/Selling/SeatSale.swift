import CarameloContract
import CarameloPostgres
import Logging

/// Locks the flights and holds of new bookings, lets ``Sale`` decide, and stores the decisions.
enum SeatSale {
    /// Assigns seats and fares to new bookings in the given order, and rejects the bookings that cannot be sold.
    /// - Parameter parties: each party is the members of a group, or a single booking, and is booked completely or not
    ///   at all.
    /// - Returns: the current state of the bookings that were rejected or repriced.
    static func sell(_ parties: [[StoredBooking]], logger: Logger, on connection: isolated PostgresConnection)
        throws(PostgresError) -> [StoredBooking]
    {
        let requests = parties.map { $0.map { Sale.Request($0) } }
        let pending = requests.joined().filter { $0.booking.status == .pending }
        let seats = SeatCounts.lock(flights: pending.compactMap(\.booking.flightID), on: connection)
        var sale = try begin(to: Array(requests.joined()), of: seats, logger: logger, on: connection)
        for party in requests { sale.decide(party) }
        SeatCounts.store(sale.seats, on: connection)
        let repriced = parties.joined().compactMap { booking in
            sale.prices[booking.number].map { booking.repriced($0) }
        }
        return try storeExceptSeats(sale, on: connection) + repriced
    }

    /// Creates a ``Sale`` with the holds that the requests name, and the passengers with whom they are compared.
    /// - Parameters:
    ///   - seats: contains the requests' flights, whose locks must be held or queued.
    ///   - replaced: the numbers of the bookings that the requests replace.
    static func begin(
        to requests: [Sale.Request], of seats: Queued<SeatInventory>, replacing replaced: [Int] = [], logger: Logger,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Sale {
        let named = requests.filter { $0.booking.status == .pending }.compactMap(\.hold)
        let lookup = HeldSeatRows.find(named, on: connection)
        let users = HoldUseRows.find(named, on: connection)
        let seated = SeatedPassengerRows.find(for: requests, replacing: replaced, on: connection)
        let seats = try seats()
        let holds = try lookup(seats)
        let invalid = requests.compactMap(\.hold).filter { holds[$0] == nil }
        let (holdUsers, passengers) = (try users(), try seated())
        let ended = try HeldSeatRows.ended(among: invalid, logger: logger, on: connection)
        return Sale(seats: seats, holds: holds, endedHolds: ended, holdUsers: holdUsers, passengers: passengers)
    }

    /// Stores the used holds, the rejections and the prices. Only rejections need a round trip before the commit.
    /// - Returns: the rejected bookings, in their current state.
    @discardableResult
    static func storeExceptSeats(_ sale: Sale, on connection: isolated PostgresConnection) throws(PostgresError)
        -> [StoredBooking]
    {
        HeldSeatRows.store(sale.holds, on: connection)
        HoldUseRows.insert(sale.holdUses, on: connection)
        reprice(sale.prices, on: connection)
        return try BookingRows.reject(sale.rejections, on: connection)
    }

    /// Stores the prices that differ from the destination's price or come from a hold.
    /// - Parameter prices: keyed by booking number.
    private static func reprice(_ prices: [Int: Sale.ChosenPrice], on connection: isolated PostgresConnection) {
        if prices.isEmpty { return }
        // A special discount is promised too, because pricing 2.0 ignores it.
        let promised = prices.map { $1.hold == nil && $1.specialDiscount == nil ? nil : $1.price.total }
        let input = [
            InputColumn("number", "bigint", .ints(prices.map(\.key))),
            InputColumn("base_fare", "bigint", .ints(prices.map(\.value.price.baseFare))),
            InputColumn("tax", "bigint", .ints(prices.map(\.value.price.tax))),
            InputColumn("pet_tax", "bigint", .ints(prices.map(\.value.price.petTax))),
            InputColumn("held_departure_ms", "bigint", .times(prices.map(\.value.hold?.departsAt))),
            InputColumn("discount", "bigint", .ints(prices.map(\.value.specialDiscount))),
            InputColumn("promised_total", "bigint", .ints(promised)),
        ]
        connection.enqueue(
            """
            UPDATE bookings b SET base_fare = r.base_fare, tax = r.tax, pet_tax = r.pet_tax, discount = r.discount,
                held_departure_ms = r.held_departure_ms, promised_total = coalesce(r.promised_total, b.promised_total)
            FROM \(input.allRows)
            WHERE b.number = r.number AND b.number = ANY(\(prices.map(\.key))::bigint[])
            """)
    }
}

extension Sale.Request {
    /// - Parameter new: a booking that was just inserted.
    init(_ new: StoredBooking, holder: String? = nil) {
        self.init(
            booking: new.booking, holdID: new.request.holdID, holder: holder,
            destinationOffer: new.request.destinationOffer, isPromotionWithheld: new.request.isPromotionWithheld,
            comparedSeats: new.request.comparedSeats)
    }
}
