import CarameloCommandLine
import CarameloHarness
import CarameloLanguages

/// A run with its own services on the private servers.
struct PrivateRun: Sendable {
    let plan: Bench
    let log: ProgressLog

    func run() async throws -> Results {
        log.line("Starting the services")
        // Stored bookings are migrated from release 0.2, whose amounts are always pesos.
        let stage = try await Stage(replicas: plan.replicas, settings: plan.stored > 0 ? ["CURRENCY": "COP"] : [:])
        var results = try await attempt {
            try await run(on: stage)
        } finally: {
            await stage.system.stop()
        }
        if let flights = plan.flights {
            results.searches = try await FlightSearch.measure(among: flights, searches: plan.warmUp, log)
        }
        return results
    }

    private func run(on stage: Stage) async throws -> Results {
        try stage.start()
        try await stage.system.ready()
        let session = try await Session("caramelo", amqpURL: stage.system.amqpURL, hasDurableQueue: true, log) {
            stage.parts
        }
        try await session.catalog.createDestinations()
        var results = Results(.init(replicas: plan.replicas, stored: plan.stored, deployment: nil))
        if plan.stored > 0 {
            log.line("Storing \(NumberFormat.count(plan.stored)) bookings")
            await stage.system.endServices()
            let stored = StoredBookings(databaseURL: stage.system.databaseURL, log: log)
            try await stored.makeOld()
            try await stored.fill(plan.stored)
            results.chores = try await Chores(stage: stage, session: session, count: plan.stored).run()
        }
        let raw = plan.raw ? try await RawRun(log) : nil
        try await attempt {
            try await LoadRun(plan: plan, log: log).run(session, raw: raw?.session, into: &results)
        } finally: {
            await raw?.stop()
        }
        if let mails = plan.mails { results.mails = try await Mailing.measure(mails, stage, session) }
        if let backlog = plan.backlog {
            results.backlog = try await Backlog.measure(backlog, stage, session)
        }
        results.startUps = try await StartUp.measure(stage, session, starts: plan.starts)
        try await results.compare(with: [session])
        await session.close()
        return results
    }
}
