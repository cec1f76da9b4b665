/// A booking.request that can be stored and answered, whether it is valid or not.
public struct ReceivedRequest: Sendable, Equatable {
    /// The idempotency key, which is usable.
    public var requestID: String { contents.request.requestID }
    /// The valid fields.
    public private(set) var contents: BookingContents
    /// What is wrong, in the order of the fields in the contract; empty for a valid request.
    public private(set) var problems: [Problem]
    /// As ``BookingRequest/contentHash``; invalid fields count with their raw JSON.
    public let contentHash: Int
    /// The hash by the rules of 0.1, which accepted blank names; nil if it equals ``contentHash``.
    public let formerHash: Int?
    /// The hash by the rules of 0.2 and 0.3, which read neither other spellings nor typed values.
    package let literalHash: Int
    /// The names that are no field.
    let ignored: [String]
    /// The fields as they were sent; nil if all are valid.
    private let source: Fields?

    /// The request; nil if it is invalid.
    public var valid: BookingRequest? { problems.isEmpty ? contents.request : nil }

    init(_ object: JSON.Object) {
        var fields = Fields(object)
        var request = BookingRequest(&fields)
        literalHash = request.hash(invalid: fields.problems.map(\.field), in: fields)
        if fields.isFullyRead {
            contentHash = literalHash
            formerHash = nil
        } else {
            let former = Self.hashWithBlankName(of: request, fields) ?? literalHash
            fields = Fields(object, named: BookingRequest.fieldNames)
            request = BookingRequest(&fields)
            contentHash = request.hash(invalid: fields.problems.map(\.field), in: fields)
            formerHash = former == contentHash ? nil : former
        }
        contents = BookingContents(request: request, invalid: fields.problems.map(\.field))
        problems = fields.problems
        ignored = fields.unknown
        source = fields.problems.isEmpty ? nil : fields
    }

    /// A request that is about to be sent.
    init(unchecked request: BookingRequest) {
        contents = BookingContents(request: request, invalid: [])
        problems = []
        contentHash = request.contentHash
        formerHash = nil
        literalHash = contentHash
        ignored = []
        source = nil
    }

    /// The ``contentHash`` that the request would have with another `expires_at`.
    package func contentHash(expiringAt deadline: Timestamp?) -> Int {
        var request = contents.request
        request.expiresAt = deadline
        return request.hash(invalid: contents.invalid.filter { $0 != "expires_at" }, in: source)
    }

    /// Makes the request invalid if it has no `flight_id`. The hashes stay, so duplicates are recognised as before.
    package mutating func requireFlight() {
        guard contents.request.flightID == nil, !contents.invalid.contains("flight_id") else { return }
        problems.append(Problem(field: "flight_id", problem: "is missing", code: .missing))
    }

    /// The request with the flight, phone number and language of the booking that it replaces, where it has none. The
    /// hashes stay those of the message.
    package func continuing(_ former: BookingChanged.Before) -> ReceivedRequest {
        var request = contents.request
        request.flightID = request.flightID ?? former.flightID
        request.phone = request.phone ?? former.phone
        request.language = request.language ?? former.language
        var continued = self
        continued.contents = BookingContents(request: request, invalid: contents.invalid)
        return continued
    }

    /// The hash of a request whose blank name counts as valid; nil if its name is not blank.
    private static func hashWithBlankName(of request: BookingRequest, _ fields: Fields) -> Int? {
        guard request.passengerName.isEmpty, let name = fields["passenger_name"].flatMap(Rules.nameOrBlank.read) else {
            return nil
        }
        var request = request
        request.passengerName = name
        return request.hash(invalid: fields.problems.map(\.field).filter { $0 != "passenger_name" }, in: fields)
    }

    /// Requests are equal if they say the same, in any spelling.
    public static func == (left: Self, right: Self) -> Bool {
        left.contents == right.contents && left.problems == right.problems && left.contentHash == right.contentHash
    }
}

/// The properties of a ``BookingRequest``, each nil where its field is invalid.
@dynamicMemberLookup
public struct BookingContents: Sendable, Equatable {
    /// A class, because copying so many properties for each step would be slow.
    @usableFromInline
    final class Storage: Sendable {
        @usableFromInline let request: BookingRequest

        init(_ request: BookingRequest) { self.request = request }
    }

    @usableFromInline let storage: Storage
    /// The names of the invalid fields.
    @usableFromInline let invalid: [String]

    var request: BookingRequest { storage.request }

    init(request: BookingRequest, invalid: [String]) {
        storage = Storage(request)
        self.invalid = invalid
    }

    /// Compares all fields.
    public static func == (left: Self, right: Self) -> Bool {
        left.request == right.request && left.invalid == right.invalid
    }

    /// A field that every valid request has. Inlining resolves the key path, which is slow at run time.
    @inlinable @inline(__always)
    public subscript<Value>(dynamicMember property: KeyPath<BookingRequest, Value>) -> Value? {
        !invalid.isEmpty && isInvalid(property) ? nil : storage.request[keyPath: property]
    }

    /// A field that may be missing.
    @inlinable @inline(__always)
    public subscript<Value>(dynamicMember property: KeyPath<BookingRequest, Value?>) -> Value? {
        storage.request[keyPath: property]
    }

    @usableFromInline
    func isInvalid(_ property: AnyKeyPath) -> Bool {
        BookingRequest.fields.contains { $0.property as AnyKeyPath == property && invalid.contains($0.name) }
    }
}
