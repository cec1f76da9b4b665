/// The credentials before a URL's host, `user[:password]@`, still percent-encoded.
package struct Login: Sendable {
    package let user: Substring
    /// The password; `nil` if the login has no colon.
    package let password: Substring?

    /// Splits a URL into the login and the rest. The login ends at the last `@` before the path and the options.
    ///
    /// An unescaped `/`, `?` or `#` in a password looks like the end of the host. Part of the password would then be
    /// taken for the host, and appear in logs. A URL with an `@` after the apparent host is therefore refused, unless
    /// no colon precedes that `@`, or `isCertainlyHost` recognizes the host.
    /// - Parameters:
    ///   - text: the URL without `scheme://`.
    ///   - defaultPort: the scheme's default port; `nil` if the scheme's paths cannot contain an `@`.
    ///   - isPostgres: whether libpq's rules apply: a password may contain `?` and `#`, and options may contain an `@`.
    /// - Throws: ``ServerURL/Invalid``, which names the characters that must be escaped.
    package static func extract(
        _ text: Substring, defaultPort: Int?, isPostgres: Bool = false
    ) throws(ServerURL.Invalid) -> (login: Login?, rest: Substring) {
        let terminators = isPostgres ? "/" : "/?#"
        let searchStart = text.prefix { !terminators.contains($0) }.firstIndex(of: "@") ?? text.startIndex
        let hostEnd = text[searchStart...].firstIndex { "/?#".contains($0) } ?? text.endIndex
        let loginEnd = text[..<hostEnd].lastIndex(of: "@")
        let rest = loginEnd.map { text[text.index(after: $0)...] } ?? text
        let afterHost = isPostgres ? text[hostEnd...].prefix { $0 != "?" } : text[hostEnd...]
        if let last = afterHost.lastIndex(of: "@"), text[..<last].contains(":"),
            !isCertainlyHost(rest[..<hostEnd], defaultPort: loginEnd == nil ? nil : defaultPort)
        {
            throw ServerURL.Invalid(
                advice(for: text[..<last]) + (defaultPort == nil ? "" : ", and an @ after the host as %40"))
        }
        return (loginEnd.map { Login(text[..<$0]) }, rest)
    }

    private init(_ text: Substring) {
        let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        user = parts[0]
        password = parts.count == 2 ? parts[1] : nil
    }

    /// Whether the text is a host rather than part of a password. An IP address, `localhost`, and any name with the
    /// default port count as hosts.
    private static func isCertainlyHost(_ text: Substring, defaultPort: Int?) -> Bool {
        guard let (host, port) = try? ServerURL.hostAndPort(text.prefix { $0 != "," }) else { return false }
        let numbers = host.split(separator: ".", omittingEmptySubsequences: false)
        let isIPv6 = host.contains(":")
        let isIPv4 = numbers.count == 4 && numbers.allSatisfy { UInt8($0) != nil }
        let hasDefaultPort = port != nil && port == defaultPort
        return isIPv6 || isIPv4 || host == "localhost" || hasDefaultPort
    }

    /// A hint for error messages that explains how to escape each `/`, `?` and `#` in `text`.
    package static func advice(for text: Substring) -> String {
        let found = [("/", "%2F"), ("?", "%3F"), ("#", "%23")].filter { text.contains($0.0) }
        let first = found.first.map { "a \($0.0) in user or password is written as \($0.1)" } ?? ""
        return first + found.dropFirst().map { ", a \($0.0) as \($0.1)" }.joined()
    }
}
