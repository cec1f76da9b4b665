/// A command that was sent, with its reply.
package struct IssuedCommand: Sendable {
    package var command: Command
    /// Nil if no reply was requested, or if none arrived.
    package var reply: Reply?
    /// Whether the command was sent more than once, in which case the reply may belong to a later copy.
    package var isRepeated = false
    /// Whether the broker confirmed the command. An unconfirmed command may or may not have arrived.
    package var isAcknowledged = true
    /// Whether the command had a `reply_to`. Without a `reply_to`, a refused command becomes a dead letter.
    package var wantsReply: Bool
    /// Whether this cancellation may be processed before its request. That can happen if it was published before the
    /// broker had the request, or if a release that guarantees no order was running.
    package var mayPrecedeRequest = false

    /// Creates a command that the broker has confirmed.
    package init(_ command: Command, reply: Reply? = nil, wantsReply: Bool? = nil) {
        self.command = command
        self.reply = reply
        self.wantsReply = wantsReply ?? (reply != nil)
    }
}

/// A set of commands that were in flight together, with the outcomes observed after all had taken effect.
///
/// A phase with one command has one correct result. With several commands, the oracle accepts every result that some
/// order could have produced, as far as that can be decided without trying all orders.
package struct Phase: Sendable {
    /// A time before the first command was sent, in milliseconds since 1970.
    package var begins: Int
    /// A time after the last command had taken effect.
    package var ends: Int
    /// The commands, in no particular order. If several commands change the same destination or flight, each needs a
    /// revision.
    package var issued: [IssuedCommand]
    /// The outcomes by request id. Only the outcomes of requests that were made or cancelled in this phase are checked.
    package var outcomes: [String: Outcomes]
    /// The commands whose relative order is guaranteed. They are not in ``issued``.
    package var chains: [SentChain] = []
    package var checkouts: [Checkout] = []
    /// The trips. Their commands are not in ``issued``.
    package var trips: [Trip] = []
    /// Nil if the tariff was left alone. The requests of these sales are not in ``issued``.
    package var tariffSales: TariffSales?
    /// The observed final states, by subject. They are needed for the subjects of chains, and for bookings that are
    /// part of a trip, have several changes in flight, or may have moved to one of several flights.
    package var traces: [String: Trace] = [:]

    package init(begins: Int = 0, ends: Int = 0, _ issued: [IssuedCommand] = [], outcomes: [String: Outcomes] = [:]) {
        self.begins = begins
        self.ends = ends
        self.issued = issued
        self.outcomes = outcomes
    }
}

/// A violation of the contract's rules.
package struct Difference: Sendable, Equatable, CustomStringConvertible {
    /// The kinds of errors, named as in Jepsen.
    package enum Kind: String, Sendable {
        /// A confirmed command had no effect.
        case lost
        /// A command had more than one effect.
        case duplicated
        /// An effect occurred that no command requested, or that the rules forbid.
        case unexpected
        /// A valid message became a dead letter.
        case bystander
        /// The commands of a chain did not take effect in the order in which they were sent.
        case misordered
        /// More seats were sold or held than a flight has.
        case oversold
        /// A request did not get the seat or the fare of its valid hold.
        case dishonoured
        /// A booking's price differs from the expected price, or a hold has a fare that its flight never had.
        case mispriced
        /// A hold or booking has a price that no tariff in force explains.
        case offTariff = "off-tariff"
        /// A seat was unavailable although it was neither sold nor in a valid hold.
        case blocked
        /// A trip is in a state that no sequence of whole commands explains.
        case partial

        /// Classifies a wrong count: too low is `lost`, and too high is `duplicated`.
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
