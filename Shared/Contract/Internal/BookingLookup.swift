/// One entry of the field `batch` of `query.booking`, with which notifier checks many mails in one query.
package struct BookingLookup: FieldTable {
    package var requestID = ""
    /// If set, the result includes the booking's trip, as with `with_trip` and `trip_at`.
    package var tripAt: Timestamp?

    /// The maximum number of entries in a batch. As many ordinary bookings fit into one reply.
    package static let maxBatchSize = 48

    package init() {}

    package init(_ requestID: String, tripAt: Timestamp? = nil) {
        self.requestID = requestID
        self.tripAt = tripAt
    }

    package static let fields = [
        MessageField("request_id", required: \Self.requestID, Rules.requestID),
        MessageField(
            "trip_at", \Self.tripAt, Rules.anyTime, "Adds the booking's trip, as `with_trip` and `trip_at` do."),
    ]
}

/// The reply to a `query.booking` with a `batch`.
package struct BookingLookupResults: Codable, Sendable {
    package struct Result: Codable, Sendable {
        /// Nil if the booking is unknown or pending.
        package let booking: BookingOutcome?

        package init(_ booking: BookingOutcome?) { self.booking = booking }
    }

    /// The results for as many of the first entries as fit into the reply.
    package let results: [Result]

    /// The database's time of the lookups. Nil if no booking was found.
    package let at: Timestamp?

    package init(_ results: [Result], at time: Timestamp? = nil) {
        self.results = results
        at = time
    }
}

extension BookingQuery {
    /// The query for one lookup, without a batch.
    package init(_ lookup: BookingLookup) {
        self.init(requestID: lookup.requestID)
        withTrip = lookup.tripAt == nil ? nil : true
        tripAt = lookup.tripAt
    }
}
