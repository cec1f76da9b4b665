import CarameloHealth

/// The result of a run, from which the report is made. Its property names are the keys of `report.json`.
package struct Verdict: Codable, Sendable {
    /// The options of the run. The same options reproduce the same commands and the same fault schedule.
    package struct Setup: Codable, Sendable {
        package var seed: UInt64
        package var seconds: Int
        package var replicas: Int
        /// Commands per second.
        package var rate: Int
        package var faults: [String]
        /// The broker URL of an existing installation, without credentials; nil for private servers.
        package var deployment: String?
        /// How the replicas were replaced; nil in a run with faults.
        package var rollout: Rollout?
        /// Whether the broker had three nodes.
        package var cluster = false
        /// Whether faults were rare, and resource usage was recorded.
        package var soak = false
        /// Whether the load included checkouts.
        package var checkouts = true
        /// Whether trips and the ledger were to be checked.
        package var trips = true
        /// Whether booking-intake ran with `REQUIRE_FLIGHT=1`.
        package var requiresFlight = false

        /// Whether the run has no faults or restarts, in which case the broker delivers each command exactly once.
        var isUndisturbed: Bool { faults.isEmpty && rollout == nil && deployment == nil }

        package struct Rollout: Codable, Sendable {
            /// `sigterm` or `sigkill`.
            package var signal: String
            package var rounds: Int
            /// The folder with the executables of the other version, if the rollout switched between two versions.
            var from: String?

            package init(signal: String, rounds: Int, from: String?) {
                (self.signal, self.rounds, self.from) = (signal, rounds, from)
            }
        }
    }
    /// The counts, named as in Jepsen.
    package struct Counts: Codable, Sendable {
        /// The number of sent commands by kind. The keys are the raw values of ``PlannedCommand/Kind``, or routing
        /// keys.
        var commands: [String: Int] = [:]
        /// Commands that the broker confirmed to the client.
        var confirmed = 0
        /// Commands that the broker never confirmed. They may or may not have arrived.
        var unknown = 0
        /// The unknown commands that requested a reply and received none within a minute, by kind.
        var unanswered: [String: Int] = [:]
        /// Unknown commands that took effect.
        var recovered = 0
        /// Confirmed commands without effect.
        package var lost = 0
        /// Commands with more than one effect.
        var duplicated = 0
        /// Effects that no command requested, or that the rules forbid.
        package var unexpected = 0
        /// Chains of commands about one booking, flight or fare.
        var chains = 0
        /// Chains that were published again on another channel, in whole or in part.
        var chainsResent = 0
        /// Chains that took effect out of order, and cancellations that overtook their requests.
        var misordered = 0
        /// Outcomes by status or reason.
        var outcomes: [String: Int] = [:]
        /// Repeated events with the same bytes, which is allowed.
        var announcedAgain = 0
        /// Dead letters that the rules require.
        var deadLettersExpected = 0
        var deadLetters = 0
        /// Dead letters that were listed during the run.
        package var lettersShown = 0
        /// How often a dead letter was discarded and reopened.
        package var lettersDiscarded = 0
        /// Valid messages that became dead letters.
        var bystanders = 0
        /// Processes killed with SIGKILL, including servers. Against an installation, where the cause is unknown: the
        /// replicas that replied to health queries at some time, and no longer did so at the end.
        package var kills = 0
        /// Nil in a run without checkouts.
        var checkouts: CheckoutCounts?
        /// Nil in a run without trips.
        var trips: TripCounts?
        /// Nil in a run that leaves the tariff alone.
        var tariff: TariffCounts?
        /// The number of rows in the largest ledger that was compared; nil if no ledger was compared.
        var ledgerRows: Int?
    }
    /// A violation that makes the run invalid.
    package struct Finding: Codable, Sendable {
        /// The name of a `Difference.Kind`, or `stalled`, `unhealthy`, `misreported` or `slow`.
        package var kind: String
        /// The affected request id, destination, flight, address or report.
        package var subject: String
        package var problem: String

        package init(kind: String, subject: String, problem: String) {
            (self.kind, self.subject, self.problem) = (kind, subject, problem)
        }
    }
    /// A point between two steps of processing a message, at which a service is killed on purpose.
    package struct Gap: Codable, Sendable {
        package var queue: String
        /// The message's routing key.
        package var key: String
        /// `received`, `stored`, `published`, `confirmed` or `acked`.
        package var gap: String
        /// How often a service was killed there.
        package var hits: Int

        package init(queue: String, key: String, gap: String, hits: Int) {
            (self.queue, self.key, self.gap, self.hits) = (queue, key, gap, hits)
        }
    }

    /// The replacement of a replica.
    package struct Handover: Codable, Sendable {
        /// Such as `pricing/0`.
        package var replica: String
        /// Seconds from the signal until the process had ended.
        package var ending: Double
        /// Seconds from the end of the process until its successor was ready; nil if that took over two minutes.
        package var starting: Double?

        package init(replica: String, ending: Double, starting: Double?) {
            (self.replica, self.ending, self.starting) = (replica, ending, starting)
        }
    }
    /// The time from when a request is due until its outcome is seen, in seconds.
    struct Latency: Codable, Sendable {
        var p50: Double
        var p99: Double
        var longest: Double
        /// The highest 99th percentile in any ten-second window.
        var worstP99: Double
        /// The longest period in which at least one request was waiting and no booking was confirmed.
        var longestSilence = 0.0
    }

    package var setup: Setup
    package var counts = Counts()
    package var findings: [Finding] = []
    var unchecked: [Unchecked] = []
    package var gaps: [Gap] = []
    package var handovers: [Handover] = []
    /// The samples of resource usage in a soak run.
    package var holdings: [ResourceUsage] = []
    /// Nil if there was no outcome.
    var latency: Latency?
    var waits = Waits()
    /// The waits during each kind of fault, by the fault's name.
    var waitsByFault: [String: Waits] = [:]
    package var timeline = Timeline()
    /// The changes that the health samples showed; nil if the health could not be sampled.
    var observed: [Observation]?
    /// The health samples, from which the report draws the system. They are not part of `report.json`.
    var health: HealthHistory?

    private enum CodingKeys: String, CodingKey {
        case setup, counts, findings, unchecked, gaps, handovers, holdings, latency, waits, waitsByFault, timeline
        case observed
    }

    package init(setup: Setup) { self.setup = setup }

    package var isValid: Bool { findings.isEmpty }

    // MARK: Time limits

    /// Adds findings for replacements and outcomes that took too long.
    /// - Parameter maxP99: the limit for the 99th percentile of the latency in any ten-second window, in seconds.
    package mutating func checkTimes(maxP99: Double?) {
        func slow(_ subject: String, _ problem: String) {
            findings.append(.init(kind: "slow", subject: subject, problem: problem))
        }
        for handover in handovers where handover.starting == nil {
            slow(handover.replica, "its successor was not ready within two minutes")
        }
        if let maxP99, let latency, latency.worstP99 > maxP99 {
            slow("outcomes", "in the worst ten seconds 99 % took up to \(TimeFormat.seconds(latency.worstP99))")
        }
    }
}
