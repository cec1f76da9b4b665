/// Caramelo's strict JSON coder (RFC 8259). The only input that it accepts is a JSON object in UTF-8.
///
/// It replaces Foundation's coder for three reasons. First, `JSONDecoder` guesses UTF-16 and UTF-32, accepts trailing
/// commas, and refuses deep nesting even in fields that nobody reads. Second, validation must distinguish `9` from
/// `true`, and report every invalid field in one pass. Third, JSON is most of the work for a message, and this coder
/// needs a third of the time.
package enum JSON {
    /// Encodes a value as UTF-8. The same value produces the same bytes in every process.
    ///
    /// Members appear in the order in which their type encodes them, and a dictionary is sorted by key. The output has
    /// no white space, and escapes only what JSON requires. The method traps if the value's `encode(to:)` throws.
    package static func encode<T: Encodable>(_ value: T) -> [UInt8] {
        let writer = JSONWriter()
        do {
            try writer.write(value)
        } catch {
            // Only a bug in a message type can cause this failure, never a sender's input.
            preconditionFailure("\(T.self) does not encode: \(error)")
        }
        return writer.buffer.json
    }

    /// Decodes a message body, such as a reply. Unknown fields are ignored, and if a name occurs twice, the last member
    /// wins. `limit` is the maximum size of the body in bytes.
    /// - Throws: ``Unreadable`` if the body is too large or is not a JSON object, or if a field is missing or has the
    ///   wrong type.
    package static func decode<T: Decodable>(
        _ type: T.Type, from body: [UInt8], limit: Int = Contract.maximumBodySize
    ) throws(Unreadable) -> T {
        try decodeAny(type, from: body, limit: limit)
    }

    /// The implementation of `decode`. It has a separate name so that the overload for events can call it without
    /// recursion.
    static func decodeAny<T: Decodable>(
        _ type: T.Type, from body: [UInt8], limit: Int = Contract.maximumBodySize
    ) throws(Unreadable) -> T {
        let object = try object(body, limit: limit)
        do {
            return try T(from: JSONDecoding(object: object))
        } catch let error as JSONDecoding.Mismatch where !error.field.isEmpty {
            let problem = Problem(field: error.field, problem: "expected \(error.expected)", code: .malformed)
            throw Unreadable(.unexpectedFields, "\(error)", problem)
        } catch {
            throw Unreadable(.unexpectedFields, "\(error)")
        }
    }

    /// Parses a body that is one JSON object in UTF-8. Surrounding white space and a byte order mark are ignored.
    /// `limit` is the maximum size of the body in bytes.
    /// - Throws: ``Unreadable`` for any other body. The error names the ``Packaging`` if one is detected.
    package static func object(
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

    /// Parses a body of any size. Unlike `object`, it does not name any packaging in its errors.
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

    /// Returns the length of the UTF-8 byte order mark at the start of `body`: 3, or 0 if there is none.
    package static func lengthOfMark(_ body: [UInt8]) -> Int {
        body.count >= 3 && body[0] == 0xEF && body[1] == 0xBB && body[2] == 0xBF ? 3 : 0
    }
}
