/// What became of a dead letter.
public enum LetterStatus: String, Codable, Sendable, CaseIterable {
    /// Nothing was done yet.
    case open
    /// It was sent back to its queue, and has no result yet.
    case replaying
    /// It was sent back, and took effect.
    case replayed
    /// Somebody marked it as of no use.
    case discarded

    /// Whether nothing is left to do.
    public var isResolved: Bool { self == .replayed || self == .discarded }
}

/// Selects the letters that match all of its conditions. Commands, pages and messages share it.
public struct LetterSelection: Sendable, Equatable {
    /// The statuses to select.
    public enum Status: String, Encodable, Sendable, CaseIterable {
        case open, replaying, replayed, discarded
        /// Open and replaying.
        case unresolved
        case all

        /// Whether it selects letters of that status.
        public func includes(_ status: LetterStatus) -> Bool {
            self == .all || (self == .unresolved && !status.isResolved) || rawValue == status.rawValue
        }
    }

    /// Only letters with these ids, of any status unless one is given.
    public var ids: [String]?
    /// The queue they came from.
    public var queue: String?
    /// Why they were given up.
    public var reason: String?
    /// The service that gave them up.
    public var service: String?
    /// Their group.
    public var group: String?
    /// Letters that became dead letters at this time or later.
    public var since: Timestamp?
    /// Letters that were given up before this time.
    public var until: Timestamp?
    /// A text to find in the body, the error or the message id; case-sensitive.
    public var contains: String?
    /// By default the unresolved letters.
    public var status: Status?

    /// Every unresolved letter.
    public init() {}

    /// Whether it differs from the default selection, which is all unresolved letters.
    public var isNarrow: Bool { self != LetterSelection() }

    /// The status, or the default.
    public var effectiveStatus: Status { status ?? (ids == nil ? .unresolved : .all) }

    /// The same selection without future letters, so that a command changes only what its user has seen.
    public var untilNow: LetterSelection {
        var selection = self
        if ids == nil { selection.until = min(until ?? .latest, .now) }
        return selection
    }
}
