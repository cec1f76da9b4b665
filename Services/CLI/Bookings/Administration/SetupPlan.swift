import CarameloContract
import CarameloManagement

/// The changes that `bookings broker setup` must make so that a virtual host matches the shipped definitions.
struct SetupPlan {
    struct Step: Encodable {
        let action: String
        let object: String
        /// The routing keys that a publisher loses.
        var revokes: [String]?

        var text: String {
            "\(action) \(object)" + (revokes.map { ", which revokes \($0.joined(separator: ", "))" } ?? "")
        }
    }

    private let inventory: Inventory
    private(set) var users: [(login: ServiceLogin, tags: [String])] = []
    private(set) var definitions: [Definition] = []
    /// Differences that only the operator can resolve. A plan with a conflict is not applied.
    private(set) var conflicts: [String] = []
    private(set) var warnings: [String] = []
    /// The shipped users that don't exist and have no login in the environment.
    private(set) var skippedRoles: [String] = []

    /// - Parameter priority: the priority of the policies; `nil` keeps the priority of an existing policy.
    init(_ inventory: Inventory, logins: [ServiceLogin], priority: Int?) {
        self.inventory = inventory
        let publishers = inventory.publishers
        // Publishers share some objects.
        var titles: Set<String> = []
        let objects = (ShippedDefinitions.all + publishers.flatMap(\.definitions))
            .filter { $0.user.isEmpty && titles.insert($0.title).inserted }
            .map { inventory.adapted($0, priority: priority) }
        // A publisher's queue keeps its limits, because they can't be changed.
        let outcomeQueues = publishers.map(\.queue)
        for wanted in objects where inventory[wanted] == nil || !outcomeQueues.contains(wanted.fields.name) {
            require(wanted)
        }
        warnings = inventory.overrideWarnings(of: objects)
        for role in ShippedDefinitions.users { plan(role, logins: logins) }
        for publisher in publishers {
            update(
                publisher.definitions.filter { !$0.user.isEmpty }, role: nil,
                reset: "run `bookings publisher resume \(publisher.name)`")
            if !publisher.oldKeys.isEmpty, !definitions.contains(where: publisher.isKeyPermission) {
                warnings.append(
                    "\(publisher.name) may still send \(publisher.oldKeys.joined(separator: ", ")) without its name")
            }
        }
        planClerks(logins: logins)
    }

    func steps(in vhost: String) -> [Step] {
        func step(_ object: String, _ existing: BrokerResource?) -> Step {
            Step(action: existing == nil ? "create" : "update", object: object)
        }
        var steps = inventory.exists ? [] : [step("virtual host \(vhost)", nil)]
        steps += users.map { step("user \($0.login.user)", inventory.users[$0.login.user]) }
        let losers = inventory.publishers.filter { !$0.oldKeys.isEmpty }
        for definition in definitions {
            var change = step(definition.title, inventory[definition])
            change.revokes = losers.first { $0.isKeyPermission(definition) }?.oldKeys
            steps.append(change)
        }
        return steps
    }

    func apply(to host: VirtualHost) throws {
        if !inventory.exists { try host.api.send("PUT", ["vhosts", host.name], json: "{}") }
        for (login, tags) in users { try host.save(user: login.user, password: login.password, tags: tags) }
        try host.apply(definitions)
    }

    private mutating func require(_ wanted: Definition) {
        guard let actual = inventory[wanted] else { return definitions.append(wanted) }
        guard !wanted.isSatisfied(by: actual) else { return }
        if wanted.kind == .exchange || wanted.kind == .queue {
            conflicts.append(
                "\(wanted.title) exists with other properties, which RabbitMQ can't change; "
                    + "`dead-letter doctor` shows the difference and the repair")
        } else {
            definitions.append(wanted)
        }
    }

