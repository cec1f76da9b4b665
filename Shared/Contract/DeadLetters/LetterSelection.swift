/// The stage that a dead letter has reached in its handling by operators.
package enum LetterStatus: String, Codable, Sendable, CaseIterable {
    /// The dead letter waits for an operator's decision.
    case open
    /// The message was sent back to its queue, and has no result yet.
    case replaying
    /// The message was sent back to its queue, and was processed successfully.
    case replayed
    /// An operator has marked the dead letter as no longer needed.
    case discarded

    /// Whether the dead letter was replayed or discarded, and so needs no further action.
    package var isResolved: Bool { self == .replayed || self == .discarded }
}

/// A filter for dead letters, which the command line, the web page and the messages share. A dead letter must match
/// every condition that is not nil.
package struct LetterSelection: Sendable, Equatable {
    /// A filter for the ``LetterStatus`` of a dead letter.
    package enum Status: String, Encodable, Sendable, CaseIterable {
        case open, replaying, replayed, discarded
        /// Selects the statuses `open` and `replaying`.
        case unresolved
        /// Selects every status.
        case all

        /// Returns whether the filter selects dead letters with this status.
        package func includes(_ status: LetterStatus) -> Bool {
            self == .all || (self == .unresolved && !status.isResolved) || rawValue == status.rawValue
        }
    }

    /// Selects the dead letters with these ids, whatever their status unless ``status`` is set.
    package var ids: [String]?
    /// Selects the messages that failed in this queue.
    package var queue: String?
    /// Selects the dead letters with this reason code, such as `not_json_object`.
    package var reason: String?
    /// Selects the messages that this service dead-lettered.
    package var service: String?
    /// Selects the dead letters of the group with this id.
    package var group: String?
    /// Selects the messages that were dead-lettered at or after this time.
    package var since: Timestamp?
    /// Selects the messages that were dead-lettered before this time.
    package var until: Timestamp?
    /// Selects the dead letters whose body, error or message id contains this text. The search is case-sensitive.
    package var contains: String?
    /// Selects dead letters by status. For the meaning of nil, see ``effectiveStatus``.
    package var status: Status?

    /// Creates a selection of all unresolved dead letters.
    package init() {}

    /// Whether any condition is set. Commands that replay, edit or discard dead letters require a condition.
    package var isNarrow: Bool { self != LetterSelection() }

    /// The status filter that applies: ``status`` if it is set, else `all` with ``ids`` and `unresolved` without.
    package var effectiveStatus: Status { status ?? (ids == nil ? .unresolved : .all) }

    /// The selection restricted to the dead letters that exist at present, so that a command affects only what its user
    /// has seen.
    package var untilNow: LetterSelection {
        var selection = self
        if ids == nil { selection.until = min(until ?? .latest, .now) }
        return selection
    }
}
