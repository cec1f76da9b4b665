import CarameloContract
import CarameloPostgres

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
    /// Confirms the pending bookings in one statement. Then cancels those whose cancellation arrived while they were
    /// pending. If that second step fails, the redelivered price repeats it.
    func settle(_ prices: [BookingPriced], lockWait: Duration) async throws -> Settlements {
        if prices.isEmpty { return Settlements() }
        let distinct = Array(Dictionary(prices.map { ($0.bookingNumber, $0) }, uniquingKeysWith: { $1 }).values)
        let confirmation: PostgresStatement = distinct.count == 1 ? .confirmOne(distinct[0]) : .confirm(distinct)
        var settlements = try await inStatements(lockWait: lockWait) { connection throws(PostgresError) in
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
        for booking in try await applyRequestedCancellations(Array(settlements.bookings.values), lockWait: lockWait) {
            settlements.bookings[booking.number] = booking
        }
        return settlements
    }

    /// As ``warmUpForRequests()``.
    func warmUpForPrices() async {
        _ = try? await run(.confirmOne(nil))
        _ = try? await run(.confirm([]))
    }
}
