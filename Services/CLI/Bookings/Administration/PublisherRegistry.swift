import CarameloContract
import CarameloManagement

/// Adds, changes and removes the publishers of one virtual host.
struct PublisherRegistry {
    private let host: VirtualHost
    let inventory: Inventory

    init(_ host: VirtualHost) throws {
        self.host = host
        inventory = try host.inventory()
        guard inventory.exists else { throw AdminFailure(message: "the virtual host '\(host.name)' does not exist") }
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
        guard inventory.users[account.name] == nil else {
            throw AdminFailure(message: "the broker already has a user named \(account.name)")
        }
        guard try host.api.read("exchanges", host.name, Exchange.bookingOutcomes) != nil else {
            throw AdminFailure(message: "the virtual host '\(host.name)' is not set up; run `bookings broker setup`")
        }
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
            // Remove the user, the queue and a new policy, which would make the next attempt fail.
            _ = try? host.api.send("DELETE", ["users", account.name])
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
        if account.isPaused { try disconnect(account) }
    }

    func setNewPassword(of user: String) throws -> String {
        // Swift's default generator is cryptographically secure on Linux.
        let password = (0..<36).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
        try host.save(user: user, password: password, tags: inventory.users[user]?.texts("tags") ?? [])
        return password
    }

    /// Closes the user's connections in all virtual hosts. The API's list of connections is not used, because that list
    /// lags by several seconds.
    func disconnect(_ account: PublisherAccount) throws {
        do {
            try host.api.send("DELETE", ["connections", "username", account.name])
        } catch {
            throw AdminFailure(message: "the change was made, but the open connections still work: \(error)")
        }
    }

    /// Deletes the user last, so that an interrupted removal can be repeated. If the user was deleted by other means,
    /// the publisher is recognized by its policy.
    func remove(_ name: String, discardingOutcomes: Bool) throws {
        let hasPolicy = PublisherAccount(name: name).policies(in: inventory).contains {
            ShippedDefinitions.publisher(ofPolicy: $0) != nil
        }
        let hasUser = inventory.publisher(name) != nil
        let account = hasPolicy && !hasUser ? PublisherAccount(name: name) : try account(name)
        if let queue = queue(of: account) {
            guard try discardingOutcomes || isEmpty(queue) else {
                throw AdminFailure(
                    message: "\(account.queue) has unread outcomes; wait for the publisher, or add --discard-outcomes")
            }
            try host.api.send("DELETE", ["queues", host.name, account.queue])
        }
        try markAsRemoved(account)
        guard hasUser else { return }
        if inventory.usersElsewhere.contains(account.name) {
            if account.definitions.contains(where: { $0.kind == .permission && inventory[$0] != nil }) {
                try host.api.send("DELETE", ["permissions", host.name, account.name])
            }
            try disconnect(account)
            try host.api.send("DELETE", ["topic-permissions", host.name, account.name])
        } else {
            // The broker closes the connections of a deleted user.
            try host.api.send("DELETE", ["users", account.name])
        }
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
