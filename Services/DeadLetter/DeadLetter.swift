import ArgumentParser
import CarameloAMQP
import CarameloCommandLine
import CarameloContract
import CarameloRuntime
import Glibc

/// Stores messages that could not be processed, and lets operators inspect, edit, replay and discard them.
@main
struct DeadLetter: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dead-letter",
        abstract: "Stores messages that could not be processed. Its subcommands show, edit, replay and discard them.",
        discussion: Settings.help(
            port: 8086,
            more: [
                "DEAD_LETTER_RETENTION": "days after which a replayed or discarded letter is deleted (90)",
                "DEAD_LETTER_MEMORY": "MiB of memory for letters; when full, new letters wait at the broker (128)",
                "HTTP_ADMIN_TOKEN":
                    "login token for the page, at least 16 characters; if unset, the page is closed (unset)",
                "HTTP_TRUSTED_PROXIES":
                    "addresses and networks of proxies whose X-Forwarded-For is trusted, separated by commas (none)",
                "HTTP_USER_HEADER": "header in which these proxies pass the authenticated user's name (none)",
                "FIGURES_PAGE_URL": "public URL of the statistics page, for a link in the menu (unset)",
            ]),
        version: Contract.version,
        subcommands: [
            List.self, Summary.self, Show.self, Replay.self, Edit.self, Discard.self, Undo.self, Export.self,
            Import.self, Migrate.self, Doctor.self,
        ])

    static func main() async {
        do {
            var command = try parseAsRoot()
            if var command = command as? any AsyncParsableCommand { try await command.run() } else { try command.run() }
        } catch {
            // Monitoring programs expect status 2 for wrong usage.
            let isDoctor = CommandLine.arguments.dropFirst().first == "doctor"
            if isDoctor, exitCode(for: error) == .validationFailure {
                Output.error.line(fullMessage(for: error))
                Glibc.exit(2)
            }
            exit(withError: error)
        }
    }

    func run() async {
        await runService("dead-letter", defaultPort: 8086) { service in
            let memory = try service.settings.integer("DEAD_LETTER_MEMORY", default: 128, in: 1...65_536)
            let log = ReplicatedLog(service: service, memoryLimit: memory << 20)
            let api = LetterAPI(log: log, service: service)
            let ingester = LetterIngester(log: log, service: service, deferralLimit: memory << 20)
            let runner = ReplayRunner(api)
            let days = try service.settings.integer("DEAD_LETTER_RETENTION", default: 90, in: 1...36_500)
            let compactor = Compactor(api, retentionDays: days)
            let maintenance = Maintenance(api)
            let erasures = ErasureSearch(api)
            let pages = try Pages(api)
            let openStore: @Sendable () async throws -> Void = {
                try await log.start()
                try ingester.checkCapacity()
            }
            return ServicePlan(
                [
                    Subscription(QueueName.deadLetters, handle: ingester.ingest),
                    Subscription(
                        QueueName.deadLetterOperations, handlers: api.handlers + [erasures.handler], batchLimit: 8),
                    Subscription(each: QueueName.deadLetterReplays, batchLimit: 1) { delivery in
                        let isErasure = delivery.message.type == RoutingKey.customerForgotten
                        return isErasure ? try erasures.handle(durable: delivery) : try await runner.handle(delivery)
                    },
                    api.health,
                ],
                prepare: openStore, recheck: openStore,
                jobs: { broker in [compactor.job, maintenance.job(broker), erasures.job(broker)] },
                finish: { _ in await log.stop() }, pages: pages.all)
        }
    }
}
