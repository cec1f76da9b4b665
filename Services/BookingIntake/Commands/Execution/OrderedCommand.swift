import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// A command that takes effect in order with other commands, and therefore passes through the inbox.
protocol OrderedCommand: Sendable {
    associatedtype Message: Sendable
    static var route: TypedRoute<Message> { get }

    init(received: Received<Message>)
    var received: Received<Message> { get }

    var accessSet: AccessSet { get }
    /// The fields of bookings that the command sets, and that a late duplicate must not set again.
    var edits: [Edit] { get }

    /// Decides and stores the command. Its predecessors have taken effect, and `work` has locked its footprint.
    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
}

/// All ordered commands.
let orderedCommands: [any OrderedCommand.Type] = [
    BookingCancelCommand.self, GroupCancelCommand.self, BookingChangeCommand.self, BookingCommentCommand.self,
    TripChangeCommand.self, TripCancelCommand.self, TripExchangeCommand.self,
    DestinationSetCommand.self, FlightScheduleCommand.self, FlightCancelCommand.self, CustomerForgetCommand.self,
]

extension OrderedCommand {
    static var key: String { route.route.key }

    var edits: [Edit] { [] }
    var message: Message { received.message }
    /// The name in the routing key.
    var publisher: String? { received.publisher }
    /// The message with its vetted `reply_to`. Its id is the command's number in the inbox.
    var delivery: Delivery { received.delivery }
    /// The reply `{"ok": true}`, with the ignored fields.
    var done: CommandReply { .done.ignoring(received.ignored) }

    /// The result if the command's revision is not greater than the stored revision.
    ///
    /// The stored revision with other values is not a duplicate: its sender has failed to increase the revision.
    /// Without a `reply_to`, only a dead letter can show that.
    func superseded(isConflict: Bool) -> Execution {
        let lacksReplyTo = delivery.message.replyTo?.isEmpty ?? true
        guard isConflict, lacksReplyTo else {
            return .reply(.superseded.ignoring(received.ignored))
        }
        let detail = "this revision is stored with different values: use a higher revision, or omit it"
        return .done(CommandResult(failure: "revision_reused", detail))
    }
}
