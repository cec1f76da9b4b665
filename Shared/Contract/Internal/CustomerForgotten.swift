/// The message `customer.forgotten`, from booking-intake to dead-letter. It contains the decision of an erasure, so
/// that dead-letter can purge the person's dead letters and reply to `customer.forget`.
package struct CustomerForgotten: Codable, Sendable, Equatable {
    /// The maximum size of the message in bytes. It exceeds that of other messages, because a dead letter can be judged
    /// only with the ids of all erased bookings.
    package static let maxSize = 1 << 20

    /// The e-mail address to search for in the dead letters; empty if the command had none.
    package let email: String
    /// The number of erased bookings.
    package let bookings: Int
    /// The request ids of the confirmed bookings whose flights have not departed.
    package var upcoming: [String]?
    /// The request ids of the person's pending bookings, which were not erased.
    package var pending: [String]?
    /// The request ids of the bookings that may be the person's, and were not erased.
    package var related: [String]?
    /// The request ids of the erased bookings; only the newest if not all ids fit into the reply.
    package var emptied: [String]?
    /// The request ids of the further erased bookings that the person's dead letters may mention.
    package var erasedBefore: [String]?
    /// The addresses that the erased bookings have had.
    package var addresses: [AddressHash]?
    /// The sender of the command; nil in a waiting message of release 1.4, for which no dead letter is purged.
    package var by: String?
    package var isPreview: Bool?
    /// Whether the ``upcoming`` bookings were erased too.
    package var isForced: Bool?
    /// Whether other people may use the address too.
    package var isAddressShared: Bool?
    /// Identifies the erasure in ``ErasureCompleted``. This property and ``decidedAt`` are nil up to release 2.0.
    package var erasure: String?
    /// No message that first failed after this time is purged.
    package var decidedAt: Timestamp?
    /// If not all ids fit into the message, the lowest booking number that the message covers.
    package var firstBooking: Int?
    /// Set if the erasure is already complete, so that only its reply is repeated: the number of purged dead letters.
    package var purged: Int?

    package init(email: String, bookings: Int) {
        self.email = email
        self.bookings = bookings
    }

    package static func read(_ body: [UInt8]) throws(Unreadable) -> Self { try decodeInRange(body, limit: maxSize) }

    private enum CodingKeys: String, CodingKey {
        case email, bookings, upcoming, pending, related, emptied, addresses, by, erasure, purged
        case erasedBefore = "erased_before"
        case isPreview = "preview"
        case isForced = "force"
        case isAddressShared = "shared_address"
        case decidedAt = "decided_at"
        case firstBooking = "first_booking"
    }
}

/// The message `erasure.completed`, with which dead-letter reports that nothing remains of the bookings in a
/// ``CustomerForgotten``.
package struct ErasureCompleted: Codable, Sendable, Equatable {
    /// See ``CustomerForgotten/erasure``.
    package let erasure: String
    /// The number of purged dead letters.
    package let purged: Int
    /// See ``CustomerForgotten/firstBooking``.
    package let firstBooking: Int?

    package init(erasure: String, purged: Int, firstBooking: Int?) {
        self.erasure = erasure
        self.purged = purged
        self.firstBooking = firstBooking
    }

    private enum CodingKeys: String, CodingKey {
        case erasure, purged
        case firstBooking = "first_booking"
    }
}
