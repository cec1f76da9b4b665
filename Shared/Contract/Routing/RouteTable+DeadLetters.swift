extension RouteTable {
    /// The route of an operation on dead letters. All operations share one message type.
    package static func route(of operation: LetterOperation) -> TypedRoute<LetterQuestion> {
        let isQuery = [.list, .summary, .show, .export, .replays].contains(operation)
        return TypedRoute(
            isQuery ? .query : .command, operation.routingKey, operation.read, to: QueueName.deadLetterOperations,
            from: [.operator], documentation: documentation(of: operation))
    }

    private static func documentation(of operation: LetterOperation) -> Route.Documentation {
        switch operation {
        case .list:
            .init(title: "Dead letter list", summary: "List the selected dead letters, newest first, in pages.")
        case .summary:
            .init(
                title: "Dead letter summary", summary: "Group dead letters by service, reason and kind of error.",
                details: "Errors that differ only in numbers and ids are of the same kind.")
        case .show:
            .init(title: "Dead letter details", summary: "Get a dead letter with all its details.")
        case .export:
            .init(title: "Dead letter export", summary: "Export complete dead letters as JSON Lines, in chunks.")
        case .replay:
            .init(
                title: "Replay", summary: "Send dead letters back to their original queues, with their original ids.",
                details: """
                    By default, the replay sends batches of 1, 2, 5, 20, 100 and then 500 letters. Each batch starts
                    after all earlier letters were processed successfully. A message that fails again becomes a dead
                    letter immediately. Like every command that changes dead letters, this command is deduplicated by
                    `message_id`.
                    """)
        case .replays:
            .init(title: "Replay list", summary: "List the latest 50 replays, newest first, or get a single replay.")
        case .pause:
            .init(
                title: "Replay pause", summary: "Pause a replay.",
                details: "The results of letters that were already sent are still recorded.")
        case .resume:
            .init(title: "Replay resumption", summary: "Resume a paused replay, starting with a small batch.")
        case .edit:
            .init(
                title: "Dead letter edit",
                summary: "Replace the body of an open dead letter, or transform all selected open letters.",
                details: "The original bodies are kept.")
        case .discard:
            .init(title: "Discard", summary: "Mark open dead letters as no longer needed.")
        case .undo:
            .init(title: "Undo", summary: "Undo a discard or an edit.")
        }
    }
}
