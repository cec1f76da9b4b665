import CarameloModel

/// Commands that are published together.
struct Step: Sendable {
    var commands: [Command]
    /// Whether the step waits for a reply. Such a step has one command.
    var wantsReply = false
    /// The milliseconds to wait before publishing.
    var delay = 0
    /// A routing key that overrides the command's own key.
    var key: String?
    /// Whether the command is a cancellation that may reach the broker before its request.
    var mayPrecedeRequest = false
}

/// Steps that belong together. In a dialogue, each step waits for the reply to the previous step. Otherwise the steps
/// run concurrently, each after its own delay.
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
