import CarameloChecking
import CarameloModel

/// The commands that a run has sent, with their confirms and replies.
package struct History: Sendable {
    struct Entry: Sendable {
        var planned: PlannedCommand
        /// Whether the command was confirmed by the broker or received a reply. Otherwise it may or may not have
        /// arrived.
        var isAcknowledged: Bool
        var reply: Reply?
        /// Whether the command may have been published several times, each time as a separate message.
        var isRepeated = false

        /// The entry converted for the oracle.
        var issued: IssuedCommand {
            var issued = IssuedCommand(planned.command, reply: reply, wantsReply: planned.wantsReply)
            issued.isAcknowledged = isAcknowledged
            issued.isRepeated = isRepeated
            issued.mayPrecedeRequest = planned.after == nil
            return issued
        }
    }

    /// A time before the first command was sent, in milliseconds since 1970.
    var begins = 0
    /// A time after the last command had taken effect.
    var ends = 0
    /// The rules by which the services decided the commands.
    package var rules = Rules()
    /// Whether faults may have kept replies from being delivered.
    var mayLoseReplies = false
    /// The commands of the setup, step by step.
    var setup: [[Entry]] = []
    /// The commands of the main load, in no particular order.
    var load: [Entry] = []
    /// The chains, which are sent concurrently with the main load.
    var chains: [SentChain] = []
    /// The checkouts. Their requests, groups and fare changes are in ``load``.
    var checkouts: [Checkout] = []
    /// The trips, which are sent concurrently with the main load.
    var trips: [Trip] = []
    /// Nil in a run that leaves the tariff alone. The schedules of its flights are in ``load``.
    var tariffSales: TariffSales?

    var all: [Entry] { setup.flatMap(\.self) + load }
}
