/// The queries and commands about dead letters.
package enum LetterOperation: String, Sendable, CaseIterable {
    /// Lists the selected dead letters in pages, newest first. The reply is a ``LetterPage``.
    case list
    /// Groups the selected dead letters by their kind of error.
    case summary
    /// Returns one dead letter with its headers, problems and history.
    case show
    /// Exports complete dead letters as JSON Lines, in chunks.
    case export
    /// Sends dead letters back to their original queues. The reply is a ``ReplayReport``.
    case replay
    /// Lists the replays, newest first. The reply is a ``ReplayList``.
    case replays
    /// Stops a replay. The reply is a ``ReplayReport``.
    case pause
    /// Resumes a stopped replay. The reply is a ``ReplayReport``.
    case resume
    /// Replaces the body of one dead letter, or transforms the bodies of a selection.
    case edit
    /// Marks dead letters as no longer needed.
    case discard
    /// Reverts a discard or an edit.
    case undo

    /// The routing key of the operation, such as `dead-letter.list`.
    package var routingKey: String { "dead-letter." + rawValue }
}
