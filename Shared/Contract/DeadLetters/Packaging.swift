import CarameloEncodings

/// An envelope or encoding that can keep a service from reading a message. It is detected from the body alone.
///
/// Each raw value completes a sentence that begins with "the body".
package enum Packaging: String, Sendable, CaseIterable, CustomStringConvertible {
    case gzip = "is compressed with gzip"
    case deflate = "is compressed with deflate"
    case utf16 = "is text in UTF-16"
    case windows1252 = "is text in ISO 8859-1 or Windows-1252"
    case base64 = "is encoded in base64"
    case text = "is JSON within a JSON text: it was encoded twice"
    case massTransit = "is in MassTransit's envelope"
    case cloudEvents = "is a CloudEvent in structured mode"
    case nodeBuffer = "is a Buffer of Node.js"
    case nestJS = "is in NestJS's envelope"
    case celery = "is a task of Celery"
    case names = "has names that are not in snake_case"

    /// The raw value, such as "is compressed with gzip".
    package var description: String { rawValue }

    /// One layer of packaging, and the bytes inside it.
    package struct Layer: Sendable {
        /// The envelope or encoding of this layer.
        package let kind: Packaging
        /// The body without this layer; nil if the layer is a compression, which this module cannot undo.
        package let contents: [UInt8]?
    }

    /// Returns the outermost packaging of a body; nil if none is detected.
    package static func of(_ body: [UInt8]) -> Packaging? { layer(of: body)?.kind }

    /// Describes the outermost packaging of a body; nil if none is detected, or if it is `ignoredKind`.
    static func describe(_ body: [UInt8], except ignoredKind: Packaging? = nil) -> String? {
        if AMQPValueSection.matches(body) { return AMQPValueSection.description }
        return of(body).flatMap { $0 == ignoredKind ? nil : $0.description }
    }

    /// Appends the packaging of a body, if any is detected, to an error about that body.
    /// - Parameter ignoredKind: a packaging that cannot be the cause of the error.
    static func explain(_ error: Unreadable, of body: [UInt8], except ignoredKind: Packaging? = nil) -> Unreadable {
        guard let kind = describe(body, except: ignoredKind) else { return error }
        let hint = (error.reason == .notUTF8 ? ": it " : "; the body ") + kind
        let problem = Problem(
            field: error.problem.field, problem: error.problem.problem + hint, code: error.problem.code)
        return Unreadable(error.reason, error.detail + hint, problem)
    }

    /// Returns the outermost packaging of a body together with its contents; nil if none is detected.
    package static func layer(of body: [UInt8]) -> Layer? {
        if body.starts(with: [0x1F, 0x8B]) { return Layer(kind: .gzip, contents: nil) }
        // An amqp-value section begins with a zero byte, and would be mistaken for UTF-16.
        if AMQPValueSection.matches(body) { return nil }
        if let object = try? JSON.parse(body) { return envelope(object) ?? names(object, body) }
        guard let text = String(validating: body[JSON.lengthOfMark(body)...], as: UTF8.self) else {
            if isZlib(body) { return Layer(kind: .deflate, contents: nil) }
            return utf16(body) ?? windows1252(body)
        }
        if let value = JSON.value(text) { return encodedTwice(value) ?? task(value) }
        return utf16(body) ?? base64(text)
    }

    // MARK: Envelopes

    /// Whether an object is the envelope of a messaging library, even if the envelope has no readable message.
    static func isEnvelope(_ object: JSON.Object) -> Bool {
        let isMassTransit = object["messageType"]?.kind == .array && object["message"] != nil
        return isMassTransit || envelope(object) != nil
    }

    /// The `source` and `id` of a CloudEvent in structured mode; nil for any other body.
    package static func cloudEvent(_ body: [UInt8]) -> (source: String, id: String)? {
        guard let object = try? JSON.parse(body), envelope(object)?.kind == .cloudEvents,
            let id = object["id"]?.string
        else { return nil }
        return (object["source"]?.string ?? "", id)
    }

    private static func envelope(_ object: JSON.Object) -> Layer? {
        if let message = object["message"], message.kind == .object, object["messageType"]?.kind == .array {
            return Layer(kind: .massTransit, contents: Array(message.spelling))
        }
        if object["specversion"]?.string != nil, object["type"]?.string != nil {
            if let data = object["data"], !data.isNull {
                return Layer(kind: .cloudEvents, contents: data.string.map { Array($0.utf8) } ?? Array(data.spelling))
            }
            if let data = object["data_base64"]?.string.flatMap(Base64.decode) {
                return Layer(kind: .cloudEvents, contents: data)
            }
        }
        if object["type"]?.string == "Buffer", let bytes = object["data"]?.array {
            let contents = bytes.compactMap { $0.integer.flatMap { UInt8(exactly: $0) } }
            if contents.count == bytes.count { return Layer(kind: .nodeBuffer, contents: contents) }
        }
        if object["pattern"] != nil, let data = object["data"], data.kind == .object {
            return Layer(kind: .nestJS, contents: Array(data.spelling))
        }
        // This is version 1 of Celery's protocol. In version 2, the body has only the arguments: see `task`.
        if object["task"]?.string != nil, let contents = argument(object["args"], object["kwargs"]) {
            return Layer(kind: .celery, contents: contents)
        }
        return nil
    }

    private static func task(_ value: JSON.Value) -> Layer? {
        guard let parts = value.array, parts.count == 3, parts[2].object?["callbacks"] != nil else { return nil }
        return argument(parts[0], parts[1]).map { Layer(kind: .celery, contents: $0) }
    }

    /// Returns the keyword arguments of a Celery task, or else its only positional argument.
    private static func argument(_ list: JSON.Value?, _ named: JSON.Value?) -> [UInt8]? {
        if let named, let object = named.object, !object.members.isEmpty { return Array(named.spelling) }
        guard let list = list?.array else { return nil }
        if list.isEmpty { return Array("{}".utf8) }
        guard list.count == 1, list[0].kind == .object else { return nil }
        return Array(list[0].spelling)
    }

    /// Detects names such as `requestId`, `RequestID` and `request-id`, and converts them to snake case.
    private static func names(_ object: JSON.Object, _ body: [UInt8]) -> Layer? {
        let names = Set(object.names)
        let misspelled = names.filter { !names.contains(snakeCase($0)) }
        // A message without any of Caramelo's fields belongs to another system, whose names may be correct.
        guard !misspelled.isEmpty, misspelled.contains(where: { identifyingFields.contains(snakeCase($0)) }),
            var draft = try? JSON.Draft(body)
        else { return nil }
        for name in misspelled.sorted() { draft.rename(name, to: snakeCase(name)) }
        return Layer(kind: .names, contents: draft.body)
    }

    /// The fields by which a message is recognised as one of Caramelo's.
    private static let identifyingFields: Set<String> = [
        "request_id", "passenger_name", "flight_id", "base_fare", "group_id",
    ]

    private static func snakeCase(_ name: String) -> String {
        var result = ""
        var previous: Character = "_"
        for character in name {
            if character.isUppercase, previous.isLowercase || previous.isNumber { result.append("_") }
            result += character == "-" ? "_" : character.lowercased()
            previous = character
        }
        return result
    }

    // MARK: Encodings

    private static func encodedTwice(_ value: JSON.Value) -> Layer? {
        guard let text = value.string else { return nil }
        let contents = Array(text.utf8)
        let isJSON = (try? JSON.parse(contents)) != nil || JSON.value(text)?.string != nil
        return isJSON ? Layer(kind: .text, contents: contents) : base64(text)
    }

    private static func base64(_ text: String) -> Layer? {
        let digits = text.utf8.filter { $0 > 0x20 }
        guard digits.count >= 8, let contents = Base64.decode(String(decoding: digits, as: UTF8.self)),
            contents.starts(with: [0x1F, 0x8B]) || (try? JSON.parse(contents)) != nil
        else { return nil }
        return Layer(kind: .base64, contents: contents)
    }

    /// Whether the first two bytes are a zlib header (RFC 1950): the deflate method, a window size and a checksum.
    private static func isZlib(_ body: [UInt8]) -> Bool {
        body.count > 2 && body[0] & 0x0F == 8 && body[0] >> 4 <= 7 && (Int(body[0]) << 8 | Int(body[1])) % 31 == 0
    }

    private static func utf16(_ body: [UInt8]) -> Layer? {
        guard body.count >= 4, body.count.isMultiple(of: 2) else { return nil }
        let hasByteOrderMark = body.starts(with: [0xFF, 0xFE]) || body.starts(with: [0xFE, 0xFF])
        let isBigEndian = hasByteOrderMark ? body[0] == 0xFE : body[0] == 0
        guard hasByteOrderMark || (body[0] == 0) != (body[1] == 0) else { return nil }
        let text = Array(body.dropFirst(hasByteOrderMark ? 2 : 0))
        return TextConverter.convert(text, from: isBigEndian ? "UTF-16BE" : "UTF-16LE").map {
            Layer(kind: .utf16, contents: $0)
        }
    }

    private static func windows1252(_ body: [UInt8]) -> Layer? {
        guard body.first(where: { $0 > 0x20 }) == UInt8(ascii: "{"),
            let contents = TextConverter.convert(body, from: "CP1252"),
            (try? JSON.parse(contents)) != nil
        else { return nil }
        return Layer(kind: .windows1252, contents: contents)
    }
}
