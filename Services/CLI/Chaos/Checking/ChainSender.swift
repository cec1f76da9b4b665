import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloLocking
import CarameloModel
import Foundation

/// Publishes chains on one channel, and collects their confirms and replies.
///
/// `BookingClient` is unsuitable for chains: it gives every message an id, keeps no order between calls that wait for
/// replies, and does not report which messages it has published again.
///
/// After a lost connection, a nack or a returned message, the sender opens a new channel. It then publishes each chain
/// again from its first unconfirmed link, as any publisher must do to preserve the order.
package final class ChainSender: Sendable {
    private let addresses: [AMQPAddress]
    private let translator: Translator
    private let onSend: @Sendable (Command) -> Void
    private let chains = Locked<[SentChain]>([])
    private let isStopped = Locked(false)

    private static let replyTo = "amq.rabbitmq.reply-to"

    /// The broker has nacked or returned a message, or has cancelled the consumer of the replies.
    private struct NotAccepted: Error {}

    /// Identifies a link by the index of its chain and its index within that chain.
    private struct LinkPosition: Hashable {
        let chain: Int
        let link: Int
    }

    /// The publishing state of one channel.
    private struct Progress {
        /// The number of chains that this channel has published or skipped as confirmed.
        var chains = 0
        var lastTag: UInt64 = 0
        var unconfirmed: [UInt64: LinkPosition] = [:]
        /// Links that were confirmed while an earlier link of their chain is still unconfirmed.
        var confirmedAhead: Set<LinkPosition> = []
        /// Whether the broker has stopped reading from the connection because of an alarm.
        var isBlocked = false
    }

    /// Starts connecting in the background.
    /// - Parameter onSend: is called with each command when it is handed to this sender.
    package init(
        _ addresses: [AMQPAddress], _ translator: Translator, onSend: @escaping @Sendable (Command) -> Void = { _ in }
    ) {
        self.onSend = onSend
        self.addresses = addresses
        self.translator = translator
        // Reading from the connection blocks, so it needs a thread instead of a task.
        Thread.detachNewThread { self.run() }
    }

    /// Publishes a chain as soon as there is a connection.
    /// - Returns: the index of the chain in ``sent``.
    @discardableResult
    package func send(_ chain: Chain) -> Int {
        for link in chain.links { onSend(link.command) }
        var sent = SentChain(chain)
        sent.confirmed = 0
        return chains.withLock { chains in
            chains.append(sent)
            return chains.count - 1
        }
    }

    subscript(index: Int) -> SentChain { chains.withLock { $0[index] } }

    /// All chains so far, in the order of ``send(_:)``.
    package var sent: [SentChain] { chains.withLock { $0 } }

    /// Whether the broker has confirmed every link.
    package var isConfirmed: Bool { chains.withLock { $0.allSatisfy { $0.confirmed == $0.chain.links.count } } }

    package func stop() { isStopped.withLock { $0 = true } }

    private func run() {
        var node = 0
        while !isStopped.withLock({ $0 }) {
            var progress = Progress()
            try? runChannel(at: addresses[node % addresses.count], &progress)
            chains.withLock { chains in
                for position in progress.unconfirmed.values where chains[position.chain].resentFrom == nil {
                    chains[position.chain].resentFrom = chains[position.chain].confirmed
                }
            }
            node += 1
            usleep(300_000)
        }
    }

    private func runChannel(at address: AMQPAddress, _ progress: inout Progress) throws {
        var connection = try AMQPConnection(to: address, name: "caramelo-chains")
        try connection.openChannel(1)
        try connection.selectConfirms(channel: 1)
        try connection.consume(Self.replyTo, prefetch: 0, channel: 1, noAck: true)
        while !isStopped.withLock({ $0 }) {
            if !progress.isBlocked { try publishNew(on: &connection, &progress) }
            while let incoming = try connection.next() { try handle(incoming, &progress) }
            usleep(10_000)
        }
        connection.close()
    }

    private func publishNew(on connection: inout AMQPConnection, _ progress: inout Progress) throws {
        let first = progress.chains
        for sent in chains.withLock({ Array($0[first...]) }) {
            guard connection.isWritable else { break }
            for index in sent.confirmed..<sent.chain.links.count {
                let position = LinkPosition(chain: progress.chains, link: index)
                progress.lastTag += 1
                progress.unconfirmed[progress.lastTag] = position
                let (message, key) = Self.message(of: sent.chain, at: position)
                try connection.publish(message, to: Exchange.bookings, routingKey: key, isMandatory: true, channel: 1)
            }
            progress.chains += 1
        }
        try connection.flush()
    }

    private static func message(of chain: Chain, at position: LinkPosition) -> (AMQPMessage, key: String) {
        let link = chain.links[position.link]
        let publisher = Publishers.names[Publishers.index(of: chain.subject)]
        var message = AMQPMessage(body: link.command.body)
        message.contentType = "application/json"
        message.messageID = link.messageID
        message.appID = publisher
        if link.wantsReply {
            message.replyTo = replyTo
            message.correlationID = "\(position.chain) \(position.link)"
        }
        let key = link.command.routingKey
        return (message, chain.isNamed && link.command.takesName ? "\(key).\(publisher)" : key)
    }

    private func handle(_ incoming: AMQPIncoming, _ progress: inout Progress) throws {
        switch incoming {
        case .confirmed(let last, let isMultiple, _):
            let tags = isMultiple ? progress.unconfirmed.keys.filter { $0 <= last } : [last]
            for tag in tags {
                if let position = progress.unconfirmed.removeValue(forKey: tag) {
                    confirm(position, &progress.confirmedAhead)
                }
            }
        case .delivery(let delivery): recordReply(delivery.message)
        case .blocked: progress.isBlocked = true
        case .unblocked: progress.isBlocked = false
        case .refused, .returned, .consumerCancelled: throw NotAccepted()
        case .empty: break
        }
    }

    /// Queues confirm independently of each other, so a link may be confirmed before an earlier one.
    private func confirm(_ position: LinkPosition, _ confirmedAhead: inout Set<LinkPosition>) {
        confirmedAhead.insert(position)
        var count = chains.withLock { $0[position.chain].confirmed }
        while confirmedAhead.remove(LinkPosition(chain: position.chain, link: count)) != nil { count += 1 }
        chains.withLock { [count] in $0[position.chain].confirmed = count }
    }

    private func recordReply(_ message: AMQPMessage) {
        let numbers = (message.correlationID ?? "").split(separator: " ").compactMap { Int($0) }
        guard numbers.count == 2 else { return }
        let (chain, link) = (numbers[0], numbers[1])
        chains.withLock { chains in
            guard chains[chain].replies[link] == nil else { return }
            let reply = try? translator.reply(message.body, to: chains[chain].chain.links[link].command)
            chains[chain].replies[link] = reply ?? .refused("an unreadable answer")
        }
    }
}
