/// Counts and checksums of the bookings that have an outcome, in one range of booking numbers. Reconciliation compares
/// them between stats and booking-intake.
///
/// Prices and times are summed modulo ``divisor``. That keeps the sums exact in Lua, whose numbers are doubles, and
/// still detects different bookings with the same booking numbers.
package struct SettledChunk: Codable, Sendable, Equatable {
    /// The number of booking numbers in a chunk. Chunk `n` begins at the booking number `n * size`.
    package static let size = 32_768
    /// The modulus that is applied to each price and time before they are summed.
    package static let divisor = 4_294_967_296

    /// The index of the chunk, from 0.
    package let chunk: Int
    /// The number of confirmed bookings, including those that were cancelled later.
    package let confirmed: Int
    /// The number of rejected requests.
    package let rejected: Int
    /// The number of cancelled bookings.
    package let cancelled: Int
    /// The sum of the total prices, each modulo ``divisor``.
    package let prices: Int
    /// The sum of the times of outcomes and cancellations in milliseconds since 1970, each modulo ``divisor``.
    package let times: Int
    /// The time of the latest outcome or cancellation; nil if there is none, or if it is unknown.
    package let changedAt: Timestamp?
    /// The number of confirmed, uncancelled bookings for each passenger age. The index is the age.
    package let ages: [Int]
    /// The earliest confirmation among the bookings in ``ages``; nil if there is none.
    package let confirmedFrom: Timestamp?

    /// Creates a chunk from its counts and checksums. The values are not validated.
    package init(
        chunk: Int, confirmed: Int, rejected: Int, cancelled: Int, prices: Int, times: Int, changedAt: Timestamp? = nil,
        ages: [Int] = [], confirmedFrom: Timestamp? = nil
    ) {
        self.chunk = chunk
        self.confirmed = confirmed
        self.rejected = rejected
        self.cancelled = cancelled
        self.prices = prices
        self.times = times
        self.changedAt = changedAt
        self.ages = ages
        self.confirmedFrom = confirmedFrom
    }

    /// Returns the number of passengers in ``ages`` who are younger than `age`.
    package func passengers(youngerThan age: Int) -> Int { ages.prefix(age).reduce(0, +) }

    /// Returns whether both chunks have the same index, counts and checksums. Ages and timestamps are not compared.
    package func agrees(with other: SettledChunk) -> Bool {
        chunk == other.chunk && confirmed == other.confirmed && rejected == other.rejected
            && cancelled == other.cancelled && prices == other.prices && times == other.times
    }

    private enum CodingKeys: String, CodingKey {
        case chunk
        case confirmed
        case rejected
        case cancelled
        case prices
        case times
        case changedAt = "changed_at"
        case ages
        case confirmedFrom = "confirmed_from"
    }
}

/// The message `figures.settled`, with which booking-intake reports its stored outcomes every few seconds for
/// reconciliation. stats receives it directly, and again from candy-accounting as `figures.checkpoint`.
package struct FiguresCheckpoint: Codable, Sendable, Equatable {
    /// The sequence number, which increases by one with each checkpoint.
    package let checkpoint: Int
    /// The database's time before the bookings were counted.
    package let madeAt: Timestamp
    /// The highest booking number, or 0 if there are no bookings.
    package let lastBooking: Int
    /// The number of events that waited for stats or for candy-accounting, whichever is greater.
    package let eventsWaiting: Int
    /// The newest chunk unless it has just changed, and sometimes an older chunk.
    package let chunks: [SettledChunk]
    /// The age below which passengers get candies; nil until candy-accounting has forwarded the checkpoint.
    package var candyMaxAge: Int?
    /// The latest ranges of skipped booking numbers. If the statistics include a booking in such a range, PostgreSQL
    /// has lost that booking.
    package var gaps: [NumberGap]?
    /// The time at which booking-intake last detected that PostgreSQL had reverted to an earlier state.
    package var wentBackAt: Timestamp?
    /// The database's currency; nil in a waiting checkpoint of a release up to 0.5.
    package var currency: String?
    /// The latest outcomes and cancellations; nil if there are none, or a waiting checkpoint predates them.
    package var recent: RecentOutcomes?

    /// Creates a checkpoint without an age limit for candies.
    package init(
        checkpoint: Int, madeAt: Timestamp, lastBooking: Int, eventsWaiting: Int, chunks: [SettledChunk]
    ) {
        self.checkpoint = checkpoint
        self.madeAt = madeAt
        self.lastBooking = lastBooking
        self.eventsWaiting = eventsWaiting
        self.chunks = chunks
    }

    private enum CodingKeys: String, CodingKey {
        case checkpoint
        case madeAt = "made_at"
        case lastBooking = "last_booking"
        case eventsWaiting = "events_waiting"
        case chunks
        case candyMaxAge = "candy_max_age"
        case gaps
        case wentBackAt = "went_back_at"
        case currency
        case recent
    }
}

/// The latest outcomes and cancellations, without those of the last seconds, whose events may be in flight. Unlike a
/// ``SettledChunk``, it can be compared with the statistics while sales continue.
package struct RecentOutcomes: Codable, Sendable, Equatable {
    /// The first and the last booking number of a range.
    package let first: Int
    package let last: Int
    /// The number of bookings in that range that have an outcome.
    package let decided: Int
    /// The numbers of the latest cancelled bookings, in or before that range.
    package let cancelled: [Int]

    package init(first: Int, last: Int, decided: Int, cancelled: [Int]) {
        self.first = first
        self.last = last
        self.decided = decided
        self.cancelled = cancelled
    }
}

/// The query `query.settled`, with which `stats verify` fetches one ``SettledChunk`` from booking-intake. Without a
/// chunk, the reply is the ``RecentOutcomes`` that a report must include.
package struct SettledQuery: TableMessage, Decodable {
    /// The index of the chunk, from 0.
    package var chunk: Int?

    /// Creates a query for the recent outcomes.
    package init() {}

    /// Creates a query for the chunk with this index.
    package init(chunk: Int) { self.chunk = chunk }

    package static let fields = [
        MessageField(
            "chunk", \Self.chunk, Rules.chunk,
            """
            The chunk's index, starting at 0. A chunk covers 32768 booking numbers. Without a chunk, the reply has the \
            recent outcomes that a report must include.
            """)
    ]
}

/// The reply to `query.settled` for a chunk.
package struct SettledAnswer: Codable, Sendable, Equatable {
    /// The highest booking number, or 0 if there are no bookings.
    package let lastBooking: Int
    /// The current counts and checksums of the requested chunk.
    package let settled: SettledChunk
    /// The index of the next chunk that has bookings; nil if there is none.
    package var nextChunk: Int?

    /// Creates a reply that does not name the next chunk.
    package init(lastBooking: Int, settled: SettledChunk) {
        self.lastBooking = lastBooking
        self.settled = settled
    }

    private enum CodingKeys: String, CodingKey {
        case lastBooking = "last_booking"
        case settled
        case nextChunk = "next_chunk"
    }
}
