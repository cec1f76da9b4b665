/// A parsed `booking.request` with a valid request id. Its other fields may be invalid, in which case the request is
/// stored and rejected.
public struct ReceivedRequest: Sendable, Equatable {
    /// The request's idempotency key, which is always valid.
    public var requestID: String { contents.request.requestID }
    /// The values of the request's valid fields.
    public private(set) var contents: BookingContents
    /// The problems of the invalid fields, in the order of the fields in the schema; empty for a valid request.
    public private(set) var problems: [Problem]
    /// The hash that ``BookingRequest/contentHash`` describes. Invalid fields are hashed with their raw JSON.
    public let contentHash: Int
    /// The content hash as release 0.1 computed it, which accepted blank names; nil if it equals ``contentHash``.
    public let formerHash: Int?
    /// The content hash as releases 0.2 and 0.3 computed it; they read neither alternative field spellings nor kombu's
    /// typed values.
    package let literalHash: Int
    /// The names of the members that had no effect.
    let ignored: [String]
    /// The raw fields of the message, for hashing invalid values; nil if all fields are valid.
    private let source: Fields?

    /// The request if all its fields are valid; otherwise nil.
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

    /// Wraps a request that is about to be sent, without validating it.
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

    /// Makes the request invalid if it has no `flight_id`. The hashes do not change, so duplicates are still
    /// recognised.
    package mutating func requireFlight() {
        guard contents.request.flightID == nil, !contents.invalid.contains("flight_id") else { return }
        problems.append(Problem(field: "flight_id", problem: "is missing", code: .missing))
    }

    /// Returns the request with a missing flight, phone number or language taken from the booking that it replaces. The
    /// hashes do not change.
    package func continuing(_ former: BookingChanged.Before) -> ReceivedRequest {
        var request = contents.request
        request.flightID = request.flightID ?? former.flightID
        request.phone = request.phone ?? former.phone
        request.language = request.language ?? former.language
        var continued = self
        continued.contents = BookingContents(request: request, invalid: contents.invalid)
        return continued
    }

    /// Returns the hash that the request would have if its blank name were valid; nil if the name is not blank.
    private static func hashWithBlankName(of request: BookingRequest, _ fields: Fields) -> Int? {
        guard request.passengerName.isEmpty, let name = fields["passenger_name"].flatMap(Rules.nameOrBlank.read) else {
            return nil
        }
        var request = request
        request.passengerName = name
        return request.hash(invalid: fields.problems.map(\.field).filter { $0 != "passenger_name" }, in: fields)
    }

    /// Returns whether two requests have the same values and problems, regardless of the spelling of their JSON.
    public static func == (left: Self, right: Self) -> Bool {
        left.contents == right.contents && left.problems == right.problems && left.contentHash == right.contentHash
    }
}

/// The values of a request that may be invalid. It has the properties of ``BookingRequest``, and each is nil if its
/// field is invalid.
@dynamicMemberLookup
public struct BookingContents: Sendable, Equatable {
    /// Boxes the request, because copying its many properties at each processing step would be slow.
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

    /// Returns whether both requests have the same values and the same invalid fields.
    public static func == (left: Self, right: Self) -> Bool {
        left.request == right.request && left.invalid == right.invalid
    }

    /// Returns a non-optional property of the request, or nil if its field is invalid.
    ///
    /// The subscript is inlined so that the compiler resolves the key path, which would be slow at run time.
    @inlinable @inline(__always)
    public subscript<Value>(dynamicMember property: KeyPath<BookingRequest, Value>) -> Value? {
        !invalid.isEmpty && isInvalid(property) ? nil : storage.request[keyPath: property]
    }

    /// Returns an optional property of the request, which is nil if its field is absent or invalid.
    @inlinable @inline(__always)
    public subscript<Value>(dynamicMember property: KeyPath<BookingRequest, Value?>) -> Value? {
        storage.request[keyPath: property]
    }

    @usableFromInline
    func isInvalid(_ property: AnyKeyPath) -> Bool {
        BookingRequest.fields.contains { $0.property as AnyKeyPath == property && invalid.contains($0.name) }
    }
}
