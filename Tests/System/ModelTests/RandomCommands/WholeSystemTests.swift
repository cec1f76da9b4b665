import CarameloAMQP
import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloModel
import CarameloRandom
import CarameloSupport
import Foundation
import Testing

/// Sends random commands to two replicas of every service, and compares all results with the oracle.
@Suite("Whole system", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct WholeSystemTests {
    /// The number of commands.
    private static let commands = TestEnvironment.isThorough ? 10_000 : 1_500

    @Test("has the results that the contract requires after random commands")
    func randomCommands() async throws {
        let seed = SeededGenerator.seed
        print(
            "Seed \(seed): CARAMELO_TEST_SEED=\(seed) sends the same commands again, but their order of arrival differs"
        )
        let zone = Translator.zoneWithOtherDate
        let environment = ["REPORT_TIME_ZONE": zone, "LOG_LEVEL": "info"]
        try await TestSystem.with(TestSystem.services + TestSystem.services, environment: environment) { system in
            let translator = Translator(zone: try #require(TimeZone(identifier: zone)))
            let probe = try await Probe(
                system.amqpURL, to: [.notifications, .customers, .accepted, .priced, .candies, .loyalty],
                SeenEvents(translator))
            defer { probe.stop() }
            let sampler = Sampler(system, translator)
            async let sampling = sampler.run()
            let addresses = try AMQPAddress.list(system.environment["AMQP_URL"] ?? "")
            let publishers = Publishers.names.map { BookingClient(addresses: addresses, name: $0) }
            try await Publishers.allowPromotion(by: system.client, timeout: .hang)
            let sender = ChainSender(addresses, translator)
            defer { sender.stop() }
            let tripSender = TripSender(
                addresses, translator, Observer(system.client, translator), isDisturbed: false, timer: StallTimer(.hang)
            )
            defer { tripSender.stop() }
            let result: History
            do {
                let load = Load(
                    client: system.client, publishers: publishers, sender: sender, tripSender: tripSender, probe: probe,
                    translator: translator)
                result = try await sendCommands(system, load, sampler, seed)
            } catch {
                sampler.stop()
                throw error
            }
            sampler.stop()
            let samples = await sampling
            expectNone(result.differences, "phases", seed)
            expectNone(samples.problems, "samples", seed)
            #expect(samples.samples > 0)
            try await check(result, probe, system, translator, seed)
            print(summary(result, probe.seen), "\(samples.samples) samples")
        }
    }

    /// The commands sent so far, and the differences from the oracle.
    private struct History {
        var oracle = Oracle()
        var differences: [Difference] = []
        var sent = 0
        var chains = 0
        var trips = 0
        /// The ids of the requests.
        var requests: Set<String> = []
        /// The ids of the records.
        var records: Set<String> = []

        mutating func add(_ phase: Phase) {
            differences += oracle.check(phase)
            sent += phase.issued.count + phase.chains.reduce(0) { $0 + $1.chain.links.count }
            chains += phase.chains.count
            sent += phase.trips.flatMap(\.commands).count
            trips += phase.trips.count
            requests.formUnion(phase.chains.requestIDs + phase.trips.flatMap(\.requestIDs))
            for issued in phase.issued {
                switch issued.command {
                case .request(let request): requests.insert(request.id)
                case .record(let record): records.insert(record.request.id)
                case .group(let group): requests.formUnion(group.requests.map(\.id))
                case .cancel, .cancelGroup, .change, .comment, .end, .set, .schedule, .trip, .unreadable: break
                }
            }
        }
    }

    /// Sends the commands in phases, and checks each phase.
    private func sendCommands(
        _ system: TestSystem, _ load: Load, _ sampler: Sampler, _ seed: UInt64
    ) async throws -> History {
        var generator = Generator(seed: seed, commands: Self.commands)
        var history = History()
        var scenarios = generator.firstPhase()
        let start = ContinuousClock.now
        while true {
            for phase in try await load.run(scenarios, after: history.oracle) { history.add(phase) }
            // Stops at the first differences, because they would cause further differences.
            if history.sent >= Self.commands || !history.differences.isEmpty { break }
            let oracle = history.oracle
            sampler.look(atFlights: Array(oracle.flights.keys), addresses: Array(oracle.firstBookings.keys))
            scenarios = generator.phase(size: min(400, Self.commands - history.sent), after: oracle)
        }
        print("\(history.sent) commands in \(ContinuousClock.now - start)")
        return history
    }

    /// Waits until all work is done, then compares the final state and the events with the oracle.
    private func check(
        _ history: History, _ probe: Probe, _ system: TestSystem, _ translator: Translator, _ seed: UInt64
    ) async throws {
        let oracle = history.oracle
        try? await eventually("the report and the dead letters are complete") {
            let reports = try await Observer(system.client, translator).reports([.init()])
            let bodies = try await system.deadLetters().map { Observations.DeadLetter($0).body }
            let expected = Set(oracle.deadLetters)
            return reports[.init()]?.differences(from: oracle.statistics()).isEmpty == true
                && expected.isSubset(of: bodies)
                && bodies.count(where: expected.contains) >= oracle.deadLetters.count
        }
        // Waits a little longer, in case something is counted or published twice.
        try await Task.sleep(for: .seconds(1))
        let seen = probe.seen
        let observations = try await observe(system, translator, history)
        expectNone(StateComparison(oracle, observations).differences, "answers", seed)
        #expect(observations.reports[.init()]?.rejections == oracle.statistics().rejections)
        try await comparePublishers(system, oracle)
        let withoutDeparture = observations.bookings.filter {
            $0.value.outcome?.status == .confirmed && $0.value.flight != nil && $0.value.departs == nil
        }
        #expect(withoutDeparture.isEmpty, "confirmed bookings on a flight, but without its departure")
        expectNone(EventComparison(oracle, seen).differences, "events", seed)
        let mismatches = observations.bookings.filter { id, actual in
            !history.records.contains(id)
                && seen.event("booking.\(actual.outcome?.status.rawValue ?? "")", of: id)?.string("event_id")
                    != actual.eventID
        }
        #expect(mismatches.isEmpty, "answers with other event ids than the published events")
        let deadlocks = "SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()"
        let count = try await system.stored(deadlocks)
        #expect(count == 0, "replicas had deadlocks")
        for service in TestSystem.services {
            let areRunning = system.replicas(of: service).allSatisfy { $0.isRunning }
            #expect(areRunning, "\(service) has ended")
        }
    }

    private func comparePublishers(_ system: TestSystem, _ oracle: Oracle) async throws {
        let lines = try await system.report().publishers ?? []
        for name in Publishers.names {
            let expected = oracle.statistics(publisher: name)
            let line = lines.first { $0.publisher == name }
            #expect((line?.bookings ?? 0) == expected["bookings_confirmed"], "\(name)")
            #expect((line?.collected ?? 0) == expected["total_collected"], "\(name)")
        }
    }

    /// Queries the whole state, including reports filtered by destination, by day, and by both.
    private func observe(
        _ system: TestSystem, _ translator: Translator, _ history: History
    ) async throws -> Observations {
        let oracle = history.oracle
        let observer = Observer(system.client, translator)
        let today = translator.day(of: .now)
        let yesterday = translator.day(of: Timestamp.now.advanced(bySeconds: -86_400))
        let longAgo = translator.day(of: Timestamp.now.advanced(bySeconds: -10 * 86_400))
        let days = [today...today, yesterday...yesterday, yesterday...today, longAgo...yesterday]
        let names = Array(oracle.destinations.keys) + ["Nowhere", Generator.past]
        let filters =
            [Observations.Filter()] + names.map { .init($0) } + days.map { .init(days: $0) }
            + names.prefix(5).flatMap { name in days.map { .init(name, days: $0) } }
            + Publishers.names.flatMap { name in [.init(publisher: name), .init(days: days[2], publisher: name)] }
        let rejected = oracle.bookings.values.compactMap { $0.decided.echo["email"] }
            .compactMap { if case .text(let email) = $0 { email.lowercased() } else { nil } }
        var observations = Observations()
        observations.reports = try await observer.reports(filters)
        let ledgers: [Observations.Filter] = [
            .init(days: longAgo...today), .init(Generator.ofTrips, days: days[2]),
            .init(days: days[2], publisher: Publishers.names[0]),
        ]
        observations.ledgers = try await observer.ledgers(ledgers)
        observations.bookings = try await observer.bookings(history.records.union(history.requests))
        observations.flights = try await observer.flights(oracle.flights.keys)
        observations.customers = try await observer.customers(Set(rejected).union(oracle.customers.keys))
        observations.destinations = try await observer.destinations()
        observations.deadLetters = try await system.deadLetters().map(Observations.DeadLetter.init)
        return observations
    }

    /// Counts commands, outcomes and events, to show how much was tested.
    private func summary(_ history: History, _ seen: SeenEvents) -> String {
        let outcomes = history.oracle.bookings.values.map { $0.outcome.reason ?? $0.outcome.status.rawValue }
        let counts = Dictionary(grouping: outcomes) { $0 }.mapValues(\.count).sorted { $0.key < $1.key }
        return """
            \(history.sent) commands, \(history.chains) chains, \(history.trips) trips, \
            \(history.oracle.bookings.count) requests stored \
            (\(counts.map { "\($0.value) \($0.key)" }.joined(separator: ", "))), \(seen.events.count) events \
            (\(seen.repeated) published again), \(history.oracle.deadLetters.count) dead letters,
            """
    }

    /// Records an issue with the first ten problems, if there are any.
    private func expectNone(_ problems: [some CustomStringConvertible], _ what: String, _ seed: UInt64) {
        if problems.isEmpty { return }
        let lines = problems.prefix(10).map(\.description).joined(separator: "\n")
        Issue.record("seed \(seed), \(what): \(problems.count)\n\(lines)")
    }
}
