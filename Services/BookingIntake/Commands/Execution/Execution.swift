import CarameloContract

/// What has become of an ordered command in one execution.
enum Execution: Sendable {
    case done(CommandResult)
    case waits(WaitReason)
    /// The command has done one step, and goes on with the next batch.
    case continues

    /// Done, with nothing to publish but the reply.
    static func reply(_ reply: CommandReply) -> Execution { .done(CommandResult(reply)) }

    init(_ error: DecisionError) {
        switch error {
        case .unknown(let subject): self = .waits(.request(subject))
        case .pending(let subject): self = .waits(.outcome(subject))
        case .refused(let reply): self = .reply(reply)
        case .nothingToDo(let reply):
            var result = CommandResult(reply)
            result.isHarmless = true
            self = .done(result)
        }
    }

    var result: CommandResult? { if case .done(let result) = self { result } else { nil } }
}
