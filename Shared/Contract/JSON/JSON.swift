/// Strict JSON (RFC 8259). The only input that it accepts is a JSON object in UTF-8.
///
/// It replaces Foundation's coder for three reasons. `JSONDecoder` guesses UTF-16 and UTF-32, accepts trailing commas,
/// and refuses deep nesting even in fields that nobody reads. Validation must tell `9` from `true`, and name every
/// wrong field in one pass. And JSON is most of the work for a message, which this coder does in a third of the time.
public enum JSON {
    /// Encodes `value`. The same value gives the same bytes in every process.
    ///
    /// Members come in the order in which their type encodes them; a dictionary's are sorted by key. There is no white
    /// space, and only what JSON requires is escaped. A value whose encoding throws is a programming error.
    public static func encode<T: Encodable>(_ value: T) -> [UInt8] {
        let writer = JSONWriter()
        do {
            try writer.write(value)
        } catch {
            // Only a bug in one of our types leads here, never a sender's input.
            preconditionFailure("\(T.self) does not encode: \(error)")
        }
        return writer.buffer.json
    }

    /// Decodes a whole body that ``encode(_:)`` wrote, such as an event or a reply.
    ///
    /// Unknown fields are ignored. If a name occurs twice, the last one counts.
    /// - Parameter limit: the maximum size in bytes.
    /// - Throws: as ``object(_:limit:)``, and ``Unreadable/Reason/unexpectedFields`` if a field is missing or has
    ///   another type.
    public static func decode<T: Decodable>(
        _ type: T.Type, from body: [UInt8], limit: Int = Contract.maximumBodySize
    ) throws(Unreadable) -> T {
        try decodeAny(type, from: body, limit: limit)
    }

    /// ``decode(_:from:limit:)`` under a name without overloads.
    static func decodeAny<T: Decodable>(
        _ type: T.Type, from body: [UInt8], limit: Int = Contract.maximumBodySize
    ) throws(Unreadable) -> T {
        let object = try object(body, limit: limit)
        do {
            return try T(from: JSONDecoding(object: object))
        } catch {
            throw Unreadable(.unexpectedFields, "\(error)")
        }
    }

    /// Parses a body that is one JSON object in UTF-8. White space around it and a byte order mark are ignored.
    /// - Parameters:
    ///   - body: the text.
    ///   - limit: the maximum size in bytes.
    /// - Throws: for any other body. The error names the ``Packaging`` if it is a known one.
    public static func object(
        _ body: [UInt8], limit: Int = Contract.maximumBodySize
    ) throws(Unreadable) -> Object {
        guard body.count <= limit else {
            throw Unreadable(.tooLarge, "\(body.count) bytes, \(limit) are allowed")
        }
        do {
            return try parse(body)
        } catch {
            throw Packaging.explain(error, of: body)
        }
    }

    /// Parses a body of any size. Errors don't name any packaging.
    static func parse(_ body: [UInt8]) throws(Unreadable) -> Object {
        // Bytes above 127 occur only in strings, so a pure ASCII body needs no UTF-8 check.
        guard body.reduce(0, |) < 0x80 || (try? UTF8Span(validating: body.span)) != nil else {
            throw Unreadable(.notUTF8, "the body is not valid UTF-8")
        }
        var scanner = JSONScanner(body, at: lengthOfMark(body))
        do {
            return try scanner.wholeObject()
        } catch {
            throw Unreadable(.notJSONObject, "\(error)")
        }
    }

    /// The length of the byte order mark that some programs put before a text; 0 where there is none.
    public static func lengthOfMark(_ body: [UInt8]) -> Int {
        body.count >= 3 && body[0] == 0xEF && body[1] == 0xBB && body[2] == 0xBF ? 3 : 0
    }
}
