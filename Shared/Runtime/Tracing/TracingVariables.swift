import CarameloConnections
import CarameloContract

/// Reads OpenTelemetry's environment variables, and collects those that can't be used.
struct TracingVariables {
    private let settings: Settings
    /// The ignored values, with reasons.
    private(set) var ignored: [ConfigurationError] = []

    init(_ settings: Settings) { self.settings = settings }

    private mutating func ignore(_ variable: String, _ problem: String) {
        ignored.append(ConfigurationError(variable, problem + "; it is ignored"))
    }

    /// One of `choices`; the first if the variable is unset or has another value.
    mutating func choice(_ variable: String, _ choices: [String]) -> String {
        let text = settings.text(variable, default: choices[0])
        if let choice = choices.first(where: { $0 == text.lowercased() }) { return choice }
        ignore(variable, "'\(text)' is not \(choices.joined(separator: " or "))")
        return choices[0]
    }

    /// A number from 0 to 1; 1 where it is not set.
    mutating func ratio(_ variable: String) -> Double {
        let text = settings.text(variable, default: "1")
        if let ratio = Double(text), (0...1).contains(ratio) { return ratio }
        ignore(variable, "'\(text)' is not a number from 0 to 1")
        return 1
    }

    /// A collector's URL; nil where it is not set.
    /// - Parameter path: what is added to the URL's path.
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

    /// HTTP headers; `nil` if unset. Messages don't show them, because they may be secret.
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

    /// Without the blanks that may stand around names and values.
    /// The characters of header names (RFC 9110, section 5.6.2).
    private static func isTokenCharacter(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "a")...UInt8(ascii: "z"):
            true
        default: "!#$%&'*+-.^_`|~".utf8.contains(byte)
        }
    }

    /// `name=value,…` with percent-encoded values; `nil` if unset or invalid.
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
