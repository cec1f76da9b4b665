import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloHarness
import CarameloLanguages
import Foundation

/// The benchmark command.
@main
struct Bench: LongRun {
    static let name = "caramelo-bench"
    static let configuration = CommandConfiguration(
        commandName: name,
        abstract: "Measures the throughput and latency of bookings, and the resources they need.",
        discussion: """
            It starts its own services with their default settings on private servers. First it sends several rounds of commands \
            as fast as the broker confirms them, then commands at the given --rates. Finally it measures how fast each service \
            starts while messages wait for it.

            By default it sends the kind sale: a new customer holds seats on two flights and books an adult and a \
            child on both, and notifier sends two mails to a local server. All other kinds run without mail \
            (docs/reference/performance.md).

            Counts and rates are in outcomes: one for each passenger who is booked, changed or cancelled on one \
            flight. For sale, --count and --rates are rounded up to whole sales of four outcomes. For browse, which \
            sends 50 searches before each checkout, they are in searches, rounded up to a multiple of 50.

            All commands are persistent and published with confirms, and their queues are quorum queues. Latency is the time from \
            when a request was due, even if it could not be sent then, until its outcome arrived (HdrHistogram, three digits).

            Exit status: 0 done, 1 an outcome, reply, mail or count is missing or wrong, 2 wrong usage, 3 the run \
            itself failed.
            """)

    @Option(
        help: ArgumentHelp(
            """
            What to send, separated by commas: \(Kinds.names). By default sale; with --against day.
            """, valueName: "list"),
        transform: Kinds.init(list:))
    var kinds: Kinds?
    @Flag(help: "Also measure the throughput of every other kind (with --against, except sale).")
    var allKinds = false
    @Option(help: "The number of outcomes in each round of the throughput.")
    var count = 20_000
    @Option(help: "The number of rounds, of which the median counts; 0 leaves the throughput out.")
    var rounds = 3
    @Option(
        help: ArgumentHelp(
            "The rates for the latency in outcomes per second, separated by commas, or none.", valueName: "list"),
        transform: Rates.init(list:))
    var rates = Rates(perSecond: [100, 500, 1_000])
    @Option(help: "The duration of each rate, and of each scenario with --why.")
    var seconds = 20
    @Option(help: "The number of starts of each service while messages wait for it; 0 leaves them out.")
    var starts = 3
    @Option(
        help: ArgumentHelp(
            "Also measure how a backlog of this many plain requests is processed. With --scaling: the backlog behind which another publisher waits (default: 50000).",
            valueName: "requests"))
    var backlog: Int?
    @Option(
        help: ArgumentHelp(
            "Also measure how fast this many confirmations are mailed to a server that takes 100 ms for each.",
            valueName: "bookings"))
    var mails: Int?
    @Option(
        help: ArgumentHelp(
            "Also measure a search among 1,000 flights and among this many, a multiple of 1,000.", valueName: "count"))
    var flights: Int?
    @Option(help: "The number of replicas of each service.")
    var replicas = 1
    @Flag(help: "First set a tariff of 69 rules, with weekly fares and with steps by load and time.")
    var tariff = false
    @Flag(
        help: """
            Measure instead the latency while a service or PostgreSQL is slow or down, at the first of --rates \
            (docs/internals/decisions.md).
            """)
    var why = false
    @Flag(help: "Measure instead how long one publisher waits behind another publisher's --backlog.")
    var scaling = false
    @Option(
        help: ArgumentHelp(
            "The broker of a running installation (- reads the URL from standard input). All its flights and bookings are cancelled at the end.",
            valueName: "url"))
    var against: String?
    @Flag(help: "With --against: confirm that the run may create bookings there.")
    var yes = false
    @Flag(help: "Print the results as JSON; progress goes to standard error.")
    var json = false
    @Flag(help: ArgumentHelp("Only check the options.", visibility: .hidden))
    var dryRun = false
    @Option(help: ArgumentHelp("The folder for the results as a page and as JSON.", valueName: "folder"))
    var report = ".local/bench"

    /// The kinds whose throughput and latency are measured.
    var latencyKinds: [LoadKind] { kinds?.list ?? [against == nil ? .sale : .day] }
    /// The kinds whose throughput is measured: ``latencyKinds``, and with `--all-kinds` all other kinds.
    var throughputKinds: [LoadKind] {
        let available = LoadKind.allCases.filter { against == nil || $0 != .sale }
        return latencyKinds + available.filter { allKinds && !latencyKinds.contains($0) }
    }
    /// The size of the unmeasured warm-up for each of ``latencyKinds``, in the same unit as `--count`.
    var warmUp: Int { min(count, 1_000) }

