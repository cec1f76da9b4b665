import CarameloAMQP
import CarameloChecking
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloExperiments
import CarameloLanguages
import CarameloLocking
import CarameloModel
import Foundation

/// The components that every run needs: the generator, the clients that send its commands, and the probe and queries
/// that observe the system.
package final class Session: Sendable {
    package let setup: Verdict.Setup
    package let generator: Generator
    package let timeline = TimelineRecorder()
    let latencies: Latencies
    let healthWatch: HealthWatch
    package let translator: Translator
    package let probe: Probe
    /// Nil if the login may not read `booking_outcomes`.
    let shopListeners: ShopListeners?
    package let load: Load
    /// Nil in a run without checkouts.
    private let checkoutLoad: CheckoutLoad?
    /// Nil in a run without trips.
    private let tripLoad: TripLoad?
    /// Nil in a run that leaves the tariff alone.
    private let tariffLoad: TariffLoad?
    package let observer: Observer
    /// One client for each publisher.
    private let clients: [BookingClient]
    /// The client for messages that do not belong to a particular publisher.
    package var client: BookingClient { clients[0] }
    private let queries: BookingClient
    /// How long to wait for missing effects.
    package let timeout: Duration
    /// When the last command of the load was due.
    let loadEnd = Locked(ContinuousClock.now)
    /// When the missing results count as lost, unless the services still make progress.
    package let deadline = Locked(ContinuousClock.now)

    /// How long after the load an installation may take to become idle.
    var repairTime: Duration { timeout * 2.5 }

    /// Connects and starts to listen. The services must be ready.
    /// - Parameters:
    ///   - prefix: the prefix of all ids, destinations, flights, addresses and queues.
    ///   - zone: the `REPORT_TIME_ZONE` to assume if the installation has not chosen one.
    ///   - scope: the kinds of chains that may be sent.
    ///   - changesTariff: whether the run may replace the tariff, and set its publishers' terms. That needs a private,
    ///     new database, and replicas that all support both.
    package init(
        _ setup: Verdict.Setup, amqpURL: String, prefix: String, zone: String,
        timeout: Duration = .seconds(120), scope: ChainMaker.Scope, changesTariff: Bool = false
    ) async throws {
        self.setup = setup
        self.timeout = timeout
        generator = Generator(
            seed: setup.seed, count: setup.seconds * setup.rate, prefix: prefix,
            hasDeadLetters: setup.deployment == nil && setup.rollout == nil, scope: scope)
        let addresses = try BrokerAddresses.find(option: amqpURL, named: "--amqp-url")
        latencies = Latencies(timeline)
        healthWatch = HealthWatch(addresses, timeline)
        clients = Publishers.names.map { BookingClient(addresses: addresses, name: $0) }
        queries = BookingClient(addresses: addresses, name: "caramelo-chaos-questions")
        for client in clients { try await client.connect(timeout: .seconds(60)) }
        translator = try await Translator.ofInstallation(queries, fallbackZone: zone)
        let queuePrefix = "\(Self.queues)-\(prefix)"
        let ownEvents = SeenEvents(translator) { $0.hasPrefix(prefix + "-") }
        shopListeners = try await ShopListeners(amqpURL, name: queuePrefix, ownEvents)
        let timer = StallTimer(Load.longTimeout)
        probe = try await Probe(
            amqpURL, name: queuePrefix, to: [.notifications, .customers, .candies, .loyalty], ownEvents,
            onOutcome: { [latencies, timeline] requestID, isConfirmed in
                latencies.end(requestID, isConfirmed: isConfirmed)
                timeline.record { $0.outcomes += 1 }
                timer.recordProgress()
            })
        let chains = ChainSender(addresses, translator, onSend: latencies.begin)
        load = Load(clients, chains, probe, translator, timeline, latencies, timer)
        checkoutLoad =
            setup.checkouts ? CheckoutLoad(RushMaker(seed: setup.seed, beside: generator), clients, beside: load) : nil
        tariffLoad =
            changesTariff ? TariffLoad(TariffMaker(seed: setup.seed, beside: generator), clients, beside: load) : nil
        observer = Observer(queries, translator)
        if setup.trips {
            let sender = TripSender(
                addresses, translator, observer, isDisturbed: !setup.isUndisturbed, timer: timer,
                onSend: latencies.begin)
            tripLoad = TripLoad(sender: sender, generator: generator, setup: setup, allowsRelease20: !changesTariff)
        } else {
            tripLoad = nil
        }
    }

    var changesTariff: Bool { tariffLoad != nil }

    /// The destinations that the run registers, except the destinations that chains create.
    package var destinations: [String] {
        generator.destinations
            + [generator.changingDestination, generator.destinationWithoutFlights, generator.destinationOfTrips]
            + [checkoutLoad?.maker.destination, tariffLoad?.maker.destination].compactMap(\.self)
    }

    /// The commands that were sent after the setup, except chains, trips, holds, releases and the tariff's sales.
    var entries: [History.Entry] { load.entries + (checkoutLoad?.entries ?? []) + (tariffLoad?.entries ?? []) }

    /// The ids of the bookings that the run has requested.
    /// - Parameter onlyAcknowledged: whether to omit the requests that may not have arrived.
    package func requests(onlyAcknowledged: Bool = false) -> Set<String> {
        let chains = load.chains.sent.filter { $0.confirmed > 0 || !onlyAcknowledged }
        let commands = entries.filter { $0.isAcknowledged || !onlyAcknowledged }.map(\.planned.command)
        return Set(commands.flatMap(\.requestedBookings)).union(chains.requestIDs).union(trips.flatMap(\.requestIDs))
            .union(tariffLoad?.sales.requests.map(\.id) ?? [])
    }

    /// The trips, each with the rounds that have begun.
    var trips: [Trip] { tripLoad?.sender.sent ?? [] }

    /// The prefix of the probe's queues.
    package static let queues = "caramelo-chaos"

    /// Selects the queues that have pending work. It omits empty queues, the probe's queues, the streams, and
    /// the queues of the run's own health queries.
    package static func backlog(_ queues: [String: Int]) -> [String: Int] {
        queues.filter { name, count in
            count > 0 && !name.hasPrefix(self.queues) && !Topology.isStorage(name)
                && !name.hasSuffix(".health")
        }
    }

    static var now: Int { Int(Timestamp.now.milliseconds) }

    /// Creates the destinations and flights, sends the load while `meanwhile` runs, and finally sends the commands that
    /// were held back for an outcome.
    package func run(meanwhile: @Sendable () async throws -> Void) async throws -> History {
        var history = History()
        history.begins = Self.now
        var generator = generator
        let ofTariff = tariffLoad.map { [[$0.maker.setup]] } ?? []
        for step in generator.setup() + (checkoutLoad?.maker.setup ?? []) + ofTariff {
            history.setup.append(try await load.setUp(step))
            try await eventually("the destinations and flights exist", within: 60) { try await exist(step) }
        }
        if changesTariff { try await Publishers.allowPromotion(by: client, timeout: Load.longTimeout) }
        let isPrivate = setup.deployment == nil
        let requiresFlight = isPrivate ? (setup.requiresFlight ? true : nil) : try await detectRequiredFlight()
        history.rules = .init(requiresFlight: requiresFlight, currency: translator.currency)
        history.mayLoseReplies = !setup.isUndisturbed
        generator.rules = history.rules
        let holdSeconds =
            isPrivate || checkoutLoad == nil ? RushMaker.defaultHoldSeconds : try await detectHoldSeconds()
        async let sent: Void = load.run(generator, rate: setup.rate)
        async let checkoutsDone: Void? = checkoutLoad?.run(setup, holdSeconds: holdSeconds)
        async let tripsDone: Void? = tripLoad?.run(beside: load, holdSeconds: holdSeconds)
        async let tariffDone: Void? = tariffLoad?.run(setup)
        let due = ContinuousClock.now + .seconds(setup.seconds)
        loadEnd.withLock { $0 = due }
        deadline.withLock { $0 = due + repairTime + timeout }
        try await meanwhile()
        await sent
        await load.finish(within: timeout)
        try Task.checkCancellation()
        try await checkoutsDone
        try await tripsDone
        try await tariffDone
        history.trips = trips
        history.tariffSales = tariffLoad?.sales
        history.load = entries
        history.checkouts = checkoutLoad?.checkouts ?? []
        let changes = history.load.filter { !$0.isAcknowledged && [.set, .schedule].contains($0.planned.kind) }
        guard changes.isEmpty else {
            throw TestFailure(
                "changes of destinations or flights were not confirmed: "
                    + changes.map(\.planned.id).joined(separator: ", "))
        }
        history.ends = Self.now
        return history
    }

    /// Whether the destinations and flights that these commands create exist. Until they do, requests for them would
    /// correctly be rejected.
    private func exist(_ commands: [PlannedCommand]) async throws -> Bool {
        var destinations: Set<String> = []
        var flights: Set<String> = []
        for planned in commands {
            switch planned.command {
            case .set(let change): destinations.insert(change.destination)
            case .schedule(let change): flights.insert(change.flight)
            case .request, .record, .group, .cancel, .cancelGroup, .change, .comment, .end, .trip, .unreadable: break
            }
        }
        let known = try await observer.destinations()
        return try await observer.flights(flights).count == flights.count
            && destinations.allSatisfy { known[$0] != nil }
    }

    /// Checks the run. While there are findings, it observes and checks again until the timeout, because some effects
    /// may be late. The `oracle` argument is evaluated again after each observation.
    package func check(
        _ history: History, after oracle: @autoclosure () -> Oracle, deleted: Set<String> = [], _ log: ProgressLog,
        observe: () async throws -> Observations
    ) async throws -> Checker {
        let end = ContinuousClock.now + timeout
        deadline.withLock { $0 = end }
        while true {
            let observed = try await observe()
            let seen = probe.seen
            let checker = Checker(
                withChains(history), seen, observed, after: oracle(), deleted: deleted,
                misdelivered: shopListeners?.differences(from: seen) ?? [])
            if checker.findings.isEmpty || ContinuousClock.now > end { return checker }
            let findings = NumberFormat.count(checker.findings.count, "finding")
            log.line("\(findings); checking again until \(log.clock(at: end)), in case some effects are late")
            try await Task.sleep(for: min(timeout, .seconds(10)))
        }
    }

    /// Adds the chains, with the replies that have arrived so far.
    private func withChains(_ history: History) -> History {
        var history = history
        history.chains = load.chains.sent
        for index in history.chains.indices { history.chains[index].isUndisturbed = setup.isUndisturbed }
        return history
    }

    /// Queries the reports, flights, customers, destinations and ledgers of this run. The caller adds the bookings.
    package func observe(_ more: [Observations.Filter] = []) async throws -> Observations {
        let names =
            destinations
            + (generator.hasDeadLetters ? [generator.unknownDestination, generator.recordDestination] : [])
        let flights =
            generator.roomyFlights + generator.scarceFlights + [
                generator.growingFlight, generator.departedFlight, generator.flightToChanging,
            ]
            + generator.flightsToCancel.flatMap { [$0.flight] + $0.others }
        let ofChains = generator.flightsOfChains.map(\.flight) + load.chains.sent.flights
        let ofCheckouts = checkoutLoad?.maker.flights.map(\.flight) ?? []
        let ofTrips = trips.flatMap(\.finalState.flights.keys)
        let ofTariff = tariffLoad?.sales.flights.map(\.schedule.flight) ?? []
        let addresses = (1...generator.addresses).map(generator.address)
        var observed = Observations()
        observed.reports = try await observer.reports(names.map { .init($0) } + more)
        observed.flights = try await observer.flights(flights + ofChains + ofCheckouts + ofTrips + ofTariff)
        observed.customers = try await observer.customers(addresses)
        observed.destinations = try await observer.destinations()
        if setup.trips { observed.ledgers = try await observer.ledgers(ledgerFilters, allowsRelease20: !changesTariff) }
        return observed
    }

    /// Selects the whole ledger in a private run, but only the trips' rows in an existing installation. The range of
    /// days allows for the longest run and for a different time zone.
    private var ledgerFilters: [Observations.Filter] {
        let first = translator.day(of: .now.advanced(bySeconds: -2 * 86_400))
        let days = first...translator.day(of: .now.advanced(bySeconds: 86_400))
        let ofTrips = Observations.Filter(generator.destinationOfTrips, days: days)
        guard setup.deployment == nil else { return [ofTrips] }
        return [ofTrips, .init(days: days)] + Publishers.names.map { .init(days: days, publisher: $0) }
    }

    /// Sends no more commands.
    func stopLoad() {
        load.stop()
        tripLoad?.sender.stop()
    }

    package func close() async {
        stopLoad()
        probe.stop()
        shopListeners?.stop()
        for client in clients { await client.close() }
        await queries.close()
    }
}
