import CarameloChecking
import CarameloContract
import CarameloModel
import CarameloPostgres
import Foundation

/// Reads booking-intake's bookings directly from its database.
struct StoredBookings: Sendable {
    private let database: PostgresConnection
    private let translator: Translator

    init(_ url: String, _ translator: Translator) {
        database = PostgresConnection(url: url, applicationName: "caramelo-chaos")
        self.translator = translator
    }

    /// Counts the pending bookings, and the commands that wait in the inbox.
    func pending() async throws -> Int {
        let sql = "SELECT count(*) + (SELECT count(*) FROM inbox) FROM bookings WHERE status = 'pending'"
        return try await database.query(sql)[0].int(0)
    }

    /// All bookings by request id.
    func all() async throws -> [String: Observations.Booking] {
        var bookings: [String: Observations.Booking] = [:]
        var last = 0
        while true {
            // The bookings are read in batches, because a statement may take at most 30 s.
            let rows = try await database.query(
                """
                SELECT number, request_id, status, (extract(epoch FROM settled_at) * 1000)::bigint, reason, problems,
                    passenger_name, passenger_age, email, destination, has_pet, has_promotion,
                    base_fare, discount, tax, pet_tax, total_price, loyalty_points, first_booking,
                    flight_id, (SELECT text FROM comments WHERE booking_number = b.number), current_total
                FROM bookings b WHERE number > $1 ORDER BY number LIMIT 10000
                """, [.int(last)])
            for row in rows {
                last = try row.int(0)
                bookings[try row.string(1)] = Observations.Booking(
                    outcome: try outcome(row), flight: try row.optionalString(19),
                    comment: try row.optionalString(20))
            }
            if rows.isEmpty { return bookings }
        }
    }

    func close() async { await database.close() }

    private func outcome(_ row: PostgresRow) throws -> Outcome? {
        guard let status = Outcome.Status(rawValue: try row.string(2)) else { return nil }
        var outcome = Outcome(status)
        outcome.day = translator.day(of: Timestamp(milliseconds: Int64(try row.int(3))))
        outcome.echo["passenger_name"] = try row.optionalString(6).map(Value.text)
        outcome.echo["passenger_age"] = try row.optionalInt(7).map(Value.integer)
        outcome.echo["email"] = try row.optionalString(8).map(Value.text)
        outcome.echo["destination"] = try row.optionalString(9).map(Value.text)
        outcome.echo["has_pet"] = try row.optionalBool(10).map(Value.flag)
        outcome.echo["has_promotion"] = try row.optionalBool(11).map(Value.flag)
        if status != .confirmed { outcome.reason = try row.optionalString(4) }
        if status == .rejected {
            outcome.currentTotal = try row.optionalInt(21)
            let problems = try row.optionalString(5).map { try JSON.decode(Problems.self, from: Array($0.utf8)) }
            outcome.problems = Set((problems?.problems ?? []).map(\.field))
        } else {
            outcome.amounts = Amounts(
                base: try row.int(12), discount: try row.int(13), tax: try row.int(14), petTax: try row.int(15),
                total: try row.int(16))
            outcome.points = try row.int(17)
            outcome.isFirst = try row.bool(18)
        }
        return outcome
    }
}

/// The JSON value in the column `problems`.
private struct Problems: Codable {
    let problems: [Problem]
}
