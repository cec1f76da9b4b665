import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloLocking
import Metrics

/// Counts stored letters by queue and reason.
final class LetterCounters: Sendable {
    /// Caps the metric's cardinality, because any sender can write any queue and reason into a letter.
    private static let maxPairs = 200
    private let pairs = Locked<Set<[String]>>([])
    /// This total exists from the start, so that Prometheus sees the first letter as an increase.
    private let all = Counter(label: "caramelo.all_dead_letters")

    func count(queue: String, reason: String) {
        let isCounted = pairs.withLock { pairs in
            if pairs.count < Self.maxPairs { pairs.insert([queue, reason]) }
            return pairs.contains([queue, reason])
        }
        let labels = [("queue", queue), ("reason", reason)].map { name, value in
            (name, isCounted ? value.printable.cut(to: 100) : "other")
        }
        Counter(label: "caramelo.dead_letters", dimensions: labels).increment()
        all.increment()
    }
}
