import ArgumentParser

/// The subcommand `bookings publisher`.
struct PublisherCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "publisher", abstract: "Manage the broker users and terms of shops and other publishers.",
        discussion: AdminOptions.help,
        subcommands: [Add.self, List.self, SetTerms.self, Pause.self, Resume.self, Rotate.self, Remove.self])

    struct Pause: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Refuse a publisher's commands and queries, and close its connections.",
            discussion: "The publisher can reconnect and read its outcomes.")

        @Argument(help: "The publisher's name.")
        var name: String
        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.withPublishers { registry in
                var account = try registry.account(name)
                account.isPaused = true
                try registry.update(account)
                admin.print("\(name) is paused.", orJSON: ["name": name, "status": account.status])
            }
        }
    }

    struct Resume: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Allow a paused publisher to publish again.")

        @Argument(help: "The publisher's name.")
        var name: String
        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.withPublishers { registry in
                var account = try registry.account(name)
                account.isPaused = false
                try registry.update(account)
                admin.print("\(name) may publish.", orJSON: ["name": name, "status": account.status])
            }
        }
    }

    struct Rotate: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Replace a publisher's password, print the new password, and close its connections.")

        @Argument(help: "The publisher's name.")
        var name: String
        @Flag(help: "Leave the connections open. Do not use this option if the password has leaked.")
        var keepConnections = false
        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.withPublishers { registry in
                let account = try registry.account(name)
                try admin.rotatePassword(of: account.name, in: registry, keepingConnections: keepConnections)
            }
        }
    }

    struct Remove: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Delete a publisher's user and outcome queue. Its bookings stay valid.",
            discussion: """
                The policy caramelo-outcomes-NAME stays, so that `bookings publisher add` refuses the name. A user with \
                permissions in other virtual hosts keeps its login and those permissions.
                """)

        @Argument(help: "The publisher's name.")
        var name: String
        @Flag(help: "Delete the queue even if it contains unread outcomes.")
        var discardOutcomes = false
        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.withPublishers { registry in
                try registry.remove(name, discardingOutcomes: discardOutcomes)
                admin.printRemoval(of: name, from: registry)
            }
        }
    }
}

extension AdminOptions {
    func withPublishers(_ work: (PublisherRegistry) throws -> Void) throws {
        try reportingFailures { try work(PublisherRegistry(virtualHost())) }
    }
}
