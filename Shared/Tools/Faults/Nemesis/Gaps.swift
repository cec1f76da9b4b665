import CarameloChecking
import CarameloClient
import CarameloHarness
import CarameloRandom
import CarameloVerifier
import Foundation

/// Kills services in the gaps between the steps of processing a message. Every gap is tried repeatedly until the run
/// ends.
///
/// A gap is armed by creating a file in the folder for crash points. The next service that reaches the gap removes the
/// file and kills itself.
struct Gaps: Sendable {
    let testbed: Testbed
    let timeline: TimelineRecorder
    /// A registered destination, for queries.
    private let destination: String
    /// The gaps in the order in which they are tried. Quarantine queues come later, because they rarely have messages.
    /// Queries come last, because they are allowed to be lost.
    private let order: [Gap]

    private struct Gap: Hashable, Sendable {
        let gap: String
        let queue: String
        let key: String
        var rank: Int {
            if key.hasPrefix("query.") || key.hasPrefix("quote.") { return 2 }
            return queue.hasSuffix(".quarantine") ? 1 : 0
        }
        var file: String { "\(gap):\(queue):\(key)" }
    }

    /// How long to wait for a service to reach a gap.
    private static let armedTimeout = Duration.seconds(8)
    /// The time between two attempts.
    private static let interval = Duration.seconds(2.5)
    /// The maximum number of gaps that are armed at the same time. Each belongs to a different queue.
    private static let maxArmed = 3

    init(testbed: Testbed, seed: UInt64, timeline: TimelineRecorder, destination: String) {
        self.destination = destination
        self.testbed = testbed
        self.timeline = timeline
        var random = SeededGenerator(seed: seed)
        let shuffled = Self.all.shuffled(using: &random)
        order = (0...2).flatMap { rank in shuffled.filter { $0.rank == rank } }
    }

    /// The gaps for each queue and kind of message. Every consumer receives, stores (or computes) and acknowledges.
    /// Some consumers also publish and wait for confirms.
    private static let all: [Gap] = {
        let outcomes = ["booking.confirmed", "booking.rejected", "booking.cancelled"]
        let catalog = ["destination.set", "flight.schedule", "tariff.set"]
        let trips = ["trip.change", "trip.cancel", "trip.exchange"]
        let cancellations = ["booking.cancel", "booking.group_cancel", "flight.cancel"]
        let aftersales = ["booking.change", "booking.comment"] + cancellations + trips
        let publishingCommands = cancellations + ["booking.change", "flight.schedule"]
        let publishing = [
            "booking-intake.requests": ["booking.request"],
            "booking-intake.groups": ["booking.group"],
            "booking-intake.priced": ["booking.priced"], "booking-intake.queries": ["query.quote"],
            "pricing.accepted": ["booking.accepted"], "booking-intake.replays": ["figures.replay"],
            "candy-accounting.confirmed": ["booking.confirmed", "booking.replayed"],
            "candy-accounting.checkpoints": ["figures.settled"], "dead-letters": ["booking-intake.requests"],
            "booking-intake.requests.quarantine": ["booking.request"],
            "booking-intake.priced.quarantine": ["booking.priced"],
        ]
        let notPublishing = [
            "booking-intake.changes": catalog, "booking-intake.aftersales": aftersales,
            "booking-intake.queries": [
                "query.booking", "query.destination", "query.destinations", "query.flight", "query.customer",
            ],
            "booking-intake.holds": ["seats.hold", "seats.release"],
            "booking-intake.searches": ["query.find", "query.history", "query.sales"],
            "booking-intake.aftersales-queries": ["query.trip"],
            "booking-intake.lists": ["query.bookings", "query.flights"],
            "pricing.quotes": ["quote.fared", "tariff.offers"],
            "stats.settled": outcomes + ["candy.accounted", "booking.replayed", "candy.replayed"],
            "stats.checkpoints": ["figures.settled", "figures.checkpoint"], "stats.queries": ["query.report"],
            "stats.forecasts": ["query.forecast", "query.advice"],
            "notifier.settled": outcomes + ["customer.registered"],
        ]
        func gaps(_ kinds: [String: [String]], _ gaps: [String]) -> [Gap] {
            kinds.sorted { $0.key < $1.key }.flatMap { queue, keys in
                keys.flatMap { key in gaps.map { Gap(gap: $0, queue: queue, key: key) } }
            }
        }
        return gaps(publishing, ["received", "stored", "published", "confirmed", "acked"])
            + gaps(notPublishing, ["received", "stored", "acked"])
            // Commands in the inbox have already been acknowledged, so they have no gap `acked`.
            + gaps(["inbox": publishingCommands + trips], ["received", "stored", "published", "confirmed"])
            + gaps(["inbox": ["booking.comment", "destination.set", "tariff.set"]], ["received", "stored"])
    }()

