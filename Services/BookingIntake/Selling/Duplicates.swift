import CarameloContract
import CarameloPostgres

/// A message that creates one booking.
protocol BookingSource {
    /// Whether the booking was created by a message with the same contents.
    func matches(_ booking: StoredBooking) -> Bool
}

/// Decides whether a message with a stored request id is a duplicate, or reuses the id for another booking. The rule
/// applies to requests, group members and records. A message is a duplicate if its contents match the booking, and its
/// sender may see the booking.
///
/// The rule only selects the reply. In both cases, the unique index on `request_id` prevents a second booking.
enum Duplicates {
    /// Whether a message with the request id of a stored booking is a duplicate. The caller refuses any other such
    /// message with `request_id_reused`.
    static func isDuplicate(
        _ message: some BookingSource, from sender: String, of booking: StoredBooking,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Bool {
        guard message.matches(booking) else { return false }
        guard let owner = booking.publisher, owner != sender else { return true }
        // The sender's name differs from the owner's. After an erasure, too few fields remain to rule out that the
        // contents match by coincidence.
        if booking.isErased || booking.hasErasedHash { return false }
        // If the owner's name is not a broker login, the sender may still be the owner: a client library's default
        // `app_id` can change with the library's version. The table is queried directly, because ``Logins`` learns of
        // the logins that other replicas have stored only after some seconds.
        let isOwnerUnverified = try connection.run("SELECT 1 FROM logins WHERE name = \(owner)").isEmpty
        return isOwnerUnverified
    }
}

extension ReceivedRequest: BookingSource {
    /// Compares the request with the stored hash, including the hashes that earlier releases computed. If no hash
    /// matches, compares the request with the booking's columns.
    func matches(_ booking: StoredBooking) -> Bool {
        if booking.isRecord { return false }
        return matchesHash(of: booking)
            || matchesHashWithStoredDeadline(of: booking)
            || matchesHashWithoutFieldAliases(of: booking)
            || matchesHashOfFirstRelease(of: booking)
            || matchesColumns(of: booking)
    }

    /// The usual case: all hashed fields are equal.
    private func matchesHash(of booking: StoredBooking) -> Bool { booking.request.contentHash == contentHash }

    /// Only `expires_at` differs. A duplicate may have another deadline, but the deadline is part of the hash, so the
    /// request is hashed again with the stored deadline.
    private func matchesHashWithStoredDeadline(of booking: StoredBooking) -> Bool {
        booking.request.contentHash == contentHash(expiringAt: booking.request.expiresAt)
    }

    /// A release up to 0.3 stored the booking. These releases did not read fields under other spellings, such as
    /// `hasPet` for `has_pet`, so their hash omits such fields.
    private func matchesHashWithoutFieldAliases(of booking: StoredBooking) -> Bool {
        !booking.request.hashIncludesFieldAliases && booking.request.contentHash == literalHash
    }

    /// Release 0.1 stored the booking, which therefore has no publisher. That release accepted a blank name, and hashed
    /// it as a valid value.
    private func matchesHashOfFirstRelease(of booking: StoredBooking) -> Bool {
        booking.publisher == nil && booking.request.contentHash == formerHash
    }

    /// Compares the fields one by one, for the bookings whose hash cannot be reproduced. Either an erasure has removed
    /// the hash, or the hash includes a deadline that is not stored: an invalid deadline, or any deadline that a
    /// release up to 0.4 received.
    private func matchesColumns(of booking: StoredBooking) -> Bool {
        let storedProblems = booking.request.problems.flatMap(StoredProblems.read) ?? []
        let invalidFields = Self.hashedFields(in: storedProblems)
        if !booking.hasErasedHash {
            // Invalid values are hashed, but not stored in the columns. For an invalid request the hash is therefore
            // authoritative, unless the deadline is among the invalid values.
            guard invalidFields.isEmpty || storedProblems.contains(where: { $0.field == "expires_at" }) else {
                return false
            }
            let email = booking.originalDetails.email
            guard haveSameBytes(email?.lowercased(), contents.email?.lowercased()) else { return false }
        }
        guard booking.wasRequested(name: contents.passengerName, age: contents.passengerAge, to: contents.destination),
            booking.hasPet == contents.hasPet, booking.hasPromotion == contents.hasPromotion,
            haveSameBytes(booking.originalDetails.flightID, contents.flightID)
                || booking.mayHaveLostTexts && booking.flightID == nil
        else { return false }
        return invalidFields == Self.hashedFields(in: problems)
    }

    /// The invalid fields in which a duplicate must equal the original. The problems that are found only when a
    /// request is stored do not count.
    private static func hashedFields(in problems: [Problem]) -> Set<String> {
        let parsed = problems.filter {
            ![SaleSettings.missingFlight, .unusableAddress, .promotionNotInTerms].contains($0)
        }
        return BookingRequest.comparedNames.intersection(parsed.map(\.field))
    }
}

extension BookingRecord: BookingSource {
    func matches(_ booking: StoredBooking) -> Bool {
        guard booking.isRecord else { return false }
        if booking.hasErasedHash { return matchesColumns(ofErased: booking) }
        let storedHash = booking.request.contentHash
        // As with requests, a duplicate may have another `expires_at`.
        var original = request
        original.expiresAt = booking.request.expiresAt
        let hashWithStoredDeadline = BookingRecord(request: original, confirmedAt: confirmedAt, price: price)
            .contentHash
        let matchesHash = storedHash == contentHash || storedHash == hashWithStoredDeadline
        // Releases since 0.4 store only records whose hashed fields are valid.
        if booking.request.hashIncludesFieldAliases {
            return matchesHash && BookingRequest.comparedNames.isDisjoint(with: problems.map(\.field))
        }
        // Releases up to 0.3 did not read fields under other spellings. Such fields may be invalid, and are missing
        // from the stored hash.
        return matchesHash || storedHash == literalHash
    }

    /// Compares the fields that remain after an erasure has removed the hash.
    private func matchesColumns(ofErased booking: StoredBooking) -> Bool {
        booking.wasRequested(name: request.passengerName, age: request.passengerAge, to: request.destination)
            && booking.decision?.at == confirmedAt && booking.decision?.totalPrice == price.total
    }
}

extension StoredBooking {
    fileprivate var hasErasedHash: Bool { request.contentHash == Self.erasedHash }

    /// Whether an erasure may have removed an unregistered destination or flight.
    fileprivate var mayHaveLostTexts: Bool { booking.isErased && booking.status == .rejected }

    /// Whether the booking was requested with these values. An erased or missing name matches any name.
    fileprivate func wasRequested(name: String?, age: Int?, to destination: String?) -> Bool {
        let requestedName = originalDetails.passengerName
        let matchesName = requestedName == nil || haveSameBytes(requestedName, name)
        let matchesDestination = booking.destination == destination || mayHaveLostTexts && booking.destination == nil
        return matchesName && booking.passengerAge == age && matchesDestination
    }
}

/// Compares strings byte by byte, as the hash does. `==` would treat different Unicode forms of a letter as equal.
private func haveSameBytes(_ left: String?, _ right: String?) -> Bool {
    left.map(StoredKey.init) == right.map(StoredKey.init)
}
