/// A parsed `booking.request` with a valid request id. Its other fields may be invalid, in which case the request is
/// stored and rejected.
public struct ReceivedRequest: Sendable, Equatable {
    /// The request's idempotency key, which is always valid.
    public var requestID: String { contents.request.requestID }
    /// The values of the request's valid fields.
    public private(set) var contents: BookingContents
    /// The problems of the invalid fields in the order of the schema, and then those of the unknown fields.
    public let problems: [Problem]
    /// The hash that ``BookingRequest/contentHash`` describes. Invalid fields are hashed with their raw JSON.
    public let contentHash: Int
    /// The content hash as release 0.1 computed it, which accepted blank names; nil if it equals ``contentHash``.
    public let formerHash: Int?
    /// The content hash as releases 0.2 and 0.3 computed it; they read neither alternative field spellings nor kombu's
    /// typed values.
    package let literalHash: Int
    /// The raw fields of the message, for hashing invalid values; nil if the request has no problem.
    let source: Fields?

    /// The request if all its fields are valid; otherwise nil.
    public var valid: BookingRequest? { problems.isEmpty ? contents.request : nil }

    /// - Throws: if the body is not a JSON object, or has no valid `request_id`.
    package init(body: [UInt8]) throws(Unreadable) {
        let object = try JSON.object(body)
        self.init(object)
        if requestID.isEmpty { try Fields.requireRequestID(in: object, among: BookingRequest.fieldNames) }
    }

    /// - Parameter others: the names of further fields that the caller reads from the object.
    init(_ object: JSON.Object, besides others: [String] = []) {
        var fields = Fields(object)
        var request = BookingRequest(&fields)
        literalHash = request.hash(invalid: fields.problems.map(\.field), in: fields)
        if fields.isFullyRead {
            contentHash = literalHash
            formerHash = nil
        } else {
            let former = Self.hashWithBlankName(of: request, fields) ?? literalHash
            fields = Fields(object, named: BookingRequest.fieldNames + others)
            request = BookingRequest(&fields)
            contentHash = request.hash(invalid: fields.problems.map(\.field), in: fields)
            formerHash = former == contentHash ? nil : former
        }
        contents = BookingContents(request: request, invalid: fields.problems.map(\.field))
        problems = fields.allProblems
        source = problems.isEmpty ? nil : fields
    }

    /// Wraps a request that is about to be sent, without validating it.
    init(unchecked request: BookingRequest) {
        contents = BookingContents(request: request, invalid: [])
        problems = []
        contentHash = request.contentHash
        formerHash = nil
        literalHash = contentHash
        source = nil
    }

    /// The ``contentHash`` that the request would have with another `expires_at`.
    package func contentHash(expiringAt deadline: Timestamp?) -> Int {
        var request = contents.request
        request.expiresAt = deadline
        return request.hash(invalid: contents.invalid.filter { $0 != "expires_at" }, in: source)
    }

    /// Returns the request with its omitted values taken from the booking that it replaces. The hashes do not change.
    package func continuing(_ former: BookingChanged.Before, hasPet: Bool?, hasPromotion: Bool?) -> ReceivedRequest {
        var request = contents.request
        request.flightID = request.flightID ?? former.flightID
        request.givenPet = request.givenPet ?? hasPet
        request.givenPromotion = request.givenPromotion ?? hasPromotion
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
        let stored: AnyKeyPath =
            switch property {
            case \BookingRequest.hasPet: \BookingRequest.givenPet
            case \BookingRequest.hasPromotion: \BookingRequest.givenPromotion
            default: property
            }
        return BookingRequest.fields.contains { $0.property as AnyKeyPath == stored && invalid.contains($0.name) }
    }
}
