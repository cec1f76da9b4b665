/// A sequence of commands that are published on one channel without waiting for replies, and must take effect in that
/// order.
///
/// A chain is either a new request followed by commands about its booking, or a series of changes to one new flight or
/// destination. No command outside the chain has the same subject.
package struct Chain: Sendable, Hashable {
    /// One command of a chain.
    package struct Link: Sendable, Hashable {
        package var command: Command
        /// The `message_id`, or nil if the message has none.
        package var messageID: String?
        /// Whether the message has a `reply_to`.
        package var wantsReply: Bool

        package init(_ command: Command, messageID: String? = nil, wantsReply: Bool = false) {
            self.command = command
            self.messageID = messageID
            self.wantsReply = wantsReply
        }

    }

    /// The request id, flight or destination.
    package var subject: String
    package var links: [Link]
    /// Whether the routing keys of changes, comments and cancellations end in the publisher's name.
    package var isNamed: Bool

    package init(_ subject: String, _ links: [Link], isNamed: Bool = false) {
        self.subject = subject
        self.links = links
        self.isNamed = isNamed
    }

    /// The request with which a chain about a booking begins.
    package var request: SentRequest? { if case .request(let request)? = links.first?.command { request } else { nil } }
}

/// A chain with the confirms and replies that its sender has received.
package struct SentChain: Sendable {
    package var chain: Chain
    /// The number of leading links that the broker has confirmed. The remaining links may or may not have arrived.
    package var confirmed: Int
    /// The index of the first link that was unconfirmed when a channel was lost. The chain was published again from
    /// this link on, and the copies sent on the lost channel may arrive at any time.
    package var resentFrom: Int?
    /// The first reply to each link, by the link's index.
    package var replies: [Int: Reply] = [:]
    /// Whether the run had no faults, in which case the broker has delivered each link exactly once.
    package var isUndisturbed = true

    /// Creates a chain that the broker has confirmed completely.
    package init(_ chain: Chain) {
        self.chain = chain
        confirmed = chain.links.count
    }

    /// Whether every link with a `reply_to` has received a reply.
    package var hasAllReplies: Bool { replies.count == chain.links.count(where: \.wantsReply) }
}

/// The observed state of a booking, flight or destination after all commands about it have taken effect.
package struct Trace: Sendable {
    package var details = Details()
    package var comment: String?
    /// The booking's details in each `booking.changed` event, sorted by the field `change`; nil if these events are not
    /// observable.
    package var changes: [Details]?
    package var fare: Fare?
    /// The schedule, without a revision.
    package var flight: ScheduledFlight?

    package init() {}
}
