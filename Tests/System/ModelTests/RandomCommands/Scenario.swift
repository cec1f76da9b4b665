import CarameloModel

/// Commands that are published together.
struct Step: Sendable {
    var commands: [Command]
    /// The step has one command, and waits for its answer.
    var wantsReply = false
    /// Milliseconds to wait before.
    var delay = 0
    /// Another routing key than the command's own.
    var key: String?
    /// A cancellation that may reach the broker before its request.
    var mayPrecedeRequest = false
}

/// Steps that belong together. In a dialogue each waits for the answer to the one before, otherwise each waits for its
/// own delay.
struct Scenario: Sendable {
    var steps: [Step]
    /// A dialogue has flights, destinations and customers of its own, so each of its steps has one correct result.
    var isDialogue = false
    /// Commands that are sent in order without waiting, instead of steps.
    var chain: Chain?
    /// The rounds of a trip, instead of steps.
    var trip: Trip?

    var commandCount: Int { steps.reduce(chain?.links.count ?? trip?.commands.count ?? 0) { $0 + $1.commands.count } }

    static func send(_ commands: [Command]) -> Scenario { Scenario(steps: [Step(commands: commands)]) }
    static func ask(_ command: Command) -> Scenario { Scenario(steps: [Step(commands: [command], wantsReply: true)]) }
    static func dialogue(_ commands: [Command]) -> Scenario {
        Scenario(steps: commands.map { Step(commands: [$0], wantsReply: true) }, isDialogue: true)
    }
}
