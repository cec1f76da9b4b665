extension JSON {
    /// An editable JSON object. Members that are not edited keep their original bytes and their position.
    package struct Draft {
        private struct Member {
            /// The decoded name; nil if the name is not valid Unicode, as with half of a surrogate pair.
            let name: String?
            let spelling: ArraySlice<UInt8>
            let value: ArraySlice<UInt8>
        }
        private var members: [Member]

        /// Creates a draft of a JSON object of any size.
        /// - Throws: ``Unreadable`` if the body is not a JSON object.
        package init(_ body: [UInt8]) throws(Unreadable) {
            let object = try JSON.object(body, limit: .max)
            func spelling(_ token: Token) -> ArraySlice<UInt8> {
                let quote = token.kind == .string || token.kind == .escapedString ? 1 : 0
                return body[token.start - quote..<token.end + quote]
            }
            members = object.members.map { member in
                Member(
                    name: Value(bytes: body, token: member.name).string, spelling: spelling(member.name),
                    value: spelling(member.value))
            }
        }

        /// The edited object as UTF-8, without white space between its members.
        package var body: [UInt8] {
            var body = [UInt8(ascii: "{")]
            for member in members {
                if body.count > 1 { body.append(UInt8(ascii: ",")) }
                body += member.spelling
                body.append(UInt8(ascii: ":"))
                body += member.value
            }
            return body + [UInt8(ascii: "}")]
        }

        /// Replaces the value of a member, or appends the member. `json` must be a valid JSON value, and is not
        /// checked.
        package mutating func set(_ name: String, to json: [UInt8]) {
            let index = members.firstIndex { $0.name == name } ?? members.endIndex
            remove(name)
            members.insert(Member(name: name, spelling: JSON.text(name)[...], value: json[...]), at: index)
        }

        /// Removes every member with this name.
        package mutating func remove(_ name: String) { members.removeAll { $0.name == name } }

        /// Renames a member, if it exists. It replaces a member that already has the new name.
        package mutating func rename(_ name: String, to other: String) {
            // If the name occurs twice, the last member wins.
            guard name != other, let value = members.last(where: { $0.name == name })?.value else { return }
            remove(other)
            set(name, to: Array(value))
            members = members.map {
                $0.name == name ? Member(name: other, spelling: JSON.text(other)[...], value: $0.value) : $0
            }
        }
    }

    static func text(_ text: String) -> [UInt8] { Array(encode([text]).dropFirst().dropLast()) }

    /// Parses a text that is a single JSON value of any type; nil if the text is not valid JSON.
    package static func value(_ text: String) -> Value? {
        let object = try? parse(Array(#"{"v":"#.utf8) + Array(text.utf8) + [UInt8(ascii: "}")])
        return object?.members.count == 1 ? object?["v"] : nil
    }
}

extension JSON {
    /// Pretty-prints a message body, with indentation for up to 40 levels. Numbers, strings and the order of members
    /// stay as they are. Returns nil if the body is not a JSON object, or is larger than a message may be.
    package static func readable(_ body: [UInt8]) -> String? {
        guard body.count <= Contract.maximumBodySize, (try? parse(body)) != nil else { return nil }
        var result: [UInt8] = []
        var depth = 0
        var isInString = false
        var isEscaped = false
        var previous: UInt8 = 0
        func newLine() {
            result += [UInt8(ascii: "\n")] + [UInt8](repeating: UInt8(ascii: " "), count: 2 * min(depth, 40))
        }
        for byte in body[lengthOfMark(body)...] {
            if isInString {
                result.append(byte)
                isInString = isEscaped || byte != UInt8(ascii: "\"")
                isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
                previous = byte
                continue
            }
            if [0x20, 0x09, 0x0a, 0x0d].contains(byte) { continue }
            let closes = byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]")
            let opened = previous == UInt8(ascii: "{") || previous == UInt8(ascii: "[")
            if closes { depth -= 1 }
            if opened != closes { newLine() }
            result.append(byte)
            switch byte {
            case UInt8(ascii: "\""): isInString = true
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: ","): newLine()
            case UInt8(ascii: ":"): result.append(UInt8(ascii: " "))
            default: break
            }
            previous = byte
        }
        return String(decoding: result, as: UTF8.self)
    }
}
