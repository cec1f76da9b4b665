import CarameloManagement

/// Adds and removes the clerks of one virtual host.
struct ClerkRegistry: LoginRegistry {
    let host: VirtualHost
    let inventory: Inventory

    init(_ host: VirtualHost) throws {
        self.host = host
        inventory = try host.existingInventory()
    }

    func account(_ name: String) throws(AdminFailure) -> ClerkAccount {
        if let account = inventory.clerk(name) { return account }
        throw AdminFailure(
            message: "'\(name)' is not a clerk in the virtual host '\(host.name)'; see `bookings clerk list`")
    }

    /// Creates a user, and returns its password.
    func add(_ account: ClerkAccount) throws -> String {
        try requireNewUser(account.name)
        // The ledger would show any other character as `-`, so that two clerks could appear under one name.
        guard ShippedDefinitions.isValid(publisher: account.name) else {
            throw AdminFailure(
                message: "a clerk's name must have 1 to 64 characters out of A-Z a-z 0-9 _ -", status: 64)
        }
        guard PublisherAccount(name: account.name).policies(in: inventory).isEmpty else {
            throw AdminFailure(message: "the name \(account.name) belonged to a publisher; choose another name")
        }
        try requireSetup()
        let password = try setNewPassword(of: account.name)
        do {
            try host.apply(account.definitions)
        } catch {
            // The user would make the next attempt fail.
            _ = try? host.api.send("DELETE", ["users", account.name])
            throw error
        }
        return password
    }

    /// Replaces the permissions of an operator's user.
    func restrict(to account: ClerkAccount) throws {
        try host.apply(account.definitions)
        // An open channel caches its permissions.
        try disconnect(account.name)
    }
}
