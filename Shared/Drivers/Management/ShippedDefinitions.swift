import CarameloContract

/// The broker definitions that this release requires, read from the embedded `shipped.json`. `./dev generate` writes
/// that file from the same source as the chart's `definitions.json` and `permissions.json`, and `helm/publishers`.
package enum ShippedDefinitions {
    /// The users of the services, and `upstream`, `operator`, `monitor` and `chaos`, under their default names.
    package static let users = objects(in: "users").map(BrokerResource.init)
    /// The exchanges, queues, bindings and policies, and the permissions of ``users``.
    package static let all = Definition.Kind.allCases.flatMap { kind in
        objects(in: kind.rawValue).map { Definition(kind, $0) }
    }
    /// The names that must not be used for a publisher.
    package static let reservedNames = file?["reserved_names"]?.array?.compactMap(\.string) ?? []

    private static let file = JSON.value(Embedded.shipped_json)?.object

    /// Whether a name has the form of a publisher's name.
    package static func isValid(publisher name: String) -> Bool {
        name.wholeMatch(of: /[A-Za-z0-9_\-]{1,64}/.matchingSemantics(.unicodeScalar)) != nil
    }

    /// Whether each pattern of a permission is a pattern that some release has shipped. If not, an operator has edited
    /// the permission.
    /// - Parameter role: one of ``users``, or a clerk's role; `nil` if the permission belongs to a publisher.
    package static func isUnedited(_ permission: BrokerResource, role: String?) -> Bool {
        let name = role == nil ? permission.text("user") : "@"
        let lines = Set(Embedded.permissions_tsv.split(separator: "\n").map { $0.replacing("@", with: name) })
        return ["configure", "write", "read"].allSatisfy { field in
            guard let pattern = permission.json[field]?.string else { return true }
            return lines.contains("\(role ?? name)\t\(permission.text("exchange"))\t\(field)\t\(pattern)")
        }
    }

    /// A publisher's policy, exchanges, queues, bindings and permissions. Its own queue is the first, and the objects
    /// without its name are shared by all publishers.
    /// - Parameter name: a valid publisher name, which needs no escaping in JSON or in a regular expression.
    package static func publisher(_ name: String, isPaused: Bool) -> [Definition] {
        let sections: [(Definition.Kind, String)] = [
            (.policy, "publisher_policies"), (.exchange, "publisher_exchanges"), (.queue, "publisher_queues"),
            (.binding, "publisher_bindings"), (.topicPermission, "publisher_topics"),
            (.permission, isPaused ? "publisher_paused" : "publisher_permissions"),
        ]
        return sections.flatMap { kind, section in objects(in: section, for: name).map { Definition(kind, $0) } }
    }

    /// The permissions of a user that `bookings clerk` manages.
    /// - Parameter role: `clerk` or `accountant`.
    package static func clerk(_ name: String, role: Route.Sender) -> [Definition] {
        let sections: [(Definition.Kind, String)] = [
            (.topicPermission, "clerk_topics"), (.permission, "clerk_permissions"),
        ]
        return sections.flatMap { kind, section in objects(in: section).map { Definition(kind, $0) } }
            .filter { $0.user == role.rawValue }.map { $0.setting("user", to: name) }
    }

    /// The policy that records the name of a removed publisher. It matches no queue, which distinguishes it from the
    /// policy of a publisher whose queue is missing.
    package static func policies(ofRemoved name: String) -> [Definition] {
        objects(in: "publisher_policies", for: name).map { Definition(.policy, $0).setting("pattern", to: "^$") }
    }

    /// The publisher to whose outcome queue a policy applies; nil for any other policy.
    package static func publisher(ofPolicy policy: BrokerResource) -> String? {
        guard let name = policy.name.wholeMatch(of: /caramelo-outcomes-(.+)/).map({ String($0.1) }),
            isValid(publisher: name)
        else { return nil }
        return objects(in: "publisher_policies", for: name).contains { $0["pattern"]?.string == policy.text("pattern") }
            ? name : nil
    }

    /// Parses a section of the file, with the publisher's name in place of the placeholder `@`.
    private static func objects(in section: String, for publisher: String = "@") -> [JSON.Object] {
        let text = String(decoding: file?[section]?.spelling ?? [], as: UTF8.self).replacing("@", with: publisher)
        // The file is generated and embedded, and callers validate the name.
        guard let list = JSON.value(text)?.array else { preconditionFailure("shipped.json lacks \(section)") }
        return list.compactMap(\.object)
    }
}
