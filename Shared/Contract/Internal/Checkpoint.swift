/// Counts and sums of the settled bookings in one chunk of booking numbers. They are used to reconcile stats with
/// booking-intake.
///
/// Prices and times are summed as remainders. That keeps a chunk's sums exact in Lua, whose numbers are doubles, and
/// still detects different bookings with the same numbers.
public struct SettledChunk: Codable, Sendable, Equatable {
    /// How many booking numbers a chunk has. Chunk n begins at n times this.
    public static let size = 32_768
    /// Prices and times are divided by this.
    public static let divisor = 4_294_967_296

    /// From 0.
    public let chunk: Int
    /// Bookings that were confirmed, cancelled ones included.
    public let confirmed: Int
    /// Rejected requests.
    public let rejected: Int
    /// Cancelled bookings.
    public let cancelled: Int
    /// The sum of the total prices, each modulo ``divisor``.
    public let prices: Int
    /// The sum of the times of outcomes and cancellations in milliseconds since 1970, each modulo ``divisor``.
    public let times: Int
    /// The latest of these times; nil where nothing is settled or it isn't known.
    public let changedAt: Timestamp?
    /// The passengers of confirmed bookings by age, from 0 up.
    public let ages: [Int]
    /// When the first of those bookings was confirmed; nil where there is none.
    public let confirmedFrom: Timestamp?

    /// A chunk's counts and sums.
    public init(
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

    /// Passengers younger than `age`.
    public func passengers(youngerThan age: Int) -> Int { ages.prefix(age).reduce(0, +) }

    /// Whether both have the same counts and sums.
    public func agrees(with other: SettledChunk) -> Bool {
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

/// `figures.settled`: how much is settled in PostgreSQL, sent every few seconds for reconciliation. Stats gets it from
/// booking-intake, and again through candy-accounting as `figures.checkpoint`.
public struct FiguresCheckpoint: Codable, Sendable, Equatable {
    /// Grows by one with each checkpoint.
    public let checkpoint: Int
    /// By the database's clock, before anything was counted.
    public let madeAt: Timestamp
    /// The highest booking number there is, 0 for none.
    public let lastBooking: Int
    /// The backlog of stats or of candy-accounting at that time, whichever is greater.
    public let eventsWaiting: Int
    /// The newest chunk, and another one in turn.
    public let chunks: [SettledChunk]
    /// Passengers younger than this get candies; added by candy-accounting.
    public var candyMaxAge: Int?
    /// The latest gaps in the booking numbers. Whatever was counted in one is lost in PostgreSQL.
    package var gaps: [NumberGap]?
    /// When booking-intake last found that PostgreSQL had gone back in time.
    package var wentBackAt: Timestamp?
    /// The database's currency; absent if a release up to 0.5 has made or forwarded the checkpoint.
    package var currency: String?

    /// A checkpoint.
    public init(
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
    }
}

/// The query `query.settled`, which `stats verify` asks.
public struct SettledQuery: TableMessage, Decodable {
    /// From 0.
    public var chunk = 0

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(chunk: Int) { self.chunk = chunk }

    /// Its fields.
    public static let fields = [MessageField("chunk", required: \Self.chunk, Rules.chunk)]
}

/// The reply to `query.settled`.
public struct SettledAnswer: Codable, Sendable, Equatable {
    /// The highest booking number there is, 0 for none.
    public let lastBooking: Int
    /// The chunk asked for.
    public let settled: SettledChunk
    /// The next chunk that has bookings. Nil if there is none, and from releases up to 0.3.
    package var nextChunk: Int?

    /// A chunk as it is now.
    public init(lastBooking: Int, settled: SettledChunk) {
        self.lastBooking = lastBooking
        self.settled = settled
    }

    private enum CodingKeys: String, CodingKey {
        case lastBooking = "last_booking"
        case settled
        case nextChunk = "next_chunk"
    }
}
