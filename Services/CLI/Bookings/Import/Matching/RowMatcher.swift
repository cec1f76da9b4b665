import CarameloClient
import CarameloContract

/// Compares the rows of a list with the bookings that existed when the import began.
///
/// Each booking belongs to at most one row. A booking that belongs to one row never holds back another, so twins are
/// booked in any order, in one run or in several.
struct RowMatcher {
    /// A row whose bookings are being looked up.
    private struct OpenRow {
        /// The row's index in its batch.
        let index: Int
        var comparison: RowComparison
        var ids: [String]
    }

    private let client: BookingClient
    private let lookup: ImportLookup
    private let timeout: Duration
    private let lastBooking: Int
    private var claimed = BookingSet()
    private var seats = ListedSeats()

    /// - Parameter awaitsQueues: whether to wait until the requests that are already published have been stored.
    /// - Throws: status 2 if that takes longer than the timeout.
    init(_ client: BookingClient, _ lookup: ImportLookup, awaitsQueues: Bool, timeout: Duration)
        async throws(ImportFailure)
    {
        self.client = client
        self.lookup = lookup
        self.timeout = timeout
        let deadline = ContinuousClock.now + timeout
        var progress = try await Self.progress(since: nil, client, timeout)
        var pause = Duration.milliseconds(10)
        while awaitsQueues, !progress.isStored {
            guard .now < deadline, (try? await Task.sleep(for: pause)) != nil else {
                throw ImportFailure(
                    "earlier requests have not been stored yet, so the rows can't be compared with them. Nothing was "
                        + "sent: repeat the command when `bookings health` shows no backlog", status: 2)
            }
            pause = min(pause * 1.5, .milliseconds(500))
            progress = try await Self.progress(since: progress.since, client, timeout)
        }
        lastBooking = progress.lastBooking
    }

    private static func progress(since: Timestamp?, _ client: BookingClient, _ timeout: Duration)
        async throws(ImportFailure) -> AlikeAnswer.Progress
    {
        do throws(ClientError) {
            guard let progress = try await client.alike(AlikeQuery(progressSince: since), timeout: timeout).progress
            else {
                throw .unreadable("the reply to \(RoutingKey.queryAlike) is incomplete")
            }
            return progress
        } catch {
            throw ImportFailure(error)
        }
    }

    /// Replaces each valid row with the result of its comparison, which may be provisional.
    /// - Parameter read: validates a row that is left out.
    /// - Throws: if a query fails, because the row might then be booked twice.
    mutating func match(_ items: inout [ImportItem], reading read: (ImportRecord) -> ImportItem)
        async throws(ImportFailure)
    {
        var open = items.enumerated().compactMap { index, item -> OpenRow? in
            var item = item
            if case .excluded(let record) = item, record.isWithdrawn { item = read(record) }
            switch item {
            case .row(let row), .duplicate(let row, _):
                return OpenRow(index: index, comparison: RowComparison(row, lookup), ids: RequestIDs.first(of: row))
            default: return nil
            }
        }
        while !open.isEmpty {
            let results = try await results(for: open)
            for leg in results.compactMap(\.leg) { seats.add(leg) }
            open = zip(open, results).compactMap { row, result in
                var row = row
                row.comparison.add(result, for: row.ids)
                guard let ids = apply(row.comparison, to: &items[row.index]) else { return nil }
                row.ids = ids
                return row
            }
        }
    }

    /// Returns the final result of a row. Call it once for each row.
    /// - Parameter retriesRejected: the value of `--rejected`.
    mutating func decided(_ item: ImportItem, retriesRejected: Bool) -> ImportItem {
        let item = withoutClaimed(item)
        guard case .row(let row) = item, row.isExclusive, row.isSent(retryingRejected: retriesRejected),
            let line = seats.take(row)
        else { return item }
        return .overlapping(row, otherLine: line)
    }

    /// Removes the bookings that belong to other rows from a provisional result.
    private func withoutClaimed(_ item: ImportItem) -> ImportItem {
        switch item {
        case .similar(let row, let bookings):
            let passenger = row.identity.ticket.passenger
            let doubts = bookings.filter { booking in
                let isSame = booking.ticket.passenger.map { passenger?.isSame(as: $0) == true } ?? false
                return !claimed.contains(booking) || row.isExclusive && booking.isActive && isSame
            }
            return doubts.isEmpty ? .row(row) : .similar(row, doubts)
        case .leftOut(let record, let bookings):
            let kept = bookings.filter { !claimed.contains($0) }
            return kept.isEmpty ? .excluded(record) : .leftOut(record, kept)
        default: return item
        }
    }

    /// - Returns: the ids for a further lookup; nil if the comparison is complete.
    private mutating func apply(_ comparison: RowComparison, to item: inout ImportItem) -> [String]? {
        if case .excluded(let record) = item {
            item = withoutClaimed(.leftOut(record, comparison.activeBookings))
            return nil
        }
        let firstLine: Int? = if case .duplicate(_, let line) = item { line } else { nil }
        switch comparison.verdict(duplicating: firstLine, claimed) {
        case .incomplete(let ids): return ids
        case .item(let result):
            if case .stored(_, let booking) = result { claimed.insert(booking) }
            item = result
            return nil
        }
    }

    private func results(for rows: [OpenRow]) async throws(ImportFailure) -> [AlikeAnswer.Result] {
        let rows = rows.map {
            AlikeQuery.Row($0.comparison.row.identity.ticket, ids: $0.ids, rank: $0.comparison.row.identity.rank)
        }
        do {
            return try await client.bookings(like: rows, upTo: lastBooking, timeout: timeout)
        } catch {
            throw ImportFailure(error)
        }
    }
}

extension ImportItem {
    /// Whether the result may still change, because a later row may own the bookings.
    var isProvisional: Bool {
        switch self {
        case .similar, .leftOut: true
        default: false
        }
    }
}
