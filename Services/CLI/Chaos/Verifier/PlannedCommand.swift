import CarameloChecking
import CarameloModel

/// A generated command, with the options for sending it.
package struct PlannedCommand: Sendable, Hashable {
    /// The names under which the report counts commands.
    package enum Kind: String, CaseIterable, Sendable {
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
    package var id: String
    package var kind: Kind
    package var command: Command
    /// Whether the message has a `reply_to`.
    var wantsReply = false
    /// A request id. The command is held back until that request's outcome has been published.
    package var after: String?
    /// Whether the command waits only for the broker's confirm of the request in ``after``, instead of its outcome.
    var waitsOnlyForConfirm = false
}

extension PlannedCommand {
    /// A command that requests no reply.
    package init(_ kind: Kind, _ command: Command, id: String, after: String? = nil) {
        self.init(id: id, kind: kind, command: command, after: after)
    }

    /// A single request, or a group with this id. It requests a reply.
    init(booking requests: [SentRequest], id: String) {
        if requests.count == 1 {
            self.init(id: id, kind: .request, command: .request(requests[0]), wantsReply: true)
        } else {
            self.init(id: id, kind: .group, command: .group(SentGroup(id: id, requests)), wantsReply: true)
        }
    }
}
