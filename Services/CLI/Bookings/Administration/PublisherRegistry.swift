import CarameloContract
import CarameloManagement

/// Adds, changes and removes the publishers of one virtual host.
struct PublisherRegistry: LoginRegistry {
    let host: VirtualHost
    let inventory: Inventory

    init(_ host: VirtualHost) throws {
        self.host = host
        inventory = try host.existingInventory()
    }

    func account(_ name: String) throws(AdminFailure) -> PublisherAccount {
        if let account = inventory.publisher(name) { return account }
        throw AdminFailure(
            message: "'\(name)' is not a publisher in the virtual host '\(host.name)'; see `bookings publisher list`")
    }

    func queue(of account: PublisherAccount) -> BrokerResource? {
        account.definitions.first { $0.kind == .queue }.flatMap { inventory[$0] }
    }

    /// - Parameters:
    ///   - hasBookings: whether bookings are known to belong to the name.
    ///   - handsOver: whether the new user may own the bookings of a name that has been used.
    /// - Returns: the new password.
    func add(_ account: PublisherAccount, hasBookings: Bool, handsOver: Bool) throws -> String {
        try requireNewUser(account.name)
        try requireSetup()
        guard queue(of: account) == nil else {
            throw AdminFailure(
                message: "the queue \(account.queue) exists, and may contain an earlier publisher's outcomes")
        }
        let wasRemoved = !account.policies(in: inventory).isEmpty
        guard handsOver || !(wasRemoved || hasBookings) else {
            throw AdminFailure(
                message: "the name \(account.name) \(wasRemoved ? "belonged to a removed publisher" : "has bookings"); "
                    + "choose another name, or add --hand-over to let the new user read, change and cancel its bookings"
            )
        }
        let password = try setNewPassword(of: account.name)
        do {
            try host.apply(account.definitions.map { inventory.adapted($0) })
        } catch {
            // Remove the user, its exchange and queue, and a new policy, which would make the next attempt fail.
            _ = try? host.api.send("DELETE", ["users", account.name])
            _ = try? host.api.send("DELETE", ["exchanges", host.name, account.queue])
            _ = try? host.api.send("DELETE", ["queues", host.name, account.queue])
            for policy in account.policies where !wasRemoved {
                _ = try? host.api.send("DELETE", ["policies", host.name, policy.fields.name])
            }
            if wasRemoved { try? markAsRemoved(account) }
            throw error
        }
        return password
    }

    func update(_ account: PublisherAccount) throws {
        try host.apply(account.changes(to: inventory))
        // An open channel caches its permissions, so a pause must also close the connections.
        if account.isPaused { try disconnect(account.name) }
    }

    /// Deletes the user last, so that an interrupted removal can be repeated. If the user was deleted by other means,
    /// the publisher is recognized by its policy or its exchange.
    func remove(_ name: String, discardingOutcomes: Bool) throws {
        let hasPolicy = PublisherAccount(name: name).policies(in: inventory).contains {
            ShippedDefinitions.publisher(ofPolicy: $0) != nil
        }
        let hasExchange = PublisherAccount(name: name).hasExchange(in: inventory)
        let hasUser = inventory.publisher(name) != nil
        let account = (hasPolicy || hasExchange) && !hasUser ? PublisherAccount(name: name) : try account(name)
        if let queue = queue(of: account) {
            guard try discardingOutcomes || isEmpty(queue) else {
                throw AdminFailure(
                    message: "\(account.queue) has unread outcomes; wait for the publisher, or add --discard-outcomes")
            }
            try host.api.send("DELETE", ["queues", host.name, account.queue])
        }
        // While the exchange exists, the publisher's events are kept for its queue.
        if hasExchange { try host.api.send("DELETE", ["exchanges", host.name, account.queue]) }
        try markAsRemoved(account)
        if hasUser { try delete(name, having: account.definitions) }
    }

    private func markAsRemoved(_ account: PublisherAccount) throws {
        try host.apply(ShippedDefinitions.policies(ofRemoved: account.name).map { inventory.adapted($0) })
    }

    /// Fetches and requeues a message, because the queue's statistics lag by several seconds.
    private func isEmpty(_ queue: BrokerResource) throws -> Bool {
        guard queue.number("messages_unacknowledged") ?? 0 == 0 else { return false }
        let request = #"{"count":1,"ackmode":"ack_requeue_true","encoding":"base64","truncate":1}"#
        let response = try host.api.send("POST", ["queues", host.name, queue.name, "get"], json: request)
        return try host.api.objects(in: response).isEmpty
    }
}
