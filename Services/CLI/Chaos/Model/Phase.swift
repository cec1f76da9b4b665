/// A command that was sent, with its answer.
package struct IssuedCommand: Sendable {
    package var command: Command
    /// Nil where no answer was asked for or none came.
    package var reply: Reply?
    /// The command was sent more than once, so the answer may be to the second copy.
    package var isRepeated = false
    /// The broker confirmed the command. An unconfirmed one may have arrived or not.
    package var isAcknowledged = true
    /// The command had a `reply_to`. A refused one without it becomes a dead letter.
    package var wantsReply: Bool
    /// A cancellation may miss its request: it was published before the broker had that, or a release that promises no
    /// order was running.
    package var mayPrecedeRequest = false

    /// A command that the broker has confirmed.
    package init(_ command: Command, reply: Reply? = nil, wantsReply: Bool? = nil) {
        self.command = command
        self.reply = reply
        self.wantsReply = wantsReply ?? (reply != nil)
    }
}

/// Commands that were in flight together, in any order, and the outcomes seen once all had taken effect.
///
/// A phase of one command has one correct result. With more, every result is accepted that some order could have led
/// to, as far as that can be decided without trying all orders.
package struct Phase: Sendable {
    /// A time before the first command was sent, in milliseconds since 1970.
    package var begins: Int
    /// A time after the last command had taken effect.
    package var ends: Int
    /// The commands. Several changes of one destination or flight need a revision each.
    package var issued: [IssuedCommand]
    /// The outcomes by request id. Only those of requests made or cancelled in this phase are checked.
    package var outcomes: [String: Outcomes]
    /// The commands that have an order among themselves. They are not in ``issued``.
    package var chains: [SentChain] = []
    package var checkouts: [Checkout] = []
    /// The trips. Their commands are not in ``issued``.
    package var trips: [Trip] = []
    /// What became of the subjects of chains, and of bookings that are part of a trip, have several changes in flight,
    /// or may have moved to one of several flights.
    package var traces: [String: Trace] = [:]

    package init(begins: Int = 0, ends: Int = 0, _ issued: [IssuedCommand] = [], outcomes: [String: Outcomes] = [:]) {
        self.begins = begins
        self.ends = ends
        self.issued = issued
        self.outcomes = outcomes
    }
}

/// Something that breaks the contract's rules.
package struct Difference: Sendable, Equatable, CustomStringConvertible {
    /// The kinds of errors, named as in Jepsen.
    package enum Kind: String, Sendable {
        /// A confirmed command had no effect.
        case lost
        /// A command had more than one effect.
        case duplicated
        /// An effect that nothing asked for, or one that the rules forbid.
        case unexpected
        /// A good message became a dead letter.
        case bystander
        /// The commands of a chain took effect in another order than they were sent in.
        case misordered
        /// More seats were sold or held than a flight has.
        case oversold
        /// A request did not get the seat or the fare of its valid hold.
        case dishonoured
        /// A booking has another price than expected, or a hold has a fare that its flight never had.
        case mispriced
        /// A seat was unavailable although it was neither sold nor in a valid hold.
        case blocked
        /// A trip is in a state that no sequence of whole commands explains.
        case partial

        /// The kind of a wrong count: too low is `lost`, too high `duplicated`.
        package static func of(_ count: Int, insteadOf expected: Int) -> Kind { count < expected ? .lost : .duplicated }
    }

    /// The request id, destination, flight or address that is affected.
    package var subject: String
    package var problem: String
    package var kind = Kind.unexpected

    package init(_ subject: String, _ problem: String, _ kind: Kind = .unexpected) {
        self.subject = subject
        self.problem = problem
        self.kind = kind
    }

    package var description: String { "\(subject): \(problem)" }
}
