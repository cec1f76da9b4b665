import CarameloChecking
import CarameloModel

/// A generated command, with the options for sending it.
struct PlannedCommand: Sendable, Hashable {
    /// The names under which the report counts commands.
    enum Kind: String, CaseIterable, Sendable {
        case request = "booking.request"
        case invalid = "invalid request"
        case duplicate = "twin"
        case reuse = "request_id used again"
        case record = "booking.record"
        case group = "booking.group"
        case cancel = "booking.cancel"
        case cancelGroup = "booking.group_cancel"
        case change = "booking.change"
        case comment = "booking.comment"
        case unreadable
        case refused = "refused command"
        case set = "destination.set"
        case schedule = "flight.schedule"
        case end = "flight.cancel"

        /// The kind of a link of a chain.
        init(_ link: Chain.Link) { self = Self(rawValue: link.command.routingKey) ?? .request }
    }

    /// The `message_id`, which stays the same when the command is published again.
    var id: String
    var kind: Kind
    var command: Command
    /// Whether the message has a `reply_to`.
    var wantsReply = false
    /// A request id. The command is held back until that request's outcome has been published.
    var after: String?
    /// Whether the command waits only for the broker's confirm of the request in ``after``, instead of its outcome.
    var waitsOnlyForConfirm = false
}

/// The commands that a run has sent, with their confirms and replies.
struct History: Sendable {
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
    var rules = Rules()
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

    var all: [Entry] { setup.flatMap(\.self) + load }
}
