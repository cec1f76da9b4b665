import CarameloHarness
import Foundation

/// The results of a run. Its property names are the keys of `bench.json` and `scaling.json`.
struct Results: Codable, Sendable {
    /// The machine, and the options that affect the results.
    struct Setup: Codable, Sendable {
        let at: String
        let processors: Int
        let processor: String
        let gigabytes: Int
        /// The replicas of each service; nil with `--against`, or if the number changes during the run.
        let replicas: Int?
        /// The broker URL given with `--against`, without credentials.
        let deployment: String?
        /// Nil if the run has set no tariff.
        var tariffRules: Int?
    }

    var setup: Setup
    /// The warm-up is not measured, but its outcomes and replies must also be correct.
    var isWarmUpComplete = true
    /// The rounds in which requests were sent as fast as the broker confirmed them.
    var throughput: [Measurement] = []
    /// The measurements at given rates.
    var rates: [Measurement] = []
    var backlog: Backlog?
    var mails: [Mailing] = []
    var searches: [FlightSearch] = []
    var startUps: [StartUp] = []
    var scaling: Scaling?
    /// The run's bookings according to the received outcomes, and according to the system's statistics. Both numbers
    /// include bookings that were cancelled later.
    var booked = 0, counted = 0
    /// The run's cancellations according to the received outcomes, and according to the system's statistics.
    var cancelled = 0, countedCancelled = 0
    /// The run's taken seats according to the received outcomes, and according to the system's flights.
    var seats = 0, countedSeats = 0

    init(_ setup: Setup) { self.setup = setup }

    /// Adds the totals of each session: as expected from its outcomes, and as counted by the system.
    mutating func compare(with sessions: [Session]) async throws {
        sessions.first?.log.line("Comparing with the report and the flights")
        for session in sessions {
            let expected = session.tally
            let found = try await session.catalog.tally(expecting: expected)
            booked += expected.bookings
            cancelled += expected.cancellations
            seats += expected.seats
            counted += found.bookings
            countedCancelled += found.cancellations
            countedSeats += found.seats
        }
    }

    /// Whether every command was confirmed, has its correct outcomes, and has taken effect exactly once.
    var isComplete: Bool {
        isWarmUpComplete && (throughput + rates).allSatisfy(\.isComplete) && backlog?.isComplete != false
            && mails.allSatisfy(\.isComplete)
            && searches.allSatisfy { $0.wrong == 0 } && scaling?.isComplete != false
            && (booked, cancelled, seats) == (counted, countedCancelled, countedSeats)
    }

    /// The median round of a kind; nil if its throughput was not measured.
    func median(of kind: LoadKind) -> Measurement? {
        let rounds = throughput.filter { $0.kind == kind }.sorted { $0.outcomesPerSecond < $1.outcomesPerSecond }
        return rounds.isEmpty ? nil : rounds[rounds.count / 2]
    }

    /// The median throughput of `kind` divided by the median throughput of `other`; nil unless both were measured.
    func share(of kind: LoadKind, in other: LoadKind) -> Double? {
        guard let own = median(of: kind), let base = median(of: other), base.outcomesPerSecond > 0 else { return nil }
        return own.outcomesPerSecond / base.outcomesPerSecond
    }

    /// The first kind that was measured, which the headline and the resource tables describe.
    var mainKind: LoadKind? { (throughput + rates).first?.kind }
}

extension Results.Setup {
    /// Describes this machine.
    init(replicas: Int?, deployment: String?) {
        let cpu = (try? String(contentsOfFile: "/proc/cpuinfo", encoding: .utf8))?.split(separator: "\n")
        let model = cpu?.first { $0.hasPrefix("model name") }?.split(separator: ":").last
        self.init(
            at: Date.now.formatted(.iso8601), processors: ProcessInfo.processInfo.activeProcessorCount,
            processor: model.map { $0.trimmingCharacters(in: .whitespaces) } ?? "unknown",
            gigabytes: Int((Double(ProcessInfo.processInfo.physicalMemory) / 1_073_741_824).rounded()),
            replicas: replicas, deployment: deployment.map(withoutCredentials))
    }
}
