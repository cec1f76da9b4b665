import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Logging
import Metrics

/// The bookings of a batch of prices, as they are stored now.
struct Settlements: Sendable {
    /// By booking number.
    var bookings: [Int: StoredBooking] = [:]
    /// The numbers of those that this batch confirmed, even if they are cancelled by now.
    var confirmed: [Int] = []
    /// Who waits for the outcomes, by booking number.
    var replyAddresses: [Int: [ReplyAddress]] = [:]
}

extension BookingStore {
    /// Confirms the pending bookings. Then cancels those whose cancellation arrived while they were
    /// pending. If that second step fails, the redelivered price repeats it.
    func settle(_ prices: [BookingPriced], lockWait: Duration) async throws -> Settlements {
        var settlements = try await confirm(prices, lockWait: lockWait)
        let promised = prices.compactMap { promisedPrice(insteadOf: $0, settlements) }
        let kept = try await confirm(promised, lockWait: lockWait)
        settlements.bookings.merge(kept.bookings) { $1 }
        settlements.replyAddresses.merge(kept.replyAddresses) { $1 }
        settlements.confirmed += kept.confirmed
        for booking in try await applyRequestedCancellations(Array(settlements.bookings.values), lockWait: lockWait) {
            settlements.bookings[booking.number] = booking
        }
        return settlements
    }

    /// The price for a booking that has stayed pending because pricing differs from its promised total.
    private func promisedPrice(insteadOf priced: BookingPriced, _ settlements: Settlements) -> BookingPriced? {
        guard let booking = settlements.bookings[priced.bookingNumber], booking.status == .pending,
            booking.requestID == priced.requestID, let price = booking.promisedPrice, price.total != priced.totalPrice
        else { return nil }
        Counter(label: "caramelo.price_mismatches").increment()
        logger.warning(
            "pricing differs from a promised total; the booking is confirmed as promised",
            metadata: [
                "request_id": "\(priced.requestID)", "promised": "\(price.total)", "priced": "\(priced.totalPrice)",
            ])
        return BookingPriced(booking.accepted, price: price)
    }

    private func confirm(_ prices: [BookingPriced], lockWait: Duration) async throws -> Settlements {
        if prices.isEmpty { return Settlements() }
        let distinct = Array(Dictionary(prices.map { ($0.bookingNumber, $0) }, uniquingKeysWith: { $1 }).values)
        let confirmation: PostgresStatement =
            distinct.count == 1 ? .confirmOne(distinct[0], sale) : .confirm(distinct, sale)
        return try await inStatements(lockWait: lockWait) { connection throws(PostgresError) in
            var settlements = Settlements()
            for booking in try connection.bookings(returnedBy: confirmation) {
                settlements.bookings[booking.number] = booking
                settlements.confirmed.append(booking.number)
            }
            let missing = distinct.map(\.bookingNumber).filter { settlements.bookings[$0] == nil }
            if !missing.isEmpty {
                for booking in try connection.bookings(where: "number = ANY(\(missing)::bigint[])") {
                    settlements.bookings[booking.number] = booking
                }
            }
            settlements.replyAddresses = try connection.replyAddresses(of: settlements.bookings.values)
            return settlements
        }
    }

    /// As ``warmUpForRequests()``.
    func warmUpForPrices() async {
        _ = try? await run(.confirmOne(nil, sale))
        _ = try? await run(.confirm([], sale))
    }
}