    /// The body of a `figures.replay` that changes nothing, because it names a generation that does not exist.
    private static let rebuild = #"{"generation": 1, "first": 0, "last": 0}"#

    /// The queries to publish when their gaps are armed, because the load contains no queries.
    private var queries: KeyValuePairs<String, String> {
        [
            "query.booking": #"{"request_id": "nobody"}"#, "query.destination": #"{"destination": "\#(destination)"}"#,
            "query.destinations": "{}", "query.flight": #"{"flight_id": "nowhere"}"#,
            "query.customer": #"{"email": "nobody@example.com"}"#, "query.report": "{}",
            "query.forecast": "{}", "query.advice": "{}", "query.bookings": "{}", "query.flights": "{}",
            "query.find": #"{"text": "nobody"}"#, "query.history": #"{"request_id": "nobody"}"#,
            "query.trip": #"{"request_id": "nobody"}"#, "query.sales": "{}",
            "query.quote": #"{"passenger_age": 9, "destination": "\#(destination)"}"#,
        ]
    }

    /// Tries one gap after the other until `end`.
    /// - Returns: all gaps, with their number of kills.
    func run(until end: ContinuousClock.Instant) async -> [Verdict.Gap] {
        var hits: [Gap: Int] = [:]
        var tries: [Gap: Int] = [:]
        var armed: [Gap: ContinuousClock.Instant] = [:]
        var next = ContinuousClock.now
        while !armed.isEmpty || ContinuousClock.now < end {
            let isOver = ContinuousClock.now >= end || Task.isCancelled
            for (gap, since) in armed {
                let mustEnd = isOver || ContinuousClock.now - since > Self.armedTimeout
                guard let isHit = checkHit(at: gap, mustEnd: mustEnd) else { continue }
                armed[gap] = nil
                if isHit { hits[gap, default: 0] += 1 }
            }
            if isOver { break }
            if armed.count < Self.maxArmed, next <= .now {
                let candidates = order.filter { gap in !armed.keys.contains { $0.queue == gap.queue } }
                // Prefers the fewest kills, then the fewest attempts.
                let ranks = candidates.map { (hits[$0, default: 0], tries[$0, default: 0]) }
                if let best = ranks.indices.min(by: { ranks[$0] < ranks[$1] }) {
                    arm(candidates[best])
                    armed[candidates[best]] = .now
                    tries[candidates[best], default: 0] += 1
                    next = .now + Self.interval
                }
            }
            try? await Task.sleep(for: .milliseconds(100))
        }
        return Self.all.map { gap in
            Verdict.Gap(queue: gap.queue, key: gap.key, gap: gap.gap, hits: hits[gap, default: 0])
        }
    }

    private func arm(_ gap: Gap) {
        _ = FileManager.default.createFile(atPath: path(of: gap), contents: nil)
        let causes = [
            "quote.fared": "query.quote", "booking.replayed": "figures.replay", "candy.replayed": "figures.replay",
        ]
        let cause = causes[gap.key] ?? gap.key
        let body = cause == "figures.replay" ? Self.rebuild : queries.first { $0.key == cause }?.value
        guard let body else { return }
        Task { try? await testbed.system.client.publish(ClientMessage(cause, Array(body.utf8)), timeout: .seconds(5)) }
    }

    /// Checks whether a service was killed in an armed gap, which shows in the removal of the gap's file.
    /// - Parameter mustEnd: whether to disarm the gap if it has not been hit.
    /// - Returns: whether the gap was hit, or nil while it stays armed.
    private func checkHit(at gap: Gap, mustEnd: Bool) -> Bool? {
        var isHit = access(path(of: gap), F_OK) != 0
        // Disarms the gap. If that fails, a service has removed the file since the check.
        if !isHit, mustEnd { isHit = unlink(path(of: gap)) != 0 }
        guard isHit else { return mustEnd ? false : nil }
        timeline.record(Fault.gaps.rawValue, of: "\(gap.queue) \(gap.key) \(gap.gap)", since: timeline.now)
        return true
    }

    private func path(of gap: Gap) -> String { "\(testbed.crashPoints)/\(gap.file)" }
}
