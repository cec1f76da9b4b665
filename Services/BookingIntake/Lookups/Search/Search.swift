import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `query.find`. The text is first looked up as a booking number or id, and then searched as an e-mail address
/// or a name.
///
/// Bookings with that number or id appear on the first page regardless of their age. Names are not indexed, so each
/// page contains the matches that a backward scan from the latest booking finds within ``timeLimit``.
struct Search: Sendable {
    let database: Database
    /// No further statement is started for a page after this time.
    var timeLimit = Duration.milliseconds(500)

    /// Searches below a booking number.
    private typealias Source = (_ below: Int) async throws -> Candidates

    var handler: Handler { Handler(\.queryFind) { $0.reply(try await page($0.message)) } }

    func page(_ query: FindQuery) async throws -> FoundBookings {
        let deadline = ContinuousClock.now + timeLimit
        let text = Text.trimmed(query.text)
        let cursor = SearchCursor(query.after)
        let exact = try await exactMatches(number: Int(text.drop { $0 == "#" }), id: text)
        var page = SearchPage()
        for booking in exact where cursor.isInExactMatches && booking.number < cursor.below {
            guard page.add(booking) else { return page.reply(next: .init(at: booking, isInExactMatches: true)) }
        }
        // A text that matches a number or id is also searched as a name only if it has no digit, like `marta`.
        if !exact.isEmpty, text.contains(where: \.isNumber) { return page.reply(next: nil) }
        guard let (source, matches) = try await strategy(for: text) else { return page.reply(next: nil) }
        let listed = Set(exact.map(\.number))
        var below = cursor.isInExactMatches ? Int.max : cursor.below
        repeat {
            let candidates = try await source(below)
            for booking in candidates.bookings where matches(booking) && !listed.contains(booking.number) {
                guard page.add(booking) else { return page.reply(next: .init(at: booking, isInExactMatches: false)) }
            }
            guard let nextUpperBound = candidates.nextUpperBound else { return page.reply(next: nil) }
            below = nextUpperBound
        } while ContinuousClock.now < deadline
        return page.reply(next: SearchCursor(below: below, isInExactMatches: false))
    }

    /// The bookings that have the number, or that have `id` as their request id or group id; latest first.
    private func exactMatches(number: Int?, id: String) async throws -> [StoredBooking] {
        let id = PostgresBinding(.text(id))
        return try await BookingRows.select(
            where: """
                number = ANY(ARRAY[\(number)::bigint, (SELECT number FROM bookings WHERE request_id = \(id))]
                    || (SELECT members FROM groups WHERE group_id = \(id)))
                ORDER BY number DESC
                """, in: database)
    }

    /// The source of candidates, and the predicate that selects the matches; `nil` if the text is neither an address
    /// nor a name.
    private func strategy(for text: String) async throws -> (Source, (StoredBooking) -> Bool)? {
        guard text.utf8.contains(UInt8(ascii: "@")) else {
            guard let words = NameWords(text) else { return nil }
            let source: Source = { try await Candidates(where: words.condition, below: $0, in: database) }
            return (source, { words.match($0.passengerName ?? "") })
        }
        let indexed: Source = { try await Candidates(forAddress: text, below: $0, in: database) }
        let hasSameKey: PostgresStatement = "\(.addressKey(of: "email")) = \(.addressKey(of: "\(text)::text"))"
        let scanned: Source = { try await Candidates(where: hasSameKey, below: $0, in: database) }
        let isIndexed = try await database.isBuilt(.addresses)
        return (isIndexed ? indexed : scanned, { $0.booking.has(address: text) })
    }
}
