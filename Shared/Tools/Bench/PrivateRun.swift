import CarameloCommandLine
import CarameloHarness
import CarameloLanguages

/// A benchmark that starts its own services on the private servers.
struct PrivateRun: Sendable {
    let options: Bench
    let log: ProgressLog

    func run() async throws -> Results {
        log.line("Starting the services")
        // Stored bookings are migrated from release 0.2, whose amounts are always pesos.
        let testbed = try await Testbed(
            replicas: options.replicas, settings: options.stored > 0 ? ["CURRENCY": "COP"] : [:])
        var results = try await attempt {
            try await run(on: testbed)
        } finally: {
            await testbed.system.stop()
        }
        if let flights = options.flights {
            results.searches = try await FlightSearch.measure(among: flights, searches: options.warmUp, log)
        }
        return results
    }

    private func run(on testbed: Testbed) async throws -> Results {
        try testbed.start()
        try await testbed.system.ready()
        let session = try await Session("caramelo", amqpURL: testbed.system.amqpURL, hasDurableQueue: true, log) {
            testbed.parts
        }
        try await session.catalog.createDestinations()
        var results = Results(.init(replicas: options.replicas, stored: options.stored, deployment: nil))
        if options.stored > 0 {
            log.line("Storing \(NumberFormat.count(options.stored)) bookings")
            await testbed.system.endServices()
            let stored = StoredBookings(databaseURL: testbed.system.databaseURL, log: log)
            try await stored.downgradeSchema()
            try await stored.fill(options.stored)
            results.chores = try await Maintenance(testbed: testbed, session: session, count: options.stored).run()
        }
        let raw = options.raw ? try await RawRun(log) : nil
        try await attempt {
            try await LoadRun(options: options, log: log).run(session, raw: raw?.session, into: &results)
        } finally: {
            await raw?.stop()
        }
        if let mails = options.mails { results.mails = try await Mailing.measure(mails, testbed, session) }
        if let backlog = options.backlog {
            results.backlog = try await Backlog.measure(backlog, testbed, session)
        }
        results.startUps = try await StartUp.measure(testbed, session, starts: options.starts)
        try await results.compare(with: [session])
        await session.close()
        return results
    }
}