    func validate() throws {
        func check(_ name: String, _ value: Int, _ range: ClosedRange<Int>) throws {
            guard range ~= value else {
                throw ValidationError("--\(name) must be from \(range.lowerBound) to \(range.upperBound).")
            }
        }
        try check("count", count, 1...10_000_000)
        try check("rounds", rounds, 0...100)
        try check("seconds", seconds, 1...86_400)
        try check("starts", starts, 0...100)
        try check("backlog", backlog ?? 10, 10...10_000_000)
        try check("mails", mails ?? 10, 10...100_000)
        try check("replicas", replicas, 1...16)
        if let flights {
            try check("flights", flights, 2_000...1_000_000)
            guard flights.isMultiple(of: StoredFlights.blockSize) else {
                throw ValidationError("--flights must be a multiple of \(StoredFlights.blockSize).")
            }
        }
        if scaling { try validateScaling() }
        let hasExtras = backlog != nil || mails != nil || flights != nil
        let isPrivate = why || hasExtras || replicas > 1 || tariff
        guard against == nil || !isPrivate else {
            throw ValidationError(
                "--against only sends load: omit --why, --backlog, --mails, --flights, --replicas and --tariff.")
        }
        guard against == nil || !latencyKinds.contains(.sale) else {
            throw ValidationError(
                "--against cannot see mails, and each sale would register a new customer: leave sale out of --kinds.")
        }
        guard against != nil || !yes else { throw ValidationError("--yes requires --against.") }
        guard !why || !rates.perSecond.isEmpty else { throw ValidationError("--why needs one rate in --rates.") }
        let hasDefaultLoad = kinds == nil && !allKinds && mails == nil && flights == nil && !tariff
        guard !why || hasDefaultLoad else {
            throw ValidationError(
                "--why sends plain requests: omit --kinds, --all-kinds, --mails, --flights and --tariff.")
        }
        let hasPrivateWork = against == nil && (hasExtras || starts > 0)
        let hasWork = rounds > 0 || !rates.perSecond.isEmpty || hasPrivateWork
        guard hasWork else { throw ValidationError("--rounds 0 and --rates none leave nothing to do.") }
    }

    /// Rejects the options that `--scaling` would ignore.
    private func validateScaling() throws {
        let defaults = try Self.parse([])
        let others = [
            ("--against", against != nil), ("--all-kinds", allKinds), ("--count", count != defaults.count),
            ("--flights", flights != nil), ("--kinds", kinds != nil), ("--mails", mails != nil),
            ("--rates", rates.perSecond != defaults.rates.perSecond), ("--replicas", replicas != defaults.replicas),
            ("--rounds", rounds != defaults.rounds), ("--seconds", seconds != defaults.seconds),
            ("--starts", starts != defaults.starts), ("--tariff", tariff), ("--why", why),
        ]
        if let (name, _) = others.first(where: \.1) { throw ValidationError("--scaling does not take \(name).") }
    }

    func run() async throws {
        if dryRun { return }
        let against = against.map(BrokerAddresses.url(ofOption:))
        if let against, !yes { try requireConfirmation(against) }
        let log = ProgressLog(to: json ? .error : .standard)
        if why {
            let faults = try await finish(log) {
                try await FaultRun(rate: rates.perSecond[0], seconds: seconds, log: log).run()
            }
            try writeReport(faults, "why", page: faults.page, log) { faults.write(to: .standard) }
            guard faults.isComplete else { throw ExitCode(1) }
            return
        }
        let results = try await finish(log) {
            if let against { return try await DeploymentRun(options: self, amqpURL: against, log: log).run() }
            if scaling { return try await ScalingRun(options: self, log: log).run() }
            return try await PrivateRun(options: self, log: log).run()
        }
        try writeReport(results, scaling ? "scaling" : "bench", page: results.page, log) {
            results.write(to: .standard)
        }
        guard results.isComplete else { throw ExitCode(1) }
    }

    /// Describes the load that the run would send to a running installation, and exits with status 2.
    private func requireConfirmation(_ url: String) throws {
        func scripts(_ kinds: [LoadKind], _ option: Int, times: Int = 1) -> [Script] {
            kinds.map { Script($0, first: 0, count: $0.outcomes(forOption: option) * times) }
        }
        var all = scripts(latencyKinds, warmUp)
        for _ in 0..<rounds { all += scripts(throughputKinds, count) }
        for rate in rates.perSecond { all += scripts(latencyKinds, rate, times: seconds) }
        all += all.filter { $0.earlierBookings > 0 }.map {
            Script($0.kind.preparation, first: 0, count: $0.earlierBookings)
        }
        let requests = NumberFormat.count(all.reduce(0) { $0 + $1.count })
        let flights = NumberFormat.count(all.reduce(0) { $0 + $1.flights })
        let searches = all.reduce(0) { $0 + $1.searches }
        let load = (searches > 0 ? "\(NumberFormat.count(searches)) searches and " : "") + "\(requests) requests"
        Output.error.line(
            """
            This sends \(load) to \(withoutCredentials(url)). It creates six destinations and \(flights) flights, \
            makes bookings, and cancels all flights and bookings at the end. The destinations, 2,000 customers, \
            and the cancelled flights and bookings stay in the database, and every consumer receives \
            the events of each booking. Add --yes to start.
            """)
        throw ExitCode(2)
    }

    private func writeReport(
        _ value: some Encodable, _ name: String, page: Page, _ log: ProgressLog, table: () -> Void
    ) throws {
        let folder = URL(filePath: report)
        let data = try encoded(value, keys: .convertToSnakeCase)
        try page.write(name, with: data, to: folder)
        if json { Output.standard.write(Array(data)) } else { table() }
        for file in ["\(name).html", "\(name).json"] { log.line(folder.appending(path: file).path) }
    }
}
