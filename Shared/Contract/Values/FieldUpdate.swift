/// The change that a command makes to an optional stored value.
public enum FieldUpdate<Value: Sendable & Equatable>: Sendable, Equatable {
    /// Keeps the stored value. The field is omitted from the message.
    case keep
    /// Removes the stored value. The field's name is sent in the list `remove`.
    case remove
    /// Replaces the stored value.
    case set(Value)

    /// Creates `set` for a value, and `remove` for nil.
    public init(to value: Value?) { self = value.map(Self.set) ?? .remove }

    /// Returns the value that results from applying the update to `stored`.
    public func applied(to stored: Value?) -> Value? {
        switch self {
        case .keep: stored
        case .remove: nil
        case .set(let value): value
        }
    }
}
