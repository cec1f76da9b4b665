import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `query.customer`.
struct CustomerQueries: Sendable {
    let database: Database

    var handler: Handler { Handler(\.queryCustomer) { $0.reply(ifFound: try await customer($0.message)) } }

    /// A customer's points and number of bookings; `nil` if the address has never had a confirmed booking.
    private func customer(_ query: CustomerQuery) async throws -> CustomerAnswer? {
        let rows = try await database.run("SELECT points, bookings FROM customers WHERE email = \(query.customerKey)")
        guard let row = rows.first else { return try await customer(correctedTo: query.email) }
        return CustomerAnswer(
            email: query.email, loyaltyPoints: try row.int("points"), bookings: try row.int("bookings"))
    }

    /// Looks up an address that bookings have received only through `booking.change`. Such a customer has no points,
    /// because points stay with the address that earned them.
    private func customer(correctedTo address: String) async throws -> CustomerAnswer? {
        guard try await database.isBuilt(.addresses) else { return nil }
        var sold: [StoredBooking] = []
        var below: Int? = .max
        // The search is bounded, because an address may have any number of rejected requests.
        for _ in 1...10 {
            guard let number = below else { break }
            let found = try await Candidates(forAddress: address, below: number, in: database)
            sold += found.bookings.filter {
                $0.booking.has(address: address) && [.confirmed, .cancelled].contains($0.status)
            }
            below = found.nextUpperBound
        }
        // A booking that was requested with this address must have been confirmed just after the lookup in `customers`,
        // and is ignored.
        let corrected = sold.filter { $0.customer != address.lowercased() }
        if corrected.isEmpty { return nil }
        return CustomerAnswer(email: address, loyaltyPoints: 0, bookings: corrected.count { $0.status == .confirmed })
    }
}
