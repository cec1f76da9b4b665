import CarameloContract
import CarameloPostgres

/// The revision of the last change of each of a booking's fields; `nil` where no change had one.
struct Revisions {
    fileprivate var name: Int?
    fileprivate var email: Int?
    fileprivate var flight: Int?
    fileprivate var phone: Int?
    fileprivate var language: Int?

    /// The column `revision`. Earlier releases compare it with these three fields.
    fileprivate var greatest: Int? { [name, email, flight].compactMap(\.self).max() }

    /// Takes the fields out of a change that a later revision has set, and advances the revisions of the others.
    /// - Returns: what is left of the change, and the names of the fields that were taken out.
    mutating func admit(_ change: BookingChange) -> (change: BookingChange, outdated: [String]) {
        guard let revision = change.revision else { return (change, []) }
        var outdated: [String] = []
        func admit(_ value: inout String?, _ last: inout Int?, _ field: String) {
            if value == nil { return }
            if let last, revision <= last {
                value = nil
                outdated.append(field)
            } else {
                last = revision
            }
        }
        var change = change
        admit(&change.passengerName, &name, "passenger_name")
        admit(&change.email, &email, "email")
        admit(&change.flightID, &flight, "flight_id")
        admit(&change.phone, &phone, "phone")
        admit(&change.language, &language, "language")
        return (change, outdated)
    }

    /// The input of ``assignments``. For `nil` the stored revisions stay.
    static func input(_ new: [Revisions?]) -> [InputColumn] {
        [
            InputColumn("revision", "bigint", .ints(new.map { $0?.greatest })),
            InputColumn("name_revision", "bigint", .ints(new.map { $0?.name })),
            InputColumn("email_revision", "bigint", .ints(new.map { $0?.email })),
            InputColumn("flight_revision", "bigint", .ints(new.map { $0?.flight })),
            InputColumn("phone_revision", "bigint", .ints(new.map { $0?.phone })),
            InputColumn("language_revision", "bigint", .ints(new.map { $0?.language })),
        ]
    }

    /// For the SET of an UPDATE of `bookings b`.
    static let assignments: PostgresStatement = """
        revision = coalesce(r.revision, b.revision), name_revision = coalesce(r.name_revision, b.name_revision),
        email_revision = coalesce(r.email_revision, b.email_revision),
        flight_revision = coalesce(r.flight_revision, b.flight_revision),
        phone_revision = coalesce(r.phone_revision, b.phone_revision),
        language_revision = coalesce(r.language_revision, b.language_revision)
        """
}

extension PostgresConnection {
    /// - Returns: by booking number.
    func revisions(of bookings: [StoredBooking]) throws(PostgresError) -> [Int: Revisions] {
        if bookings.isEmpty { return [:] }
        let rows = try run(
            """
            SELECT number, revision, name_revision, email_revision, flight_revision, phone_revision, language_revision
            FROM bookings WHERE number = ANY(\(bookings.map(\.number))::bigint[])
            """)
        var revisions: [Int: Revisions] = [:]
        for row in rows {
            var fields = Revisions(
                name: try row.optionalInt("name_revision"), email: try row.optionalInt("email_revision"),
                flight: try row.optionalInt("flight_revision"), phone: try row.optionalInt("phone_revision"),
                language: try row.optionalInt("language_revision"))
            let whole = try row.optionalInt("revision")
            // 0.3 stores one revision, without the fields that it has set. So that one counts for all.
            if whole != fields.greatest { (fields.name, fields.email, fields.flight) = (whole, whole, whole) }
            revisions[try row.int("number")] = fields
        }
        return revisions
    }
}
