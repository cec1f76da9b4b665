import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloManagement

/// The subcommand `bookings clerk`.
struct ClerkCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clerk", abstract: "Manage the broker users of clerks and accountants.",
        discussion: AdminOptions.help, subcommands: [Add.self, List.self, Rotate.self, Remove.self])

    struct Add: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create a clerk's user, and print its password.",
            discussion: """
                A clerk can sell, find, change, cancel and erase bookings, and delay and cancel flights. A clerk can't \
                change fares, the tariff or publishers' terms, backfill bookings, or reach dead letters.

                If the name is that of a user with an operator's permissions, the command reduces those permissions, \
                and closes the user's connections. The password stays the same.
                """)

        @Argument(help: "The clerk's name, which the ledger records with each sale.")
        var name: String
        @Flag(
            help: "For an accountant: allow only `bookings report` and `bookings sales`, which have no personal data.")
        var readOnly = false
        @OptionGroup var admin: AdminOptions

        func validate() throws {
            let reserved = ShippedDefinitions.reservedNames + ShippedDefinitions.users.map(\.name) + [Broker.ownName]
            if reserved.contains(name) { throw ValidationError("The name \(name) is reserved.") }
        }

        func run() throws {
            try admin.withClerks { registry in
                let account = ClerkAccount(name: name, isReadOnly: readOnly)
                let role = account.role.rawValue
                if registry.inventory.isOperator(name) {
                    try registry.restrict(to: account)
                    admin.print(
                        "\(name) now has the role \(role) instead of operator, and keeps its password.",
                        orJSON: ["name": name, "role": role])
                } else {
                    let password = try registry.add(account)
                    admin.print("\(name): \(password)", orJSON: ["name": name, "role": role, "password": password])
                }
            }
        }
    }

    struct List: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "List the clerks and accountants.")

        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.withClerks { registry in
                let clerks = registry.inventory.clerks
                if admin.json {
                    for clerk in clerks {
                        Output.standard.line(JSON.encode(["name": clerk.name, "role": clerk.role.rawValue]))
                    }
                } else if clerks.isEmpty {
                    Output.standard.line("There are no clerks.")
                } else {
                    var table = Table([.text("name"), .text("role")])
                    for clerk in clerks { table.add([.init(clerk.name), .init(clerk.role.rawValue)]) }
                    table.write(to: .standard)
                }
            }
        }
    }

    struct Rotate: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Replace a clerk's password, print the new password, and close the clerk's connections.")

        @Argument(help: "The clerk's name.")
        var name: String
        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.withClerks { registry in
                try admin.rotatePassword(of: registry.account(name).name, in: registry, keepingConnections: false)
            }
        }
    }

    struct Remove: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Delete a clerk's user. The ledger and the histories keep the name.",
            discussion: "A user with permissions in other virtual hosts keeps its login and those permissions.")

        @Argument(help: "The clerk's name.")
        var name: String
        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.withClerks { registry in
                try registry.delete(name, having: registry.account(name).definitions)
                admin.printRemoval(of: name, from: registry)
            }
        }
    }
}

extension AdminOptions {
    fileprivate func withClerks(_ work: (ClerkRegistry) throws -> Void) throws {
        try reportingFailures { try work(ClerkRegistry(virtualHost())) }
    }
}
