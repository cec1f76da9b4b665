import CarameloContract

/// A stored booking or rejected request.
typealias StoredRequest = AlikeAnswer.Booking

extension StoredRequest {
    /// The present values, and the earlier values that a row may have.
    var versions: [Ticket] { [ticket, original, closest].compactMap(\.self) }

    /// An erased name and address equal any value, so they do not show whose booking it is.
    var isErased: Bool { ticket.name == nil }

    /// The booking in its present state. If it has been exchanged, that is its replacement, for which this booking's
    /// values count as earlier values.
    func continued(in result: AlikeAnswer.Result) -> StoredRequest {
        guard var replacement = result.replacements?[requestID] else { return self }
        replacement.original = original ?? ticket
        replacement.closest = closest
        return replacement
    }
}

extension ImportRow {
    /// Whether a stored request has the row's values, or had them before it was changed.
    func wasRequested(as stored: StoredRequest) -> Bool {
        stored.versions.contains { identity.ticket.differences(from: $0).isEmpty }
    }

    /// The names of the row's values that a booking does not have now. Spelling does not count.
    func differences(from booking: StoredRequest) -> [String] {
        var fields = identity.ticket.differences(from: booking.ticket)
        if let own = request.phone, let stored = booking.phone, own.filter(\.isNumber) != stored.filter(\.isNumber) {
            fields.append("phone number")
        }
        if let own = request.language, let stored = booking.language, own != stored { fields.append("language") }
        return fields
    }
}
