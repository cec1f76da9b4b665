import ArgumentParser
import CarameloContract
import CarameloRuntime
import Glibc
import Logging

/// The command-line options with which booking-intake performs one maintenance task and exits.
struct Maintenance: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Publish all outcomes, changes and cancellations since this time again, and exit. Use it after the broker has "
                + "lost its data.", valueName: "time"), transform: Self.pastTime)
    var publishSince: Timestamp?

    @Option(
        help: ArgumentHelp(
            "Skip all booking numbers and event ids that may have been used since this time, and exit. Use it after "
                + "restoring the database.", valueName: "time"), transform: Self.pastTime)
    var lostSince: Timestamp?

    @Flag(
        help: ArgumentHelp(
            "Make the database in DATABASE_URL the installation's database, and exit. Replicas with another database "
                + "stop working. Use it after restoring, moving or upgrading the database."))
    var adoptDatabase = false

    @Flag(
        help: ArgumentHelp(
            "Adopt the database even if another server in DATABASE_URL is unreachable or has data that the database "
                + "lacks. Create missing tables even if another schema has such tables."))
    var yes = false

    private var taskCount: Int { [publishSince != nil, lostSince != nil, adoptDatabase].count { $0 } }

    var isRequested: Bool { taskCount > 0 }

    func validate() throws {
        if taskCount > 1 {
            throw ValidationError("Give only one of --publish-since, --lost-since and --adopt-database.")
        }
        if yes, !adoptDatabase, lostSince == nil {
            throw ValidationError("--yes needs --adopt-database or --lost-since.")
        }
        // A mistyped year would skip so many booking numbers that all future numbers would be longer.
        if let lostSince, lostSince < Timestamp.now.advanced(bySeconds: -5 * 365 * 86_400) {
            throw ValidationError("--lost-since is more than five years ago.")
        }
    }

    /// The plan for the requested task; nil if no maintenance option is given.
    func plan(_ handlers: Handlers, _ adoption: Adoption) -> ServicePlan? {
        if adoptDatabase {
            return Self.plan(handlers, done: "the database was adopted", failed: "the database was not adopted") { _ in
                try await adoption.run(isConfirmed: yes)
            }
        }
        if let publishSince {
            return Self.plan(
                handlers, done: "the events were published", failed: "some events were not published",
                prepare: handlers.migrate
            ) {
                let totals = try await Republication(outbox: handlers.outbox, since: publishSince).run($0)
                return ["events": "\(totals.published)", "left_out": "\(totals.skipped)"]
            }
        }
        guard let lostSince else { return nil }
        let prepare = { @Sendable in
            if !yes { try await handlers.database.requireNoHiddenTables() }
            try await handlers.migrate()
        }
        return Self.plan(
            handlers, done: "a new epoch was started", failed: "no new epoch was started", prepare: prepare
        ) { _ in
            try await handlers.database.beginEpoch(lostSince: lostSince)
            return [:]
        }
    }

    /// A plan that consumes no queue, runs the job, and exits with status 0 or 1.
    private static func plan(
        _ handlers: Handlers, done: String, failed: String, prepare: @escaping @Sendable () async throws -> Void = {},
        job: @escaping @Sendable (BrokerAccess) async throws -> Logger.Metadata
    ) -> ServicePlan {
        ServicePlan(
            [], prepare: prepare,
            finish: { broker in
                do {
                    let result = try await job(broker)
                    handlers.database.logger.info("\(done)", metadata: result)
                    _exit(0)
                } catch {
                    handlers.database.logger.error("\(failed): run this again", metadata: ["error": "\(error)"])
                    _exit(1)
                }
            })
    }

    private static func pastTime(_ text: String) throws -> Timestamp {
        guard let time = Timestamp(text) else { throw ValidationError("Write it like 2026-11-21T10:00:00Z.") }
        guard time <= .now else { throw ValidationError("That is in the future.") }
        return time
    }
}
