import CarameloContract
import CarameloManagement

/// A clerk's or an accountant's user in one virtual host.
struct ClerkAccount {
    let name: String
    let isReadOnly: Bool

    var role: Route.Sender { isReadOnly ? .accountant : .clerk }
    var definitions: [Definition] { ShippedDefinitions.clerk(name, role: role) }
}

extension Inventory {
    var clerks: [ClerkAccount] { users.keys.sorted().compactMap(clerk) }

    /// Returns the account if the user is a clerk. The pattern `read` of its topic permission names the role, and is the
    /// same in every release.
    func clerk(_ name: String) -> ClerkAccount? {
        guard users[name]?.isAdministrator == false else { return nil }
        return [false, true].map { ClerkAccount(name: name, isReadOnly: $0) }.first { account in
            account.definitions.contains {
                $0.kind == .topicPermission && self[$0]?.text("read") == $0.fields.text("read")
            }
        }
    }

    /// Whether a user has no tags, and exactly the permissions that some release has given to `operator`. Up to 2.0,
    /// clerks had such users.
    func isOperator(_ name: String) -> Bool {
        users[name]?.texts("tags").isEmpty == true
            && Self.operatorPermissions(of: name).allSatisfy { wanted in
                self[wanted].map { ShippedDefinitions.isUnedited($0, role: "operator") } == true
            }
    }

    /// Whether a user is an operator whose permissions are those of an earlier release.
    func isOutdatedOperator(_ name: String) -> Bool {
        isOperator(name) && !Self.operatorPermissions(of: name).allSatisfy { self[$0].map($0.isSatisfied) == true }
    }

    private static func operatorPermissions(of name: String) -> [Definition] {
        ShippedDefinitions.all.filter { $0.user == "operator" }.map { $0.setting("user", to: name) }
    }
}
