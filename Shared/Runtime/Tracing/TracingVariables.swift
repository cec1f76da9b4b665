import CarameloConnections
import CarameloContract

/// Reads OpenTelemetry's environment variables, and collects an error for each invalid value.
struct TracingVariables {
    private let settings: Settings
    /// The invalid settings that were ignored.
    private(set) var ignored: [ConfigurationError] = []

    init(_ settings: Settings) { self.settings = settings }

    private mutating func ignore(_ variable: String, _ problem: String) {
        ignored.append(ConfigurationError(variable, problem + "; it is ignored"))
    }

    /// The variable's value if it is one of `choices`; otherwise the first choice.
    mutating func choice(_ variable: String, _ choices: [String]) -> String {
        let text = settings.text(variable, default: choices[0])
        if let choice = choices.first(where: { $0 == text.lowercased() }) { return choice }
        ignore(variable, "'\(text)' is not \(choices.joined(separator: " or "))")
        return choices[0]
    }

    /// The variable's value as a number from 0 to 1; 1 if the variable is unset or invalid.
    mutating func ratio(_ variable: String) -> Double {
        let text = settings.text(variable, default: "1")
        if let ratio = Double(text), (0...1).contains(ratio) { return ratio }
        ignore(variable, "'\(text)' is not a number from 0 to 1")
        return 1
    }

    /// The collector at the variable's URL; `nil` if the variable is unset or invalid.
    /// - Parameter path: is appended to the URL's path.
    mutating func endpoint(_ variable: String, path: String) -> Collector? {
        let text = settings.text(variable, default: "")
        if text.isEmpty { return nil }
        do throws(ServerURL.Invalid) {
            if text.lowercased().hasPrefix("https://") {
                throw ServerURL.Invalid("TLS is not supported: use a local collector that forwards the spans")
            }
            let url = try ServerURL(text, schemes: ["http"])
            guard url.user == nil, url.options == nil else {
                throw ServerURL.Invalid("the URL must not contain credentials or a query")
            }
            let needsSlash = !path.isEmpty && !url.path.isEmpty && !url.path.hasSuffix("/")
            return Collector(
                host: url.host, port: url.port ?? 80, path: "/\(url.path)\(needsSlash ? "/" : "")\(path)")
        } catch {
            ignore(variable, "\(error)")
            return nil
        }
    }

    /// The HTTP headers in a variable; `nil` if the variable is unset or invalid. Error messages do not quote the
    /// headers, because they may be secret.
    mutating func headers(_ variable: String) -> [(String, String)]? {
        guard let pairs = pairs(variable, isSecret: true)?.map({ (Text.trimmed($0), Text.trimmed($1)) }) else {
            return nil
        }
        let areValid = pairs.allSatisfy { name, value in
            name.utf8.allSatisfy(Self.isTokenCharacter) && value.utf8.allSatisfy { (0x20...0x7E).contains($0) }
        }
        if areValid { return pairs }
        ignore(variable, "a name or value contains characters that are not allowed in a header")
        return nil
    }

    /// Whether a byte is allowed in a header name (RFC 9110, section 5.6.2).
    private static func isTokenCharacter(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "a")...UInt8(ascii: "z"):
            true
        default: "!#$%&'*+-.^_`|~".utf8.contains(byte)
        }
    }

    /// Parses a variable of the form `name=value,…` with percent-encoded values; `nil` if the variable is unset or
    /// invalid.
    mutating func pairs(_ variable: String, isSecret: Bool = false) -> [(String, String)]? {
        let text = settings.text(variable, default: "")
        if text.isEmpty { return nil }
        var pairs: [(String, String)] = []
        for pair in text.split(separator: ",") {
            let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2, !parts[0].isEmpty, let value = try? ServerURL.decoded(parts[1]) else {
                ignore(variable, "\(isSecret ? "an entry" : "'\(pair)'") is not of the form name=value")
                return nil
            }
            pairs.append((String(parts[0]), value))
        }
        return pairs
    }
}
