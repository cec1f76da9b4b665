import CarameloContract
import CarameloManagement

/// A publisher's user in one virtual host.
struct PublisherAccount {
    let name: String
    var isPaused = false
    /// Whether the publisher may use the routing keys of 0.2.
    var hasOldKeys = false

    var status: String { isPaused ? "paused" : "active" }
    var queue: String { name + ".outcomes" }
    var definitions: [Definition] { ShippedDefinitions.publisher(name, isPaused: isPaused, hasOldKeys: hasOldKeys) }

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
        let definitions = PublisherAccount(name: name).definitions
        guard let outcomes = definitions.first(where: { $0.fields.text("exchange") == Exchange.bookingOutcomes }),
            self[outcomes].map(outcomes.isSatisfied) == true
        else { return nil }
        return PublisherAccount(
            name: name, isPaused: !mayWrite(Exchange.bookings, by: definitions.first { $0.kind == .permission }),
            hasOldKeys: mayWrite(
                RoutingKey.bookingCancel, by: definitions.first { $0.fields.text("exchange") == Exchange.bookings }))
    }

    /// RabbitMQ treats an empty pattern as a pattern that matches nothing.
    private func mayWrite(_ name: String, by permission: Definition?) -> Bool {
        guard let permission, let pattern = self[permission]?.text("write"), !pattern.isEmpty else { return false }
        return (try? Regex(pattern).firstMatch(in: name)) != nil
    }
}
