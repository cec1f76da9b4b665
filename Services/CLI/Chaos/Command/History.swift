import CarameloChecking
import CarameloModel

/// A command, and how it is sent.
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
    /// The message has a `reply_to`.
    var wantsReply = false
    /// The command waits until this request's outcome has been published.
    var after: String?
    /// It waits only until the broker has confirmed that request.
    var waitsOnlyForConfirm = false
}

/// The commands that were sent, and their answers.
struct History: Sendable {
    struct Entry: Sendable {
        var planned: PlannedCommand
        /// The broker confirmed the command, or it was answered. Otherwise it may have been lost or not.
        var isAcknowledged: Bool
        var reply: Reply?
        /// The command was published several times, each time as another message.
        var isRepeated = false

        /// The entry as the oracle takes it.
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
    /// The load, in no order.
    var load: [Entry] = []
    /// The chains, which are sent beside the load.
    var chains: [SentChain] = []
    /// The checkouts. Their requests, groups and fare changes are in ``load``.
    var checkouts: [Checkout] = []
    /// The trips, which are sent beside the load.
    var trips: [Trip] = []

    var all: [Entry] { setup.flatMap(\.self) + load }
}
