/// What a command does to an optional stored value.
public enum FieldUpdate<Value: Sendable & Equatable>: Sendable, Equatable {
    /// The field is left out of the message.
    case keep
    /// The field is `null`.
    case remove
    case set(Value)

    /// Sets a value, or removes the stored value for nil.
    public init(to value: Value?) { self = value.map(Self.set) ?? .remove }

    /// The value after the update.
    public func applied(to stored: Value?) -> Value? {
        switch self {
        case .keep: stored
        case .remove: nil
        case .set(let value): value
        }
    }
}
