/// A word from a list that later releases may extend, such as a reason or a code. Every string is a valid value, so
/// a `switch` needs a `default`.
public protocol Keyword: RawRepresentable<String>, Hashable, Codable, Sendable, ExpressibleByStringLiteral,
    CustomStringConvertible
{
    /// Creates the value for a word as messages spell it.
    init(rawValue: String)
}

extension Keyword {
    /// Creates the value for a word as messages spell it.
    public init(stringLiteral value: String) { self.init(rawValue: value) }

    /// The word as messages spell it.
    public var description: String { rawValue }
}
