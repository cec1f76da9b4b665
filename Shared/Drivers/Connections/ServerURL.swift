import CarameloEncodings

/// The parts of a server's URL: `scheme://[user[:password]@]host[:port][/path][?options]`.
///
/// Unlike Foundation's `URL`, this parser accepts some unescaped characters in a password, and its errors never quote
/// any part of a password.
public struct ServerURL: Sendable {
    /// The error for an invalid URL. Its description contains no secrets, so it is safe to log.
    public struct Invalid: Error, Sendable, Equatable, CustomStringConvertible {
        /// What is wrong with the URL and, unless it is obvious, how to fix it.
        public let description: String
        /// Creates an error. The description must not quote the URL, which may contain a password.
        public init(_ description: String) { self.description = description }
    }

    /// The URL's scheme in lower case, which is one of the schemes passed to the initializer.
    public let scheme: String
    /// The user name, without percent-encoding; `nil` if the URL has no login.
    public let user: String?
    /// The password, without percent-encoding; `nil` if the URL has no login, or its login has no colon.
    public let password: String?
    /// The host name or IP address, in the form that the resolver expects. An IPv6 address has no brackets, and may
    /// have a zone: `fe80::1%eth0`.
    public let host: String
    /// The port, from 1 to 65535; `nil` if the URL has none.
    public let port: Int?
    /// The path without its leading slash, still percent-encoded; empty if the URL has none.
    public let path: Substring
    /// The query and fragment, including the leading `?` or `#`; `nil` if the URL has neither.
    public let options: Substring?

    /// Parses a URL. Spaces, `@`, `:`, `[` and `]` need not be escaped in a password.
    /// - Parameters:
    ///   - text: the URL; line breaks at its end are ignored.
    ///   - schemes: the allowed schemes, in lower case.
    /// - Throws: ``Invalid`` if the URL is malformed or has another scheme.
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

    /// Formats a host and port for a URL. An IPv6 address is enclosed in brackets, and the `%` before its zone becomes
    /// `%25`.
    public static func authority(host: String, port: Int) -> String {
        host.contains(":") ? "[\(host.replacing("%", with: "%25"))]:\(port)" : "\(host):\(port)"
    }

    /// The default ports of the schemes whose paths may contain an `@`; see `Login`.
    private static let defaultPorts = ["amqp": 5672, "amqps": 5671]

    /// Decodes percent-encoded text.
    /// - Throws: ``Invalid`` if an escape is malformed or is `%00`, or if the result is not valid UTF-8.
    public static func decoded(_ text: Substring) throws(Invalid) -> String {
        let bytes = Percent.decode(text.utf8)
        // Each valid escape makes the text two bytes shorter.
        guard bytes.count == text.utf8.count - 2 * text.utf8.count(where: { $0 == UInt8(ascii: "%") }),
            !bytes.contains(0)
        else { throw Invalid("a % must be followed by two hexadecimal digits, not 00 (%25 is a %)") }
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
        // Check the digits first, because `Int` would also accept a sign.
        guard port.allSatisfy({ $0.isASCII && $0.isNumber }), let number = Int(port), 1...65_535 ~= number else {
            throw Invalid("the port must be a number from 1 to 65535 (put an IPv6 address in brackets)")
        }
        return (String(host), number)
    }
}

extension String {
    /// The text without trailing line breaks, which files and `echo` often add.
    package var withoutFinalLineBreaks: String {
        String(self[..<(lastIndex { !$0.isNewline }.map(index(after:)) ?? startIndex)])
    }
}

extension ServerURL: CustomReflectable {
    /// The properties that `print` and `dump` show. The password is omitted, as are the options, which may contain one.
    public var customMirror: Mirror {
        let children: KeyValuePairs<String, Any> = [
            "scheme": scheme, "user": user as Any, "host": host, "port": port as Any, "path": path,
        ]
        return Mirror(self, children: children, displayStyle: .struct)
    }
}
