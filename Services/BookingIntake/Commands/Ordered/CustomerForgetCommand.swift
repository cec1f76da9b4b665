import CarameloContract
import CarameloPostgres
import CarameloRuntime

extension PostgresConnection {
    private static let bookingsPerStep = 100_000

    /// One step of `customer.forget`, the GDPR's erasure: removes names, addresses and comments from a person's decided
    /// bookings. Numbers, amounts and dates stay, so the statistics of bookings don't change.
    ///
    /// Former addresses have no index: erasure is rare, and every booking would pay for one. So each step scans the
    /// next bookings. A preview takes the same steps, and changes nothing.
    func erase(_ received: Received<CustomerForget>) throws(PostgresError) -> Execution {
        var progress = try progress(of: received)
        // A copy of a finished erasure only gets the same reply.
        if progress.isFinished != true { try advance(&progress, of: received) }
        try store(progress, of: received)
        guard progress.isFinished == true else { return .continues }
        var erasure = CustomerForgotten(
            email: received.message.email, bookings: progress.bookings, ignored: received.ignored)
        erasure.upcoming = progress.upcoming.ids
        erasure.pending = progress.pending.ids
        erasure.emptied = progress.emptied
        var result = CommandResult()
        result.erasure = erasure
        return .done(result)
    }

    private func advance(_ progress: inout ErasureProgress, of received: Received<CustomerForget>) throws(PostgresError)
    {
        let address = ErasedAddress(received.message.email)
        // The inbox comes first. Otherwise a change could move from it into a booking that is scanned already.
        var isFinished = try scanInbox(for: address, before: received.delivery.id, &progress)
        if isFinished { isFinished = try scanBookings(for: address, received, &progress) }
        progress.isFinished = isFinished
        if received.isPreview { return }
        try run(
            """
            INSERT INTO forgotten (command, by, bookings, up_to)
            VALUES (\(progress.record)::uuid, \(received.author), \(progress.bookings), \(progress.lastBooking))
            ON CONFLICT (command) DO UPDATE SET bookings = excluded.bookings, up_to = excluded.up_to
            """)
        guard isFinished else { return }
        // A booking that an earlier step left as pending may be confirmed now. Its points stay until it is erased.
        let left = try bookings(where: "request_id = ANY(\(progress.pending.ids)::text[])")
        if left.contains(where: { $0.status == .confirmed && address.matches($0.customer) }) { return }
        try run("DELETE FROM customers WHERE email = \(address.key)")
    }

    /// - Returns: whether all bookings are scanned.
    private func scanBookings(
        for address: ErasedAddress, _ received: Received<CustomerForget>, _ progress: inout ErasureProgress
    ) throws(PostgresError) -> Bool {
        let last = try run(.lastBooking)[0].int("number")
        let first = try run(.firstBooking(from: progress.lastBooking + 1))[0].optionalInt("number") ?? last
        let end = min(last, first - 1 + Self.bookingsPerStep)
        let traces = try traces(of: address, after: progress.lastBooking, upTo: end, isLocking: !received.isPreview)
        progress.lastBooking = end
        progress.add(emptied: traces.own.map(\.requestID))
        progress.pending.add(traces.pending.map(\.requestID))
        progress.upcoming.add(try upcoming(among: traces.own))
        if !received.isPreview { try erase(traces, by: received.author) }
        return end == last
    }

    /// The request ids of those that have a seat on a flight that has not left.
    private func upcoming(among bookings: [StoredBooking]) throws(PostgresError) -> [String] {
        if bookings.isEmpty { return [] }
        let rows = try run(
            """
            SELECT b.request_id FROM bookings b JOIN flights f ON f.flight_id = b.flight_id COLLATE "C"
            WHERE b.number = ANY(\(bookings.map(\.number))::bigint[]) AND b.status = 'confirmed'
                AND f.departs_at > now()
            ORDER BY b.number
            """)
        return try rows.map { row throws(PostgresError) in try row.string("request_id") }
    }
}

extension Received<CustomerForget> {
    var isPreview: Bool { message.preview == true }
}
