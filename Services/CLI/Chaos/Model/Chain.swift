/// Commands that are published on one channel without waiting for answers, and must take effect in that order.
///
/// They are a new request and commands about its booking, or they all set one new flight or destination. No other
/// command is about that subject.
package struct Chain: Sendable, Hashable {
    package struct Link: Sendable, Hashable {
        package var command: Command
        /// The `message_id`, if it has one.
        package var messageID: String?
        /// The message has a `reply_to`.
        package var wantsReply: Bool

        package init(_ command: Command, messageID: String? = nil, wantsReply: Bool = false) {
            self.command = command
            self.messageID = messageID
            self.wantsReply = wantsReply
        }

        var isCancellation: Bool { if case .cancel = command { true } else { false } }
    }

    /// The request id, flight or destination.
    package var subject: String
    package var links: [Link]
    /// The keys of changes, comments and cancellations end in the publisher's name.
    package var isNamed: Bool

    package init(_ subject: String, _ links: [Link], isNamed: Bool = false) {
        self.subject = subject
        self.links = links
        self.isNamed = isNamed
    }

    /// The request with which a chain about a booking begins.
    package var request: SentRequest? { if case .request(let request)? = links.first?.command { request } else { nil } }

    /// Whether one link must take effect before another. A cancellation without a name has another queue than changes
    /// and comments, so it and they may pass each other.
    func mustPrecede(_ first: Int, _ second: Int) -> Bool {
        first < second && (isNamed || links[first].isCancellation == links[second].isCancellation)
    }
}

/// A chain, and what its sender knows of it.
package struct SentChain: Sendable {
    package var chain: Chain
    /// The number of links at its beginning that the broker has confirmed. The others may have arrived or not.
    package var confirmed: Int
    /// The first link that was unconfirmed when a channel was lost. From there on the chain was published again, and
    /// the copies of the lost channel may arrive at any time.
    package var resentFrom: Int?
    /// The first answer to each link, by its index.
    package var replies: [Int: Reply] = [:]
    /// Nothing was killed or cut off, so the broker has delivered each link once.
    package var isUndisturbed = true

    /// A chain that the broker has confirmed.
    package init(_ chain: Chain) {
        self.chain = chain
        confirmed = chain.links.count
    }

    /// Every link with a `reply_to` has an answer.
    package var hasAllReplies: Bool { replies.count == chain.links.count(where: \.wantsReply) }
}

/// What the system shows of a booking, flight or destination after all commands about it.
package struct Trace: Sendable {
    package var details = Details()
    package var comment: String?
    /// The booking in each `booking.changed`, in the order of `change`; nil if these events can't be seen.
    package var changes: [Details]?
    package var fare: Fare?
    /// The schedule, without a revision.
    package var flight: ScheduledFlight?

    package init() {}
}
