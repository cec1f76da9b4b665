extension RouteTable {
    /// The route of an operation on dead letters. All operations share one message type.
    package static func route(of operation: LetterOperation) -> TypedRoute<LetterQuestion> {
        let isQuery = [.list, .summary, .show, .export, .replays].contains(operation)
        return TypedRoute(
            isQuery ? .query : .command, operation.routingKey, LetterQuestion.read, to: QueueName.letterOperations,
            from: [.operator], documentation: documentation(of: operation))
    }

    private static func documentation(of operation: LetterOperation) -> Route.Documentation {
        switch operation {
        case .list:
            .init(title: "Letters", summary: "The selected letters, latest first, in pages.")
        case .summary:
            .init(
                title: "Groups of letters",
                summary: """
                    Letters grouped by service, reason and kind of error. Errors that only differ in numbers and ids \
                    are of one kind.
                    """)
        case .show:
            .init(title: "A letter", summary: "One letter with all that is known about it.")
        case .export:
            .init(title: "Letters whole", summary: "Letters whole, as JSON lines, a piece at a time.")
        case .replay:
            .init(
                title: "Replay", summary: "Sends letters back to the queues they came from, with their ids.",
                details: """
                    By default it sends 1, then 2, 5, 20, 100 and 500 at a time, each step after all letters before took
                    effect. A letter that fails again becomes a dead letter at once. Like every change of letters it is
                    done once for each `message_id`.
                    """)
        case .replays:
            .init(title: "Replays", summary: "The latest 50 replays, the latest first, or one.")
        case .pause:
            .init(title: "Stop of a replay", summary: "Stops a replay. Results of letters that were sent still count.")
        case .resume:
            .init(title: "Resumption of a replay", summary: "Continues a stopped replay, with few letters first.")
        case .edit:
            .init(
                title: "Edit of a letter",
                summary: """
                    Gives an open letter another body, or changes the bodies of all open letters of a selection; the \
                    originals are kept.
                    """)
        case .discard:
            .init(title: "Discard", summary: "Marks open letters as not needed.")
        case .undo:
            .init(title: "Undo", summary: "Undoes a discard or an edit.")
        }
    }
}
