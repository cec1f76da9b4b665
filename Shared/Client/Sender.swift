import CarameloAMQP
import CarameloContract
import CarameloLocking

/// The client's identity at the broker, which determines the `user_id` and the routing key of each message.
///
/// A publisher's login books under its own name, and uses the routing keys that end with that name. With a shared
/// login, such as `upstream`, the publisher is the client's name. Requests then omit `user_id`, because the services
/// would prefer it to that name. A clerk's requests have it, with a header that preserves the name. A clerk who sells
/// for a publisher uses the routing keys that end with that publisher's name.
final class Sender: Sendable {
    /// Who uses the client.
    enum Role: Equatable {
        case program
        /// A person, whose login the ledger records with each sale, and the publisher for which that person sells.
        case clerk(PublisherScope?)
        /// One of Caramelo's services, whose login is never a publisher's.
        case service
    }

    private struct State {
        /// Whether the broker has this login's publisher queue; nil until that has been checked.
        var hasOwnQueue: Bool?
        /// Whether the broker has refused the login as `user_id`, as it does if it authenticates by token or
        /// certificate.
        var isLoginRefused = false
        /// Whether the broker has refused a key without the name, which identifies a publisher that has no queue.
        var isPlainKeyRefused = false
    }

    let login: String
    private let name: String
    private let role: Role
    /// Whether the login is a service's, or one of the broker's standard users.
    let isNeverPublisher: Bool
    private let state: Locked<State>

    /// The logins that never belong to a publisher. Inspecting their queues would only add an error to the broker's
    /// log.
    private static let sharedLogins = ["guest", "upstream", "operator"]
    /// The commands that store their publisher with a booking or a hold. A request can use only the holds of its own
    /// publisher, so all these commands must have the same publisher.
    private static let keysThatStorePublisher = [
        RoutingKey.bookingRequest, RoutingKey.bookingGroup, RoutingKey.bookingRecord, RoutingKey.seatsHold,
        RoutingKey.seatsRelease,
    ]

    init(login: String, name: String, role: Role) {
        self.login = login
        self.name = name
        self.role = role
        isNeverPublisher = role == .service || Self.sharedLogins.contains(login)
        state = Locked(State(hasOwnQueue: isNeverPublisher ? false : nil))
    }

    /// Returns the name of the queue that `helm/publishers` creates together with a publisher's user.
    static func queue(of publisher: String) -> String { publisher + ".outcomes" }

    var hasOwnQueue: Bool? {
        get { state.withLock(\.hasOwnQueue) }
        set { state.withLock { $0.hasOwnQueue = newValue } }
    }

    /// Whether requests are booked under the login.
    var isPublisher: Bool { hasOwnQueue == true || name == login }

    /// Whether ``hasOwnQueue`` must be known before a message is published.
    static func needsOwnQueueCheck(for message: ClientMessage) -> Bool {
        keysThatStorePublisher.contains(message.routingKey) || isSentWithName(message.routingKey)
    }

    /// Whether a publisher adds its name to a key: if it must, or if the name affects the reply, as in a quote.
    private static func isSentWithName(_ key: String) -> Bool {
        RoutingKey.needsPublisherName(key) || RoutingKey.hasPublisherForm(key)
    }

    /// Whether the client's name must become the message's publisher, instead of a shared login. A
    /// `trip.exchange` needs that name only if it uses a hold.
    private static func usesPublisherName(_ message: ClientMessage) -> Bool {
        guard message.routingKey == RoutingKey.tripExchange else {
            return keysThatStorePublisher.contains(message.routingKey)
        }
        let replacements = (try? TripExchange.read(message.body))?.requests ?? []
        return replacements.contains { $0.request.valid?.holdID != nil }
    }

    /// Returns the message with the `user_id` and the routing key that currently apply.
    func publication(of message: ClientMessage, replyTo: String?) -> Publication {
        let publication = message.publication(by: name, replyTo: replyTo)
        guard message.isOwnCommand else { return publication }
        var sent = publication.message
        let needsName = !isPublisher && Self.usesPublisherName(message)
        let isClerk = if case .clerk = role { true } else { false }
        if !state.withLock(\.isLoginRefused), isClerk || !needsName { sent.login = login }
        if isClerk, needsName { sent.headers[Contract.publisherHeader.name] = .text(Contract.publisherHeader.value) }
        return Publication(sent, to: publication.exchange, routingKey: routingKey(for: message.routingKey))
    }

    private func routingKey(for key: String) -> String {
        if case .clerk(let publisher?) = role, key == RoutingKey.queryQuote || Self.keysThatStorePublisher.contains(key)
        {
            return RoutingKey.own(key, of: publisher.name)
        }
        let hasNamedKeys = state.withLock { $0.hasOwnQueue == true || $0.isPlainKeyRefused }
        return hasNamedKeys && Self.isSentWithName(key) ? RoutingKey.own(key, of: login) : key
    }

    /// Returns a refused message with the login at the end of its routing key, and uses such keys from now on.
    /// - Returns: nil if the login is not a publisher's, or if the key needs no name or has one.
    func withNamedKey(_ refused: Publication) -> Publication? {
        guard isPublisher, !isNeverPublisher, RoutingKey.needsPublisherName(refused.routingKey) else { return nil }
        state.withLock { $0.isPlainKeyRefused = true }
        let key = RoutingKey.own(refused.routingKey, of: login)
        return Publication(refused.message, to: refused.exchange, routingKey: key)
    }

    /// Returns a refused message without its `user_id`, and omits `user_id` from all later messages.
    func withoutLogin(_ refused: Publication) -> Publication {
        state.withLock { $0.isLoginRefused = true }
        var message = refused.message
        message.login = nil
        return Publication(message, to: refused.exchange, routingKey: refused.routingKey)
    }
}
