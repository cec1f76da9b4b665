import CarameloContract
import CarameloPostgres

/// Reads and rejects rows of the table `bookings`.
enum BookingRows {
    /// Runs a statement that returns ``StoredBooking/columns``.
    static func returned(by statement: PostgresStatement, on connection: isolated PostgresConnection)
        throws(PostgresError) -> [StoredBooking]
    {
        try connection.run(statement).map(StoredBooking.init)
    }

    /// - Parameter condition: what follows WHERE, with any ORDER BY, LIMIT or locking clause.
    static func select(where condition: PostgresStatement, on connection: isolated PostgresConnection)
        throws(PostgresError) -> [StoredBooking]
    {
        try returned(by: "SELECT \(StoredBooking.columns) FROM bookings b WHERE \(condition)", on: connection)
    }

    /// Selects bookings with their time zones, in a transaction of its own.
    static func select(where condition: PostgresStatement, in database: Database) async throws -> [StoredBooking] {
        try await database.run("SELECT \(StoredBooking.columnsWithZones) FROM bookings b WHERE \(condition)")
            .map(StoredBooking.init)
    }

    /// The booking of a request; `nil` if none is stored.
    static func find(_ requestID: String, in database: Database) async throws -> StoredBooking? {
        try await select(where: "request_id = \(requestID)", in: database).first
    }

    /// Rejects bookings that the transaction has locked or inserted.
    /// - Parameter rejections: by booking number.
    /// - Returns: the bookings in their current state.
    static func reject(_ rejections: [Int: Rejection], on connection: isolated PostgresConnection) throws(PostgresError)
        -> [StoredBooking]
    {
        if rejections.isEmpty { return [] }
        let input = [
            InputColumn("number", "bigint", .ints(rejections.map(\.key))),
            InputColumn("reason", "text", .texts(rejections.map(\.value.reason?.rawValue))),
            InputColumn("problems", "jsonb", .texts(rejections.map { StoredProblems.json($1.problems) })),
            InputColumn("current_total", "bigint", .ints(rejections.map(\.value.currentTotal))),
            InputColumn("is_unmailed", "boolean", .bools(rejections.map(\.value.isUnmailed))),
        ]
        return try returned(
            by: """
                UPDATE bookings b SET status = 'rejected', settled_at = now(), settled_epoch = \(PostgresStatement.epoch),
                    reason = r.reason, current_total = r.current_total, is_unmailed = r.is_unmailed,
                    problems = coalesce(r.problems, b.problems)
                FROM \(input.allRows)
                WHERE b.number = r.number AND b.number = ANY(\(rejections.map(\.key))::bigint[])
                RETURNING \(StoredBooking.columns)
                """, on: connection)
    }
}

/// Finds the bounds for scans of the table `bookings`, whose numbers can have gaps of any size.
enum BookingNumbers {
    static let last: PostgresStatement = "SELECT coalesce(max(number), 0) AS number FROM bookings"

    static func first(from number: Int) -> PostgresStatement {
        "SELECT min(number) AS number FROM bookings WHERE number >= \(number)"
    }

    /// The highest booking number, 0 if there is no booking.
    static func last(in database: Database) async throws -> Int { try await database.run(last)[0].int("number") }

    /// The lowest booking number that is at least `number`.
    static func first(from number: Int, in database: Database) async throws -> Int? {
        try await database.run(first(from: number))[0].optionalInt("number")
    }

    /// The highest number of a booking below `number`.
    static func last(below number: Int, in database: Database) async throws -> Int? {
        try await database.run("SELECT max(number) AS number FROM bookings WHERE number < \(number)")[0]
            .optionalInt("number")
    }
}
