/// The message `figures.replay`, with which stats asks booking-intake to republish outcomes for a rebuild of the
/// statistics.
///
/// The booking numbers are divided into parts of ``partSize`` numbers. The requested parts are published in descending
/// order.
package struct RebuildRequest: Codable, Sendable, Equatable {
    /// The number of booking numbers in a part. Part `n` begins at the booking number `n * partSize`. A part always
    /// fits into one message, however long its texts are.
    package static let partSize = 32
    /// The number of parts in a ``SettledChunk``.
    package static let partsOfChunk = SettledChunk.size / partSize

    /// The generation of the statistics that is being rebuilt. Each republished part repeats it.
    package let generation: Int
    /// The index of the first part, from 0.
    package let first: Int
    /// The index of the last part, which is included and must not be less than ``first``.
    package let last: Int

    /// Creates a request for the parts `first...last`. The range is not validated here.
    package init(generation: Int, first: Int, last: Int) {
        self.generation = generation
        self.first = first
        self.last = last
    }

    /// Decodes a message body.
    /// - Throws: ``Unreadable`` if the body cannot be decoded, or if the range of parts is invalid.
    package static func read(_ body: [UInt8]) throws(Unreadable) -> RebuildRequest {
        let request = try JSON.decode(RebuildRequest.self, from: body)
        guard request.first >= 0, request.last >= request.first, request.last.isPosition else {
            throw Unreadable(.unexpectedFields, "first and last are not a valid range of parts")
        }
        return request
    }
}

/// The message `booking.replayed`, from booking-intake to stats and candy-accounting. It has the outcomes of one part
/// of a ``RebuildRequest``.
package struct RebuildBookings: Codable, Sendable, Equatable {
    /// The ``RebuildRequest/generation`` of the request.
    package let generation: Int
    /// The index of the part, from 0.
    package let part: Int
    /// The latest outcome of each booking, without names, addresses and problems.
    package let outcomes: [BookingOutcome]
    /// The number of directly preceding parts that have no bookings, and for which no message is sent; nil for none.
    package var skipped: Int?

    /// Creates the message for one part, without skipped parts.
    package init(generation: Int, part: Int, outcomes: [BookingOutcome]) {
        self.generation = generation
        self.part = part
        self.outcomes = outcomes
    }

    /// Decodes a message body.
    /// - Throws: ``Unreadable`` if the body cannot be decoded, or if a number is out of range.
    package static func read(_ body: [UInt8]) throws(Unreadable) -> RebuildBookings { try decodeInRange(body) }
}

/// The message `candy.replayed`, from candy-accounting to stats. It has the candies of one part of a
/// ``RebuildRequest``.
package struct RebuildCandies: Codable, Sendable, Equatable {
    /// The ``RebuildRequest/generation`` of the request.
    package let generation: Int
    /// The index of the part, from 0.
    package let part: Int
    /// The candies of the part's confirmed bookings; empty if no passenger gets candies.
    package let candies: [CandyAccounted]
    /// The number of skipped parts, copied from the ``RebuildBookings``.
    package var skipped: Int?

    /// Creates the message for one part, without skipped parts.
    package init(generation: Int, part: Int, candies: [CandyAccounted]) {
        self.generation = generation
        self.part = part
        self.candies = candies
    }

    /// Decodes a message body.
    /// - Throws: ``Unreadable`` if the body cannot be decoded, or if a number is out of range.
    package static func read(_ body: [UInt8]) throws(Unreadable) -> RebuildCandies { try decodeInRange(body) }
}
