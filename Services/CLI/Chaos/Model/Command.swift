/// A command that is sent to the system under test.
package enum Command: Sendable, Hashable {
    /// A `booking.request`, valid or not, with a usable request id.
    case request(SentRequest)
    /// A `booking.cancel` for a request id.
    case cancel(String)
    /// A `booking.record`.
    case record(SentRecord)
    /// A `booking.group`.
    case group(SentGroup)
    /// A `booking.group_cancel`.
    case cancelGroup(SentGroup)
    /// A `booking.change`.
    case change(SentChange)
    /// A `booking.comment` on a booking.
    case comment(String, text: String)
    /// A `destination.set`.
    case set(DestinationChange)
    /// A `flight.cancel`, which moves passengers to the flights in `moveTo` as long as these have free seats.
    case end(flight: String, moveTo: [String], force: Bool = false)
    /// A `flight.schedule`.
    case schedule(FlightChange)
    /// A command that is part of a ``Trip``.
    case trip(TripCommand)
    /// Bytes that are not a message. Sent as `booking.request` or `booking.cancel`, they become a dead letter at once.
    case unreadable([UInt8])

    /// The bytes to publish.
    package var body: [UInt8] {
        switch self {
        case .request(let request): request.body
        case .record(let record): record.body
        case .group(let group): group.body
        case .cancelGroup(let group): Array("{\"group_id\": \(Value.quoted(group.id))}".utf8)
        case .cancel(let id): Array("{\"request_id\": \(Value.quoted(id))}".utf8)
        case .change(let change): change.body
        case .comment(let id, let text):
            Array("{\"request_id\": \(Value.quoted(id)), \"text\": \(Value.quoted(text))}".utf8)
        case .end(let flight, let others, let force):
            Array(
                """
                {"flight_id": \(Value.quoted(flight))\(others.isEmpty ? "" : ", \"move_to\": " + Value.oneOrList(others))\
                \(force ? ", \"force\": true" : "")}
                """.utf8)
        case .set(let change): change.body
        case .schedule(let change): change.body
        case .trip(let command): command.body
        case .unreadable(let body): body
        }
    }

    /// The ids of the booking requests that this command makes, changes, comments on or cancels.
    package var requestIDs: [String] {
        switch self {
        case .request(let request): [request.id]
        case .record(let record): [record.request.id]
        case .group(let group), .cancelGroup(let group): group.requests.map(\.id)
        case .change(let change): [change.id]
        case .cancel(let id), .comment(let id, _): [id]
        case .trip(let command): command.requestIDs
        case .set, .schedule, .end, .unreadable: []
        }
    }

    /// The ids of the new bookings that the command requests.
    package var requestedBookings: [String] {
        switch self {
        case .request, .group: requestIDs
        case .trip(let command): command.requestedBookings
        case .record, .cancelGroup, .change, .cancel, .comment, .set, .schedule, .end, .unreadable: []
        }
    }
}

/// A `booking.request`, valid or not, with a usable request id.
package struct SentRequest: Sendable, Hashable {
    package var id: String
    /// All fields except `request_id`, by their names in the message.
    package var fields: [String: Value]
    /// The amounts of the replaced booking, if the exchange has `keep_fare`.
    package var keptFare: Amounts?

    package init(id: String, fields: [String: Value]) {
        self.id = id
        self.fields = fields
    }

    package var body: [UInt8] { body(with: [:]) }

    fileprivate func body(with more: [String: Value]) -> [UInt8] {
        let all = fields.merging(more) { $1 }
        let members = all.sorted { $0.key < $1.key }.map { Value.quoted($0.key) + ": " + $0.value.json }
        return Array(("{" + (["\"request_id\": " + Value.quoted(id)] + members).joined(separator: ", ") + "}").utf8)
    }
}

/// A `booking.group` whose requests belong to no other command. The tests never send different groups with the same id.
package struct SentGroup: Sendable, Hashable {
    package var id: String
    package var requests: [SentRequest]

    package init(id: String, _ requests: [SentRequest]) {
        self.id = id
        self.requests = requests
    }

    package var body: [UInt8] {
        let members = requests.map { String(decoding: $0.body, as: UTF8.self) }.joined(separator: ", ")
        return Array("{\"group_id\": \(Value.quoted(id)), \"requests\": [\(members)]}".utf8)
    }
}

/// The publishers that send the commands. The report of each publisher is checked as well.
package enum Publishers {
    /// These names must not belong to a real shop, which would receive the test's outcomes and share its
    /// `HOLD_MAX_SEATS`.
    package static let names = ["caramelo-test-0", "caramelo-test-1"]

    /// The index of the publisher that sends all commands about a request. Only the part of the id before the first dot
    /// counts, so all requests of a group have the same publisher.
    package static func index(of requestID: String) -> Int {
        requestID.prefix { $0 != "." }.utf8.reduce(0) { $0 + Int($1) } % names.count
    }
}

