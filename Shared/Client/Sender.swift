import CarameloAMQP
import CarameloContract
import CarameloLocking

/// The client's identity at the broker, which decides the `user_id` and the routing key of its messages.
///
/// A publisher's login books under its own name, and uses the keys that end in that name. With a shared login, such as
/// `upstream`, the publisher is the client's name. Requests then carry no `user_id`, which would override that name.
final class Sender: Sendable {
    private struct State {
        /// Whether the broker has this login's publisher queue; nil until that has been checked.
        var hasOwnQueue: Bool?
        /// A broker that authenticates by token or certificate refuses the login as `user_id`.
        var isLoginRefused = false
        /// For each plain key, the form to try first, because the broker has refused the other.
        var preferredKeys: [String: String] = [:]
    }

    let login: String
    private let name: String
    private let state: Locked<State>

    /// Logins that never belong to a publisher. Checking them would only put an error into the broker's log.
    private static let sharedLogins = ["guest", "upstream", "operator"]
    /// The commands that store their publisher with a booking or a hold. A request finds only its publisher's holds.
    private static let keysThatStorePublisher = [
        RoutingKey.bookingRequest, RoutingKey.bookingGroup, RoutingKey.bookingRecord, RoutingKey.seatsHold,
        RoutingKey.seatsRelease,
    ]

    /// - Parameter isService: whether the client belongs to one of our services, whose login is never a publisher's.
    init(login: String, name: String, isService: Bool) {
        self.login = login
        self.name = name
        let isNeverPublisher = isService || Self.sharedLogins.contains(login)
        state = Locked(State(hasOwnQueue: isNeverPublisher ? false : nil))
    }

    /// The queue that `helm/publishers` makes with a publisher's user.
    static func queue(of publisher: String) -> String { publisher + ".outcomes" }

    var hasOwnQueue: Bool? {
        get { state.withLock(\.hasOwnQueue) }
        set { state.withLock { $0.hasOwnQueue = newValue } }
    }

    /// Whether requests are booked under the login.
    var isPublisher: Bool { hasOwnQueue == true || name == login }

    /// Whether ``hasOwnQueue`` must be known before a message is published.
    static func needsOwnQueueCheck(for message: ClientMessage) -> Bool {
        keysThatStorePublisher.contains(message.routingKey) || RoutingKey.hasPublisherForm(message.routingKey)
    }

    /// Whether a shared login must leave out `user_id`, so that the client's name is the message's publisher. An
    /// exchange needs that name only to find its hold.
    private static func usesPublisherName(_ message: ClientMessage) -> Bool {
        guard message.routingKey == RoutingKey.tripExchange else {
            return keysThatStorePublisher.contains(message.routingKey)
        }
        let replacements = (try? TripExchange.read(message.body))?.requests ?? []
        return replacements.contains { $0.request.valid?.holdID != nil }
    }

    /// The message as it is published now.
    func publication(of message: ClientMessage, replyTo: String?) -> Publication {
        let publication = message.publication(by: name, replyTo: replyTo)
        guard message.isOwnCommand else { return publication }
        let key = message.routingKey
        var sent = publication.message
        if !state.withLock(\.isLoginRefused), isPublisher || !Self.usesPublisherName(message) { sent.login = login }
        let prefersPublisherKey = hasOwnQueue == true && RoutingKey.hasPublisherForm(key)
        let defaultKey = prefersPublisherKey ? RoutingKey.own(key, of: login) : key
        return Publication(
            sent, to: publication.exchange, routingKey: state.withLock { $0.preferredKeys[key] } ?? defaultKey)
    }

    /// The same message with the other form of its key, which is tried first from now on. Users created before 0.3 may
    /// use only the plain keys, and later ones only the keys with their name. An operator may change that at any time.
    /// - Returns: nil if there is no other form.
    func withOtherKey(_ refused: Publication) -> Publication? {
        // The type is the key that the caller has given.
        guard isPublisher, let plain = refused.message.type, RoutingKey.hasPublisherForm(plain) else { return nil }
        let other = refused.routingKey == plain ? RoutingKey.own(plain, of: login) : plain
        state.withLock { $0.preferredKeys[plain] = other }
        return Publication(refused.message, to: refused.exchange, routingKey: other)
    }

    /// The same message without `user_id`. All later messages leave it out too.
    func withoutLogin(_ refused: Publication) -> Publication {
        state.withLock { $0.isLoginRefused = true }
        var message = refused.message
        message.login = nil
        return Publication(message, to: refused.exchange, routingKey: refused.routingKey)
    }
}
