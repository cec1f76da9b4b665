/// The parts of a server's URL: `scheme://[user[:password]@]host[:port][/path][?options]`.
///
/// Foundation's URL is not used, because passwords may contain unescaped characters, and no error may show any part of
/// one.
public struct ServerURL: Sendable {
    /// Why a URL is invalid. The text contains nothing secret.
    public struct Invalid: Error, Sendable, Equatable, CustomStringConvertible {
        /// The problem and, if it is not evident, what to do.
        public let description: String
        /// A problem.
        public init(_ description: String) { self.description = description }
    }

    /// One of the schemes asked for.
    public let scheme: String
    /// The user's name, decoded; nil without a login.
    public let user: String?
    /// The password, decoded; nil if the login has no colon.
    public let password: String?
    /// A name, an IPv4 address or an IPv6 address, as the resolver takes it: `fe80::1%eth0`, without brackets.
    public let host: String
    /// 1 to 65535; nil if there is none.
    public let port: Int?
    /// The text after the slash, not decoded; empty if there is none.
    public let path: Substring
    /// The end of the URL from `?` or `#` on.
    public let options: Substring?

    /// Reads a URL. Blanks, `@`, `:`, `[` and `]` need not be escaped in a password.
    /// - Parameters:
    ///   - text: the URL; line breaks at its end are ignored.
    ///   - schemes: those that are allowed, in lower case.
    /// - Throws: ``Invalid`` if it is not of the form above.
    public init(_ text: String, schemes: [String]) throws(Invalid) {
        let text = text.withoutFinalLineBreaks
        let prefix = text.lowercased()
        guard let scheme = schemes.first(where: { prefix.hasPrefix($0 + "://") }) else {
            throw Invalid("it must begin with \(schemes.map { $0 + "://" }.joined(separator: " or "))")
        }
        self.scheme = scheme
        let parts = try Login.extract(text.dropFirst(scheme.count + 3), defaultPort: Self.defaultPorts[scheme])
        guard text.unicodeScalars.allSatisfy({ $0.value >= 32 && $0.value != 127 }), !parts.rest.contains(" ") else {
            throw Invalid("it must not contain spaces or control characters: write them as %20 and so on")
        }
        user = try (parts.login?.user).map(Self.decoded)
        password = try (parts.login?.password).map(Self.decoded)
        var rest = parts.rest
        let optionsStart = rest.firstIndex { $0 == "?" || $0 == "#" }
        options = optionsStart.map { rest[$0...] }
        rest = rest[..<(optionsStart ?? rest.endIndex)]
        let slash = rest.firstIndex(of: "/")
        path = slash.map { rest[rest.index(after: $0)...] } ?? ""
        (host, port) = try Self.hostAndPort(rest[..<(slash ?? rest.endIndex)])
    }

    /// A host and a port as they stand in a URL. An IPv6 address gets its brackets, and its zone follows `%25`.
    public static func authority(host: String, port: Int) -> String {
        host.contains(":") ? "[\(host.replacing("%", with: "%25"))]:\(port)" : "\(host):\(port)"
    }

    /// Of servers whose paths may contain an `@`.
    private static let defaultPorts = ["amqp": 5672, "amqps": 5671]

    /// Text without its percent-encoding.
    /// - Throws: ``Invalid`` if it is malformed, not UTF-8, or contains U+0000.
    public static func decoded(_ text: Substring) throws(Invalid) -> String {
        var bytes: [UInt8] = []
        var rest = text.utf8
        while let byte = rest.popFirst() {
            if byte != UInt8(ascii: "%") {
                bytes.append(byte)
                continue
            }
            guard let high = hexadecimal(rest.popFirst()), let low = hexadecimal(rest.popFirst()), high + low > 0
            else { throw Invalid("a % must be followed by two hexadecimal digits, not 00 (%25 is a %)") }
            bytes.append(high << 4 | low)
        }
        guard let decoded = String(validating: bytes, as: UTF8.self) else {
            throw Invalid("percent-encoded characters must be UTF-8 (%25 is a %)")
        }
        return decoded
    }

    static func hostAndPort(_ text: Substring) throws(Invalid) -> (String, Int?) {
        var host = text
        var port: Substring?
        let isAddress = text.hasPrefix("[")
        if isAddress {
            guard let end = text.firstIndex(of: "]") else {
                throw Invalid("the ] after the IPv6 address is missing")
            }
            host = text[text.index(after: text.startIndex)..<end]
            let after = text[text.index(after: end)...]
            guard after.isEmpty || after.hasPrefix(":") else {
                throw Invalid("after the IPv6 address there must be :port, / or nothing")
            }
            if !after.isEmpty { port = after.dropFirst() }
            // A zone follows `%25` (RFC 6874), but people also write a bare `%`.
            if !host.hasSuffix("%25") { host = host.replacing("%25", with: "%", maxReplacements: 1) }
        } else if let colon = text.firstIndex(of: ":") {
            host = text[..<colon]
            port = text[text.index(after: colon)...]
        }
        let punctuation = isAddress ? ".:%-_" : ".-_"
        func isAllowed(_ character: Character) -> Bool {
            let isAlphanumeric = character.isASCII && (character.isLetter || character.isNumber)
            return isAlphanumeric || punctuation.contains(character)
        }
        guard !host.isEmpty, host.allSatisfy(isAllowed) else {
            throw Invalid("the host is missing, or contains invalid characters")
        }
        guard let port else { return (String(host), nil) }
        // Digits only: Swift would also take a sign.
        guard port.allSatisfy({ $0.isASCII && $0.isNumber }), let number = Int(port), 1...65_535 ~= number else {
            throw Invalid("the port must be a number from 1 to 65535 (put an IPv6 address in brackets)")
        }
        return (String(host), number)
    }

    private static func hexadecimal(_ digit: UInt8?) -> UInt8? {
        digit.flatMap { Character(UnicodeScalar($0)).hexDigitValue }.map(UInt8.init)
    }
}

extension String {
    /// The text without line breaks at its end, which files and `echo` leave there.
    package var withoutFinalLineBreaks: String {
        String(self[..<(lastIndex { !$0.isNewline }.map(index(after:)) ?? startIndex)])
    }
}
