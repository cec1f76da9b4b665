import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloManagement
import Glibc

/// The subcommand `bookings broker`.
struct BrokerCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "broker", abstract: "Set up RabbitMQ for the services.", subcommands: [Setup.self])

    struct Setup: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create or update the exchanges, queues, bindings, policies and users.",
            discussion: """
                Run this command before an installation and before each upgrade. The command also updates the \
                permissions of all publishers and clerks, and names each publisher that loses routing keys. It keeps \
                existing passwords, and does not resume paused publishers. Permissions that were removed or edited \
                are reset only for users whose variable is set.

                If booking.cancel, booking.group_cancel or booking.resend is still bound to its former queue, the \
                command binds the new queue, and then deletes the former binding. It deletes nothing else.

                To create a user, set its variable to the AMQP URL with which that user will connect: \
                \(ShippedDefinitions.users.map { ServiceLogin.variable(for: $0.name) }.joined(separator: ", ")).

                \(AdminOptions.help)
                """)

        @Flag(help: "Only show what would change.")
        var dryRun = false
        @Option(
            help: ArgumentHelp(
                "The priority of Caramelo's policies. (default: their current priority, or 0)",
                valueName: "number"))
        var policyPriority: Int?
        @OptionGroup var admin: AdminOptions

        func run() throws {
            try admin.reportingFailures {
                let logins = try ServiceLogin.fromEnvironment(vhost: admin.vhost)
                let host = try admin.virtualHost(default: logins.compactMap(\.vhost).first)
                let inventory = try host.inventory()
                let plan = SetupPlan(inventory, logins: logins, priority: policyPriority)
                for warning in plan.warnings { Output.error.line("Warning: \(warning.printable)") }
                for conflict in plan.conflicts { Output.error.line("Conflict: \(conflict.printable)") }
                guard plan.conflicts.isEmpty else { throw AdminFailure(message: "nothing was changed") }
                let deletions = inventory.formerBindings.map { SetupPlan.Step(action: "delete", object: $0.title) }
                let steps = plan.steps(in: host.name) + deletions
                for step in steps { admin.print(step.text, orJSON: step) }
                if !dryRun, !steps.isEmpty {
                    try plan.apply(to: host)
                    try verify(host, logins: logins)
                    try host.deleteFormerBindings()
                }
                if !admin.json { summarize(plan, count: steps.count, vhost: host.name) }
            }
        }

        /// Checks that the plan was applied, because RabbitMQ's import of definitions can succeed although it has
        /// skipped an object. The check is retried, because a change may take a moment to reach every node of a
        /// cluster.
        private func verify(_ host: VirtualHost, logins: [ServiceLogin]) throws {
            let deadline = ContinuousClock.now + .seconds(10)
            while let step = SetupPlan(try host.inventory(), logins: logins, priority: policyPriority)
                .steps(in: host.name).first
            {
                guard ContinuousClock.now < deadline else {
                    throw AdminFailure(
                        message: "the broker did not \(step.action) \(step.object); see the broker's log")
                }
                sleep(1)
            }
        }

        private func summarize(_ plan: SetupPlan, count: Int, vhost: String) {
            if !plan.skippedRoles.isEmpty {
                Output.standard.line(
                    "Users skipped because AMQP_URL_<USER> is not set: \(plan.skippedRoles.joined(separator: ", ")).")
            }
            let changes = "\(count) \(count == 1 ? "change" : "changes")"
            let result = dryRun ? "needs \(changes). Nothing was changed" : "is up to date after \(changes)"
            Output.standard.line("The virtual host '\(vhost.printable)' \(count == 0 ? "is up to date" : result).")
            if !plan.warnings.isEmpty { Output.standard.line("Read the warnings above.") }
        }
    }
}
