import CarameloCLibPQ
import CarameloConnections
import CarameloEncodings

extension PostgresConnection {
    /// Describes what is wrong with a connection URL, without quoting any secret; `nil` if the URL is valid.
    ///
    /// Every libpq connection URI is valid: `postgres://user:password@host:port/database?option=…`, also with several
    /// hosts. The check does not connect.
    package static func problem(inURL url: String) -> String? {
        do { _ = try PostgresURL(url) } catch { return error.description }
        return nil
    }

    /// A URL for each server of a connection URL. It leads to that server even while the server is a standby.
    package static func servers(inURL url: String) -> [String] {
        (try? PostgresHosts(PostgresURL(url)))?.separateURLs ?? [url]
    }

    /// The hosts, ports and database name of a connection URL, without any secret, such as `db1:5432/bookings`.
    package static func address(inURL url: String) -> String {
        PostgresURL.address(options: (try? PostgresURL(url))?.options ?? [:])
    }
}

extension PostgresURL {
    static func address(options: [String: String]) -> String {
        let hosts = PostgresHosts.items(of: options["host"] ?? options["hostaddr"] ?? "")
        let ports = PostgresHosts.items(of: options["port"] ?? "")
        let servers = hosts.enumerated().map { index, host in
            // A single port applies to all hosts.
            let port = ports[min(index, ports.count - 1)]
            let name = host.isEmpty ? "localhost" : host.contains(":") ? "[\(host)]" : host
            return "\(name):\(port.isEmpty ? "5432" : port)"
        }
        return "\(servers.joined(separator: ","))/\(options["dbname"] ?? options["user"] ?? "")"
    }
}

/// A validated connection URL, normalized so that all versions of libpq parse it in the same way.
struct PostgresURL {
    /// The URL for libpq.
    let text: String
    /// The URL's settings, keyed by libpq's keywords. Several hosts or ports form a comma-separated list.
    private(set) var options: [String: String] = [:]

    /// Whether the URL names a CA file.
    var namesAuthorities: Bool { options["sslrootcert"] != nil }

    /// - Throws: ``ServerURL/Invalid`` for a URL that libpq can't read, or would refuse when it connects.
    init(_ url: String) throws(ServerURL.Invalid) {
        let url = url.withoutFinalLineBreaks
        guard let scheme = ["postgres://", "postgresql://"].first(where: url.hasPrefix) else {
            throw ServerURL.Invalid("it must begin with postgres:// or postgresql://")
        }
        // Split off the login here. libpq would end it at the first @, and show the rest of the password as the host.
        let (login, rest) = try Login.extract(url.dropFirst(scheme.count), defaultPort: 5432, isPostgres: true)
        let isHost = rest.prefix { $0 != "/" && $0 != "?" }.utf8.allSatisfy(Self.isHostCharacter)
        guard isHost else { throw ServerURL.Invalid("the host contains invalid characters") }
        let reserved = "@:/?#[],"
        var text = scheme
        if let login {
            text += Self.escaped(login.user, reserved)
            if let password = login.password { text += ":" + Self.escaped(password, reserved) }
            text += "@"
        }
        self.text = text + Self.escaped(rest, "")
        try readOptions()
    }

    private mutating func readOptions() throws(ServerURL.Invalid) {
        var message: UnsafeMutablePointer<CChar>?
        guard let options = unsafe PQconninfoParse(text, &message) else {
            defer { unsafe PQfreemem(message) }
            let problem = Self.withoutQuotation(
                unsafe message.map { unsafe String(cString: $0) } ?? "it cannot be read")
            // What libpq took for options may be the end of a password with an unescaped character, so add a hint.
            let end = text.lastIndex(of: "@").map { text[..<$0].drop { $0 != ":" }.dropFirst(3) }
            let advice = end.map(Login.advice(for:)) ?? ""
            throw ServerURL.Invalid(advice.isEmpty ? problem : "\(problem) (\(advice))")
        }
        defer { unsafe PQconninfoFree(options) }
        var option = unsafe options
        while let keyword = unsafe option.pointee.keyword {
            if let bytes = unsafe option.pointee.val {
                let name = unsafe String(cString: keyword)
                let value = unsafe String(cString: bytes)
                if let problem = Self.problem(option: name, value: value) { throw ServerURL.Invalid(problem) }
                self.options[name] = value
            }
            unsafe option += 1
        }
    }

    /// Whether a byte may occur in a list of host names, IP addresses or percent-encoded socket paths, with their
    /// ports.
    private static func isHostCharacter(_ byte: UInt8) -> Bool {
        let character = Character(UnicodeScalar(byte))
        return byte < 0x80 && (character.isLetter || character.isNumber || ".-_%:,[]".contains(character))
    }

    /// Percent-encodes spaces, control characters and the characters in `others`. libpq 18 refuses unescaped spaces.
    static func escaped(_ text: Substring, _ others: String) -> String {
        Percent.encode(text) { $0 > 0x20 && $0 != 0x7F && !others.utf8.contains($0) }
    }

    /// Removes the quoted text at the end of a libpq message, because that text may contain a password.
    private static func withoutQuotation(_ message: String) -> String {
        var kept = ""
        for word in firstLine(message).split(separator: " ") {
            if kept.hasSuffix(": "), word.hasPrefix("\"") { break }
            kept += word + " "
        }
        let text = String(kept.drop { $0 == " " }.reversed().drop { $0 == " " || $0 == ":" }.reversed())
        return text + (text.contains("percent-encoded") ? " (a % is written as %25)" : "")
    }

    /// Validates the options that libpq checks only when it connects. At that point, an invalid value would look like
    /// an unavailable server.
    private static func problem(option: String, value: String) -> String? {
        switch option {
        case "port":
            let isValid = value.split(separator: ",", omittingEmptySubsequences: true).allSatisfy {
                (1...65_535).contains(Int($0) ?? 0)
            }
            return isValid ? nil : "a port must be a number from 1 to 65535"
        case "sslmode":
            return allowed(["disable", "allow", "prefer", "require", "verify-ca", "verify-full"])
        case "target_session_attrs":
            return allowed(["any", "read-write", "read-only", "primary", "standby", "prefer-standby"])
        case "channel_binding":
            return allowed(["disable", "prefer", "require"])
        case "gssencmode":
            return allowed(["disable", "prefer", "require"])
        case "ssl_min_protocol_version", "ssl_max_protocol_version":
            return allowed(["", "TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"])
        case "connect_timeout", "keepalives", "keepalives_idle", "keepalives_interval", "keepalives_count",
            "tcp_user_timeout":
            return Int(value) == nil ? "\(option) must be a whole number" : nil
        default:
            return nil
        }
        func allowed(_ values: [String]) -> String? {
            values.contains(value) ? nil : "\(option) must be one of \(values.joined(separator: ", "))"
        }
    }
}
