/// The query `query.alike`, which finds stored bookings that resemble the rows of an import. `bookings import` sends
/// it, so that a row that was corrected since the last import is not booked twice.
package struct AlikeQuery: Codable, Sendable, Equatable {
    /// The maximum number of rows in one query.
    package static let mostRows = 100

    /// The fields of an imported row that are compared with the stored bookings.
    package struct Row: Codable, Sendable, Equatable {
        /// The passenger's name, which may differ from a matching booking's name by typos or missing words.
        package let passengerName: String
        /// The passenger's age in years, which may differ from a matching booking's age by one year.
        package let passengerAge: Int
        /// The customer's e-mail address.
        package let email: String
        /// The name of the row's destination.
        package let destination: String
        /// The id of the row's flight; nil if the row has none.
        package let flightID: String?
        /// For a backfill, the time at which another system confirmed the booking; nil for a new request.
        package let confirmedAt: Timestamp?

        /// Creates a row from a request that is about to be booked, or backfilled if `confirmedAt` is set.
        package init(_ request: BookingRequest, confirmedAt: Timestamp? = nil) {
            passengerName = request.passengerName
            passengerAge = request.passengerAge
            email = request.email
            destination = request.destination
            flightID = request.flightID
            self.confirmedAt = confirmedAt
        }

        static let fieldNames = CodingKeys.allCases.map(\.rawValue)

        /// Parses a row, whose values need not be valid for a request. Returns nil if a required field is missing, or a
        /// field has the wrong type.
        fileprivate static func read(_ object: JSON.Object) -> Row? {
            var fields = Fields(object, named: fieldNames)
            var request = BookingRequest()
            request.passengerName = fields.required("passenger_name", Rules.anyText) ?? ""
            request.passengerAge = fields.required("passenger_age", Rules.position) ?? 0
            request.email = fields.required("email", Rules.anyText) ?? ""
            request.destination = fields.required("destination", Rules.anyText) ?? ""
            request.flightID = fields.optional("flight_id", Rules.anyText)
            let confirmedAt = fields.optional("confirmed_at", Rules.time)
            return fields.allProblems.isEmpty ? Row(request, confirmedAt: confirmedAt) : nil
        }

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case passengerName = "passenger_name"
            case passengerAge = "passenger_age"
            case email
            case destination
            case flightID = "flight_id"
            case confirmedAt = "confirmed_at"
        }

        /// Returns whether a booking with this name and age may be for the row's passenger. The comparison tolerates a
        /// misspelled or incomplete name, and an age that differs by one year. The caller compares the address and the
        /// destination.
        package func mayBe(_ name: String, aged age: Int) -> Bool {
            func words(_ text: String) -> [String] {
                text.split(whereSeparator: \.isWhitespace).map { Text.folded(String($0)) }
            }
            let bookedWords = words(name)
            let rowWords = words(passengerName)
            let (short, long) = bookedWords.count <= rowWords.count ? (bookedWords, rowWords) : (rowWords, bookedWords)
            return abs(age - passengerAge) <= 1
                && short.allSatisfy { word in long.contains { Text.isNearly(word, $0) } }
        }
    }

    /// The rows to look up, at most ``mostRows``.
    package let rows: [Row]

    /// Creates a query for these rows. Split longer lists into queries of at most ``mostRows`` rows.
    package init(_ rows: [Row]) { self.rows = rows }

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a row is invalid, or if there are too many rows.
    package static func read(_ body: [UInt8]) throws(CommandError) -> AlikeQuery {
        var fields = try Fields.of(body, named: ["rows"])
        let values = fields["rows"]?.array
        let query = AlikeQuery(values?.compactMap { $0.object.flatMap(Row.read) } ?? [])
        if query.rows.count != values?.count || !query.isInRange {
            fields.report("rows", "must be up to \(mostRows) rows", .malformed)
        }
        return try fields.result(query)
    }
}

/// The reply to `query.alike`: the stored bookings that resemble the rows.
package struct AlikeAnswer: Codable, Sendable, Equatable {
    /// A stored booking that resembles a row.
    package struct Booking: Codable, Sendable, Equatable {
        /// The index of the row in the query, from 0.
        package let row: Int
        /// The request id of the stored booking.
        package let requestID: String
        /// The booking number of the stored booking.
        package let bookingNumber: Int
        /// The passenger's name in the stored booking.
        package let passengerName: String

        /// Creates a match between the row at the index `row` and a stored booking.
        package init(row: Int, requestID: String, bookingNumber: Int, passengerName: String) {
            self.row = row
            self.requestID = requestID
            self.bookingNumber = bookingNumber
            self.passengerName = passengerName
        }

        private enum CodingKeys: String, CodingKey {
            case row
            case requestID = "request_id"
            case bookingNumber = "booking_number"
            case passengerName = "passenger_name"
        }
    }

    /// The matches, sorted by row. A row can have several matches.
    package let bookings: [Booking]

    /// Creates a reply from matches that are already sorted by row.
    package init(bookings: [Booking]) { self.bookings = bookings }
}
