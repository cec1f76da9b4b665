/// `figures.replay`, from stats to booking-intake: republish the settled bookings of some parts, to rebuild the
/// statistics. The last part comes first.
public struct RebuildRequest: Codable, Sendable, Equatable {
    /// How many booking numbers a part has. Part n begins at n times this. A part always fits into one message, however
    /// long its texts are.
    public static let partSize = 32
    /// The parts of a ``SettledChunk``.
    public static let partsOfChunk = SettledChunk.size / partSize

    /// The generation of the statistics being rebuilt. Every part carries it back.
    public let generation: Int
    /// The first part, from 0.
    public let first: Int
    /// The last part, not before the first.
    public let last: Int

    /// A range of parts for a generation.
    public init(generation: Int, first: Int, last: Int) {
        self.generation = generation
        self.first = first
        self.last = last
    }

    /// Reads a body; throws also for a range that is impossible.
    public static func read(_ body: [UInt8]) throws(Unreadable) -> RebuildRequest {
        let request = try JSON.decode(RebuildRequest.self, from: body)
        guard request.first >= 0, request.last >= request.first, request.last.isPosition else {
            throw Unreadable(.unexpectedFields, "first and last are not a valid range of parts")
        }
        return request
    }
}

/// `booking.replayed`, from booking-intake to stats and candy-accounting: the settled bookings of a part.
public struct RebuildBookings: Codable, Sendable, Equatable {
    /// As in the ``RebuildRequest``.
    public let generation: Int
    /// The part's number, from 0.
    public let part: Int
    /// The latest outcome of each booking, without names, addresses and problems.
    public let outcomes: [BookingOutcome]
    /// How many parts before this one have no bookings, and get no message of their own; nil for none.
    package var skipped: Int?

    /// The outcomes of a part.
    public init(generation: Int, part: Int, outcomes: [BookingOutcome]) {
        self.generation = generation
        self.part = part
        self.outcomes = outcomes
    }

    /// Reads a body; also throws for numbers that are out of range.
    public static func read(_ body: [UInt8]) throws(Unreadable) -> RebuildBookings { try decodeInRange(body) }
}

/// `candy.replayed`, from candy-accounting to stats: the candies of a part, an empty list where nobody gets any.
public struct RebuildCandies: Codable, Sendable, Equatable {
    /// As in the ``RebuildRequest``.
    public let generation: Int
    /// The part's number, from 0.
    public let part: Int
    /// The candies of its confirmed bookings.
    public let candies: [CandyAccounted]
    /// As in the ``RebuildBookings``.
    package var skipped: Int?

    /// The candies of a part.
    public init(generation: Int, part: Int, candies: [CandyAccounted]) {
        self.generation = generation
        self.part = part
        self.candies = candies
    }

    /// Reads a body; also throws for numbers that are out of range.
    public static func read(_ body: [UInt8]) throws(Unreadable) -> RebuildCandies { try decodeInRange(body) }
}
