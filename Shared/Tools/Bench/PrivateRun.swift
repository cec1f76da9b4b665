import CarameloContract
import CarameloHarness

/// A benchmark that starts its own services on the private servers.
struct PrivateRun: Sendable {
    let options: Bench
    let log: ProgressLog

    func run() async throws -> Results {
        log.line("Starting the services")
        let testbed = try await Testbed(replicas: options.replicas)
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
        let session = try await Session(
            amqpURL: testbed.system.amqpURL, hasDurableQueue: true, testbed: testbed, log: log)
        try await session.catalog.createDestinations()
        var results = Results(.init(replicas: options.replicas, deployment: nil))
        if options.tariff {
            let tariff = TariffSet(seasonTo: session.requests.destinationsWithFlights)
            try await session.catalog.setTariff(tariff)
            results.setup.tariffRules = tariff.rules.count
        }
        try await LoadRun(options: options, log: log).run(session, into: &results)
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