/// A valid `booking.record`. The tests never send different records with the same id.
package struct SentRecord: Sendable, Hashable {
    package var request: SentRequest
    /// The time of the confirmation, in RFC 3339 format.
    package var confirmedAt: String
    package var amounts: Amounts

    package init(_ request: SentRequest, confirmedAt: String, _ amounts: Amounts) {
        self.request = request
        self.confirmedAt = confirmedAt
        self.amounts = amounts
    }

    package var body: [UInt8] {
        request.body(with: [
            "confirmed_at": .text(confirmedAt), "base_fare": .integer(amounts.base),
            "discount": .integer(amounts.discount), "tax": .integer(amounts.tax), "pet_tax": .integer(amounts.petTax),
        ])
    }
}

/// A `destination.set`.
package struct DestinationChange: Sendable, Hashable {
    package var destination: String
    package var fare: Fare
    package var revision: Int?

    package init(_ destination: String, _ fare: Fare, revision: Int? = nil) {
        self.destination = destination
        self.fare = fare
        self.revision = revision
    }

    package var body: [UInt8] {
        let revision = revision.map { ", \"revision\": \($0)" } ?? ""
        return Array(
            """
            {"destination": \(Value.quoted(destination)), "base_fare": \(fare.base), "tax": \(fare.tax), \
            "pet_tax": \(fare.petTax)\(revision)}
            """.utf8)
    }

    var isValid: Bool {
        Contents.text(.text(destination), 1...100) != nil && [fare.base, fare.tax, fare.petTax].allSatisfy { $0 >= 0 }
    }
}

/// A `flight.schedule`.
package struct FlightChange: Sendable, Hashable {
    package var flight: String
    package var destination: String
    /// The departure time, in RFC 3339 format.
    package var departs: String
    package var seats: Int
    package var revision: Int?
    package var force: Bool
    /// The flight's own fare; nil keeps the stored fare.
    package var baseFare: Int?
    /// The flight's own pet tax. Only the flights of trips have one.
    package var petTax: Int?
    /// Only the flights that are sold under a tariff have an origin.
    package var origin: String?

    package init(
        _ flight: String, to destination: String, departs: String, seats: Int, revision: Int? = nil, force: Bool = false
    ) {
        self.flight = flight
        self.destination = destination
        self.departs = departs
        self.seats = seats
        self.revision = revision
        self.force = force
    }

    package var body: [UInt8] {
        let revision = revision.map { ", \"revision\": \($0)" } ?? ""
        let fare = baseFare.map { ", \"base_fare\": \($0)" } ?? ""
        let petTax = petTax.map { ", \"pet_tax\": \($0)" } ?? ""
        let origin = origin.map { ", \"origin\": \(Value.quoted($0))" } ?? ""
        return Array(
            """
            {"flight_id": \(Value.quoted(flight)), "destination": \(Value.quoted(destination)), \
            "departs_at": \(Value.quoted(departs)), "seats": \(seats)\(fare)\(petTax)\(origin)\(revision)\
            \(force ? ", \"force\": true" : "")}
            """.utf8)
    }

    var isValid: Bool {
        Contents.text(.text(flight), 1...100) != nil && Contents.text(.text(destination), 1...100) != nil
            && TimeParser.milliseconds(departs) != nil && seats >= 0
    }
}

/// A JSON value in a message.
package enum Value: Sendable, Hashable {
    case text(String)
    case integer(Int)
    /// A number written with a decimal point. `9.0` counts as the integer 9.
    case decimal(Double)
    case flag(Bool)
    case null

    var json: String {
        switch self {
        case .text(let text): Self.quoted(text)
        case .integer(let number): "\(number)"
        case .decimal(let number): "\(number)"
        case .flag(let flag): "\(flag)"
        case .null: "null"
        }
    }

    /// Encodes a text as a JSON string, and escapes only the characters that JSON requires.
    static func quoted(_ text: String) -> String {
        var result = "\""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\"", "\\": result += "\\" + String(scalar)
            case _ where scalar.value < 0x20:
                let digits = String(scalar.value, radix: 16)
                result += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result + "\""
    }

    /// Encodes a single text as a JSON string, and any other number of texts as an array.
    static func oneOrList(_ texts: [String]) -> String {
        texts.count == 1 ? quoted(texts[0]) : "[" + texts.map(quoted).joined(separator: ", ") + "]"
    }

    package var text: String? { if case .text(let text) = self { text } else { nil } }
    var flag: Bool? { if case .flag(let flag) = self { flag } else { nil } }

    var integer: Int? {
        switch self {
        case .integer(let number): number
        case .decimal(let number): Int(exactly: number)
        case .text, .flag, .null: nil
        }
    }
}
