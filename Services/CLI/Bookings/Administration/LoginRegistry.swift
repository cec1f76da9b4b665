import CarameloContract
import CarameloManagement

/// Manages one kind of broker user in one virtual host.
protocol LoginRegistry {
    var host: VirtualHost { get }
    var inventory: Inventory { get }
}

extension LoginRegistry {
    /// Refuses a name that a new user can't have.
    func requireNewUser(_ name: String) throws(AdminFailure) {
        if inventory.users[name] != nil { throw AdminFailure(message: "the broker already has a user named \(name)") }
    }

    func requireSetup() throws {
        guard try host.api.read("exchanges", host.name, Exchange.bookingOutcomes) != nil else {
            throw AdminFailure(message: "the virtual host '\(host.name)' is not set up; run `bookings broker setup`")
        }
    }

    func setNewPassword(of user: String) throws -> String {
        // Swift's default generator is cryptographically secure on Linux.
        let password = (0..<36).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
        try host.save(user: user, password: password, tags: inventory.users[user]?.texts("tags") ?? [])
        return password
    }

    /// Closes the user's connections in all virtual hosts. The API's list of connections is not used, because that list
    /// lags by several seconds.
    func disconnect(_ user: String) throws {
        do {
            try host.api.send("DELETE", ["connections", "username", user])
        } catch {
            throw AdminFailure(message: "the change was made, but the open connections still work: \(error)")
        }
    }

    /// Deletes a user, or only its access to this virtual host if it has permissions in others.
    func delete(_ user: String, having definitions: [Definition]) throws {
        guard inventory.usersElsewhere.contains(user) else {
            // The broker closes the connections of a deleted user.
            try host.api.send("DELETE", ["users", user])
            return
        }
        if definitions.contains(where: { $0.kind == .permission && inventory[$0] != nil }) {
            try host.api.send("DELETE", ["permissions", host.name, user])
        }
        try disconnect(user)
        try host.api.send("DELETE", ["topic-permissions", host.name, user])
    }
}

extension AdminOptions {
    /// Gives a user a new password, and prints it.
    func rotatePassword(of user: String, in registry: some LoginRegistry, keepingConnections: Bool) throws {
        let password = try registry.setNewPassword(of: user)
        print("\(user): \(password)", orJSON: ["name": user, "password": password])
        if !keepingConnections { try registry.disconnect(user) }
    }

    func printRemoval(of user: String, from registry: some LoginRegistry) {
        let note = registry.inventory.usersElsewhere.contains(user) ? " The user remains in other virtual hosts." : ""
        print("\(user) was removed.\(note)", orJSON: ["name": user, "status": "removed"])
    }
}

extension VirtualHost {
    func existingInventory() throws -> Inventory {
        let inventory = try self.inventory()
        guard inventory.exists else { throw AdminFailure(message: "the virtual host '\(name)' does not exist") }
        return inventory
    }
}
