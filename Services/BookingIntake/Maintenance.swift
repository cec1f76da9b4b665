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

    private var taskCount: Int { [publishSince != nil, lostSince != nil, adoptDatabase].count { $0 } }

    var isRequested: Bool { taskCount > 0 }

    func validate() throws {
        if taskCount > 1 {
            throw ValidationError("Give only one of --publish-since, --lost-since and --adopt-database.")
        }
        // A mistyped year would skip so many booking numbers that all future numbers would be longer.
        if let lostSince, lostSince < Timestamp.now.advanced(bySeconds: -5 * 365 * 86_400) {
            throw ValidationError("--lost-since is more than five years ago.")
        }
    }

    /// The plan for the requested task; nil if no maintenance option is given.
    func plan(_ handlers: Handlers, _ admission: Admission) -> ServicePlan? {
        if adoptDatabase {
            return Self.plan(
                handlers, migrates: false, done: "the database was adopted", failed: "the database was not adopted"
            ) { _ in
                ["database": "\(handlers.database.address)", "former": "\(try await Self.adopt(admission) ?? "none")"]
            }
        }
        if let publishSince {
            return Self.plan(handlers, done: "the events were published", failed: "some events were not published") {
                let totals = try await Republication(outbox: handlers.outbox, since: publishSince).run($0)
                return ["events": "\(totals.published)", "left_out": "\(totals.skipped)"]
            }
        }
        guard let lostSince else { return nil }
        return Self.plan(handlers, done: "a new epoch was started", failed: "no new epoch was started") { _ in
            try await handlers.database.beginEpoch(lostSince: lostSince)
            return [:]
        }
    }

    /// Adopts the database, and waits briefly for unavailable servers. The manual runs this in a pod that has just
    /// started, whose connections the cluster's network may still refuse.
    private static func adopt(_ admission: Admission) async throws -> String? {
        let deadline = ContinuousClock.now + .seconds(20)
        while true {
            do {
                return try await admission.adopt()
            } catch is DependencyUnavailable where .now < deadline {
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    /// A plan that consumes no queue, runs the job, and exits with status 0 or 1.
    private static func plan(
        _ handlers: Handlers, migrates: Bool = true, done: String, failed: String,
        job: @escaping @Sendable (BrokerAccess) async throws -> Logger.Metadata
    ) -> ServicePlan {
        ServicePlan(
            [], prepare: { if migrates { try await handlers.migrate() } },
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
