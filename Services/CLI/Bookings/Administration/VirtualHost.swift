import CarameloContract
import CarameloManagement

/// A snapshot of the objects in a virtual host, and of the broker's users.
struct Inventory {
    let exists: Bool
    /// The users by name. Users belong to the whole broker, not to a virtual host.
    let users: [String: BrokerResource]
    /// The exchanges, queues, bindings, policies and permissions, by ``Definition/title``.
    let objects: [String: BrokerResource]
    /// The users that have permissions in other virtual hosts.
    let usersElsewhere: Set<String>
    var hasDisconnectedTimeout = false

    subscript(definition: Definition) -> BrokerResource? { objects[definition.title] }
}

/// Reads and changes one virtual host as an administrator.
struct VirtualHost {
    let api: BrokerAPI
    let name: String

    func inventory() throws -> Inventory {
        guard let users = try api.read("users")?.map(BrokerResource.init) else {
            throw AdminFailure(message: "\(api.address([])) is not RabbitMQ's management API", status: 69)
        }
        var objects: [String: BrokerResource] = [:]
        var usersElsewhere: Set<String> = []
        for kind in Definition.Kind.allCases {
            let list =
                switch kind {
                case .permission: try api.read("permissions")
                case .topicPermission: try api.read("topic-permissions")
                default: try api.read(kind.rawValue, name)
                }
            for object in (list ?? []).map({ Definition(kind, $0) }) {
                if object.fields.text("vhost") == name {
                    objects[object.title] = object.fields
                } else {
                    usersElsewhere.insert(object.user)
                }
            }
        }
        return Inventory(
            exists: try api.read("vhosts", name) != nil, users: .init(users.map { ($0.name, $0) }) { $1 },
            objects: objects, usersElsewhere: usersElsewhere,
            hasDisconnectedTimeout: try DisconnectedTimeout.applies(
                version: api.version(), nodes: api.read("nodes")?.count ?? 0))
    }

    /// Creates or replaces objects by importing definitions. Unlike a declaration, an import needs no permissions in
    /// the virtual host.
    func apply(_ definitions: [Definition]) throws {
        for kind in Definition.Kind.allCases {
            let objects = definitions.filter { $0.kind == kind }.map { $0.setting("vhost", to: name).encoded }
            guard !objects.isEmpty else { continue }
            try api.send("POST", ["definitions"], json: "{\"\(kind.rawValue)\":[\(objects.joined(separator: ","))]}")
        }
    }

    /// Creates a user, or replaces its password and tags.
    func save(user: String, password: String, tags: [String]) throws {
        let body = JSON.encode(["password": password, "tags": tags.joined(separator: ",")])
        try api.send("PUT", ["users", user], json: String(decoding: body, as: UTF8.self))
    }
}
