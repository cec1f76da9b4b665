import CarameloContract
import CarameloPostgres

// The rule for duplicates of requests, group members and records: the compared fields are the same,
// and the sender may see the booking. Duplicate or not, the unique id keeps a message from booking anything again.

/// A message that creates one booking.
protocol BookingSource {
    /// Whether the booking was created with these contents.
    func matches(_ booking: StoredBooking) -> Bool
}

extension PostgresConnection {
    /// Whether a message with the id of a stored booking is a duplicate. If not, it is `request_id_reused`.
    func isDuplicate(
        _ message: some BookingSource, from sender: String, of booking: StoredBooking
    ) throws(PostgresError) -> Bool {
        guard message.matches(booking) else { return false }
        guard let owner = booking.publisher, owner != sender else { return true }
        // Too little is left of an erased booking to rule out a coincidence.
        if booking.isErased || booking.hasErasedHash { return false }
        // An unverified name proves nothing: a library's default `app_id` can change with its version. ``Logins`` is
        // not used here, because it learns of another replica's logins seconds late.
        return try run("SELECT 1 FROM logins WHERE name = \(owner)").isEmpty
    }
}

extension ReceivedRequest: BookingSource {
    func matches(_ booking: StoredBooking) -> Bool {
        if booking.isRecord { return false }
        let stored = booking.request.contentHash
        return stored == contentHash || stored == contentHash(expiringAt: booking.request.expiresAt)
            || !booking.request.hashIncludesFieldAliases && stored == literalHash
            || booking.publisher == nil && stored == formerHash
            || matchesColumns(of: booking)
    }

    /// Compares without the hash. The hash may be erased, or contain a deadline that is not stored: an invalid
    /// deadline, or any deadline that a release up to 0.4 has received.
    private func matchesColumns(of booking: StoredBooking) -> Bool {
        let invalid = Set((booking.request.problems.flatMap(StoredProblems.read) ?? []).map(\.field))
        if !booking.hasErasedHash {
            // The columns lack invalid values, so the hash decides about those wherever it can.
            guard invalid.isEmpty || invalid.contains("expires_at") else { return false }
            let email = booking.originalDetails.email
            guard isSame(email?.lowercased(), contents.email?.lowercased()) else { return false }
        }
        let flight = booking.originalDetails.flightID
        return booking.agrees(name: contents.passengerName, age: contents.passengerAge, to: contents.destination)
            && booking.hasPet == contents.hasPet && booking.hasPromotion == contents.hasPromotion
            && isSame(flight, contents.flightID)
            && invalid.symmetricDifference(problems.map(\.field)).isSubset(of: BookingRequest.uncomparedNames)
    }
}

extension BookingRecord: BookingSource {
    func matches(_ booking: StoredBooking) -> Bool {
        guard booking.isRecord else { return false }
        if booking.hasErasedHash {
            return booking.agrees(name: request.passengerName, age: request.passengerAge, to: request.destination)
                && booking.decision?.at == confirmedAt && booking.decision?.totalPrice == price.total
        }
        var original = request
        original.expiresAt = booking.request.expiresAt
        let hashes = [
            contentHash, BookingRecord(request: original, confirmedAt: confirmedAt, price: price).contentHash,
        ]
        if booking.request.hashIncludesFieldAliases {
            return problems.isEmpty && hashes.contains(booking.request.contentHash)
        }
        return hashes.contains(booking.request.contentHash) || booking.request.contentHash == literalHash
    }
}

extension StoredBooking {
    /// The `content_hash` of a booking or a group after an erasure. The original hash would confirm a guess of the name
    /// and address. A duplicate is then recognised by the fields that are left.
    static let erasedHash = 0

    fileprivate var hasErasedHash: Bool { request.contentHash == Self.erasedHash }

    /// Compares the values of the request. A name that is erased agrees with any name.
    fileprivate func agrees(name: String?, age: Int?, to destination: String?) -> Bool {
        let requested = originalDetails.passengerName
        return (requested == nil || isSame(requested, name)) && booking.passengerAge == age
            && booking.destination == destination
    }
}

/// Compares by bytes, as the hash does.
private func isSame(_ left: String?, _ right: String?) -> Bool { left.map(StoredKey.init) == right.map(StoredKey.init) }