    private mutating func plan(_ role: BrokerResource, logins: [ServiceLogin]) {
        let login = logins.first { $0.role == role.name }
        let name = login?.user ?? role.name
        let permissions = ShippedDefinitions.all.filter { $0.user == role.name }.map { $0.setting("user", to: name) }
        // A name such as `stats` or `operator` does not prove that the user is Caramelo's.
        let isOurs = permissions.contains { wanted in
            guard let actual = inventory[wanted] else { return false }
            return wanted.kind == .topicPermission || ShippedDefinitions.isUnedited(actual, role: role.name)
        }
        if let login {
            plan(login, tags: role.texts("tags"), isOurs: isOurs)
            for permission in permissions { require(permission) }
        } else if !isOurs || inventory.users[name]?.isAdministrator == true || inventory.publisher(name) != nil
            || logins.contains(where: { $0.user == name })
        {
            skippedRoles.append(role.name)
        } else {
            update(permissions, role: role.name, reset: "set \(ServiceLogin.variable(for: role.name))")
        }
    }

    private mutating func planClerks(logins: [ServiceLogin]) {
        for clerk in inventory.clerks {
            update(clerk.definitions, role: clerk.role.rawValue, reset: "remove the clerk, and add it again")
        }
        // Updating such a user unasked would give a clerk of 2.0 every new permission of an operator.
        let planned = ShippedDefinitions.users.map(\.name) + logins.map(\.user)
        for name in inventory.users.keys.sorted() where !planned.contains(name) && inventory.isOutdatedOperator(name) {
            warnings.append(
                "\(name) has an operator's permissions of an earlier release; for a clerk, run "
                    + "`bookings clerk add \(name.shellWord)`, and for an operator, repeat the setup with this login "
                    + "in AMQP_URL_OPERATOR")
        }
    }

    /// Brings the permissions of an earlier version up to date, but never restores access that an operator has removed.
    /// - Parameter reset: the advice that tells the operator how to reset edited permissions.
    private mutating func update(_ permissions: [Definition], role: String?, reset: String) {
        for wanted in permissions {
            let actual = inventory[wanted]
            if let actual, wanted.isSatisfied(by: actual) { continue }
            // A user without a topic permission may use any routing key, so adding that permission grants nothing.
            let isUnedited = actual.map { ShippedDefinitions.isUnedited($0, role: role) }
            if isUnedited ?? (wanted.kind == .topicPermission) {
                definitions.append(wanted)
            } else {
                let state = actual == nil ? "removed" : "edited"
                warnings.append("the \(wanted.title) were \(state), and are left unchanged; to reset them, \(reset)")
            }
        }
    }

    private mutating func plan(_ login: ServiceLogin, tags: [String], isOurs: Bool) {
        guard let user = inventory.users[login.user] else { return users.append((login, tags)) }
        let subject = "\(login.variable): the user \(login.user)"
        let missingTags = tags.filter { !user.texts("tags").contains($0) }
        let passwordMatches = user.hasPassword(login.password)
        let needsTags = passwordMatches == true && !missingTags.isEmpty
        // An import of the definitions.json of 2.0 or earlier has left the users without passwords.
        let needsPassword = isOurs && user.json["password_hash"]?.string == ""
        if user.isAdministrator {
            conflicts.append("\(subject) is an administrator; choose another name")
        } else if inventory.publisher(login.user) != nil {
            conflicts.append("\(subject) is a publisher; choose another name")
        } else if inventory.clerk(login.user) != nil {
            conflicts.append("\(subject) is a clerk, whose permissions are updated without this variable; unset it")
        } else if needsPassword || needsTags {
            users.append((login, user.texts("tags") + missingTags))
        } else if passwordMatches == false, !isOurs {
            conflicts.append(
                "\(subject) exists with another password, and may belong to another application; "
                    + "use that password or another name")
        } else if passwordMatches == false {
            warnings.append("\(subject) keeps its existing password, which differs from the password in this URL")
        } else if !missingTags.isEmpty {
            warnings.append("\(subject) needs the tag \(missingTags.joined(separator: ", "))")
        }
    }
}
