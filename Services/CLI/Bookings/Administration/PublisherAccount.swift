import CarameloContract
import CarameloManagement

/// A publisher's user in one virtual host.
struct PublisherAccount {
    let name: String
    var isPaused = false
    /// The keys that the user may still send without its name, although only `upstream` and `operator` should.
    var oldKeys: [String] = []

    var status: String { isPaused ? "paused" : "active" }
    var queue: String { name + ".outcomes" }
    var definitions: [Definition] { ShippedDefinitions.publisher(name, isPaused: isPaused) }
    /// The policy of the queue. It outlives the publisher, as the broker's record that the name has been used.
    var policies: [Definition] { definitions.filter { $0.kind == .policy } }

    /// The ``policies`` that the broker has; none for a name that no publisher can have.
    func policies(in inventory: Inventory) -> [BrokerResource] {
        ShippedDefinitions.isValid(publisher: name) ? policies.compactMap { inventory[$0] } : []
    }

    /// Whether the broker has the publisher's exchange, which has the same name as its queue.
    func hasExchange(in inventory: Inventory) -> Bool {
        guard ShippedDefinitions.isValid(publisher: name) else { return false }
        let exchange = definitions.first { $0.kind == .exchange && $0.fields.name == queue }
        return exchange.flatMap { inventory[$0].map($0.isSatisfied) } == true
    }

    /// Whether a definition is the permission that lists this publisher's routing keys.
    func isKeyPermission(_ definition: Definition) -> Bool {
        definition.user == name && definition.fields.text("exchange") == Exchange.bookings
    }

    /// Returns the definitions that are missing or outdated on the broker. An existing queue is never included, because
    /// its limits can't be changed.
    func changes(to inventory: Inventory) -> [Definition] {
        definitions.map { inventory.adapted($0) }.filter { wanted in
            guard let actual = inventory[wanted] else { return true }
            return wanted.kind != .queue && !wanted.isSatisfied(by: actual)
        }
    }
}

extension Inventory {
    var publishers: [PublisherAccount] { users.keys.sorted().compactMap(publisher) }

    /// Returns the account if the user is a publisher. A publisher is recognized by its permission to read only its own
    /// outcomes, which is the same in every release.
    func publisher(_ name: String) -> PublisherAccount? {
        guard ShippedDefinitions.isValid(publisher: name), users[name]?.isAdministrator == false else { return nil }
        var account = PublisherAccount(name: name)
        let definitions = account.definitions
        guard let outcomes = definitions.first(where: { $0.fields.text("exchange") == Exchange.bookingOutcomes }),
            self[outcomes].map(outcomes.isSatisfied) == true
        else { return nil }
        let permission = definitions.first { $0.kind == .permission }.flatMap { self[$0] }
        account.isPaused = permission?.allowsWriting(Exchange.bookings) != true
        // A user without a topic permission may use any routing key.
        let keyPermission = definitions.first(where: account.isKeyPermission).flatMap { self[$0] }
        account.oldKeys = Self.keysThatNeedName.filter { keyPermission?.allowsWriting($0) ?? true }
        return account
    }

    private static let keysThatNeedName = RouteTable.all.map(\.key).filter(RoutingKey.needsPublisherName).sorted()
}

extension BrokerResource {
    /// RabbitMQ treats an empty pattern as a pattern that matches nothing.
    fileprivate func allowsWriting(_ name: String) -> Bool {
        !text("write").isEmpty && (try? Regex(text("write")).firstMatch(in: name)) != nil
    }
}
