import CarameloChecking
import CarameloVerifier

/// Finds rebuilds of the statistics that no fault justifies. With years of bookings, a rebuild takes minutes of CPU
/// time, just when the backlogs of an outage must drain.
enum RebuildCheck {
    /// - Parameter log: the log of all stats replicas.
    static func findings(inLog log: String, after faults: [Fault]) -> [Verdict.Finding] {
        guard Fault.losingData.isDisjoint(with: faults) else { return [] }
        // A run begins with an empty Redis. A single chunk is also recounted if a fault only delays its events.
        // Release 2.0 counts no taxes for the ledger, so they are added after a rollout.
        let harmless = /Redis is empty|taxes are missing|chunk \d+ differs(?! after)/
        return log.split(separator: "\n").filter { $0.contains("figures are being rebuilt") && !$0.contains(harmless) }
            .map { .init(kind: "unexpected", subject: "the statistics", problem: "were rebuilt without a loss: \($0)") }
    }
}
