/// The query `query.alike`: which rows of an import look like existing bookings? `bookings import` sends it, so that a
/// row that was corrected since the last import is not booked twice.
public struct AlikeQuery: Codable, Sendable, Equatable {
    /// The maximum number of rows in one query.
    public static let mostRows = 100

    /// A row.
    public struct Row: Codable, Sendable, Equatable {
        /// Its passenger.
        public let passengerName: String
        /// The passenger's age.
        public let passengerAge: Int
        /// The customer's address.
        public let email: String
        /// Where it goes.
        public let destination: String
        /// The flight, where it has one.
        public let flightID: String?
        /// When another system has confirmed it; nil for a request.
        public let confirmedAt: Timestamp?

        /// A row that is about to be booked or backfilled.
        public init(_ request: BookingRequest, confirmedAt: Timestamp? = nil) {
            passengerName = request.passengerName
            passengerAge = request.passengerAge
            email = request.email
            destination = request.destination
            flightID = request.flightID
            self.confirmedAt = confirmedAt
        }

        static let fieldNames = CodingKeys.allCases.map(\.rawValue)

        /// Reads a row, whose values need not be those of a valid request; nil if one is missing or of another type.
        fileprivate static func read(_ object: JSON.Object) -> Row? {
            var fields = Fields(object, named: fieldNames)
            var request = BookingRequest()
            request.passengerName = fields.required("passenger_name", Rules.anyText) ?? ""
            request.passengerAge = fields.required("passenger_age", Rules.position) ?? 0
            request.email = fields.required("email", Rules.anyText) ?? ""
            request.destination = fields.required("destination", Rules.anyText) ?? ""
            request.flightID = fields.optional("flight_id", Rules.anyText)
            let confirmedAt = fields.optional("confirmed_at", Rules.time)
            return fields.problems.isEmpty ? Row(request, confirmedAt: confirmedAt) : nil
        }

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case passengerName = "passenger_name"
            case passengerAge = "passenger_age"
            case email
            case destination
            case flightID = "flight_id"
            case confirmedAt = "confirmed_at"
        }

        /// Whether a booking with the same address and destination may be for this passenger. It allows for a
        /// misspelled or incomplete name, and for a birthday in between.
        public func mayBe(_ name: String, aged age: Int) -> Bool {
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

    /// The rows, ``mostRows`` at most.
    public let rows: [Row]

    /// Asks about rows.
    public init(_ rows: [Row]) { self.rows = rows }

    /// Reads a body.
    public static func read(_ body: [UInt8]) throws(CommandError) -> AlikeQuery {
        let values = (try? Fields.of(body, named: ["rows"]))?["rows"]?.array
        let query = AlikeQuery(values?.compactMap { $0.object.flatMap(Row.read) } ?? [])
        guard query.rows.count == values?.count, query.isInRange else {
            throw .invalid([Problem(field: "rows", problem: "must be up to \(mostRows) rows", code: .malformed)])
        }
        return query
    }
}

/// The reply to `query.alike`.
public struct AlikeAnswer: Codable, Sendable, Equatable {
    /// A booking that is there already.
    public struct Booking: Codable, Sendable, Equatable {
        /// The index of the row that looks like it, from 0.
        public let row: Int
        /// Its request.
        public let requestID: String
        /// Its number.
        public let bookingNumber: Int
        /// Its passenger.
        public let passengerName: String

        /// A booking that a row looks like.
        public init(row: Int, requestID: String, bookingNumber: Int, passengerName: String) {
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

    /// By row; a row may look like several.
    public let bookings: [Booking]

    /// The bookings that were found.
    public init(bookings: [Booking]) { self.bookings = bookings }
}
