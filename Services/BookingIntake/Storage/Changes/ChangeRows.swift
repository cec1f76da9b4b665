import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension PostgresConnection {
    /// Stores changes of different bookings, except for their seats, and adds their events to the outbox.
    /// - Returns: their results, by the commands' numbers.
    func store(_ amendments: [Amendment], _ locked: inout LockedBookings) throws(PostgresError) -> [Int: CommandResult]
    {
        if amendments.isEmpty { return [:] }
        markApplied(amendments)
        let numbers = nextChangeNumbers(of: amendments.map(\.booking.number))
        locked.update(try updateBookings(amendments))
        let events = try addToOutbox(changes(by: amendments, locked), reason: .requested, numberedBy: numbers)
        let byBooking = Dictionary(grouping: events, by: \.booking.bookingNumber)
        var results: [Int: CommandResult] = [:]
        for amendment in amendments {
            var result = CommandResult(amendment.reply)
            result.changes = byBooking[amendment.booking.number] ?? []
            results[amendment.command.delivery.id] = result
        }
        return results
    }

    /// A booking keeps its customer, so the points stay with the address that earned them.
    /// - Returns: the bookings as they are stored now.
    private func updateBookings(_ amendments: [Amendment]) throws(PostgresError) -> [StoredBooking] {
        let numbers = amendments.map(\.booking.number)
        let names = amendments.map { $0.change.passengerName ?? $0.booking.passengerName }
        let input = [
            InputColumn("number", "bigint", .ints(numbers)),
            InputColumn("new_name", "text", .texts(names)),
            InputColumn("new_email", "text", .texts(amendments.map { $0.change.email ?? $0.booking.email })),
            InputColumn("new_flight", "text", .texts(amendments.map { $0.change.flightID ?? $0.booking.flightID })),
            InputColumn("new_phone", "text", .texts(amendments.map(\.change.phone))),
            InputColumn("new_language", "text", .texts(amendments.map(\.change.language))),
            InputColumn("customer", "text", .texts(amendments.map(\.booking.customer))),
        ]
        return try bookings(
            returnedBy: """
                UPDATE bookings b SET passenger_name = r.new_name, email = r.new_email, flight_id = r.new_flight,
                    phone = coalesce(r.new_phone, b.phone), language = coalesce(r.new_language, b.language),
                    customer = nullif(r.customer, r.new_email), \(Revisions.assignments),
                    confirmed_as = \(ConfirmedAs.preserved)
                FROM \((input + Revisions.input(amendments.map(\.revisions))).allRows)
                WHERE b.number = r.number AND b.number = ANY(\(numbers)::bigint[])
                RETURNING \(StoredBooking.columns)
                """)
    }

    /// The changes that get an event. A record of another system has no events, so its change is only stored.
    /// - Parameter locked: has the bookings as they are after the changes.
    private func changes(by amendments: [Amendment], _ locked: LockedBookings) throws(PostgresError) -> [NewChange] {
        var published: [NewChange] = []
        for amendment in amendments where amendment.before != BookingChanged.Before() {
            guard let changed = locked[amendment.booking.requestID] else { continue }
            let (before, author) = (amendment.before, amendment.command.author)
            if changed.isRecord {
                try storeSilentChanges(of: [changed], from: before, reason: .requested, by: author)
            } else {
                published.append(
                    NewChange(booking: changed.current, departsAt: changed.departsAt, before: before, author: author))
            }
        }
        return published
    }
}
