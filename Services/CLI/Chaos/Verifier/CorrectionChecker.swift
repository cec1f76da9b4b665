import CarameloChecking
import CarameloModel

/// Checks the name corrections and comments that are sent outside chains, and so in no guaranteed order. The name with
/// the highest revision must win.
enum CorrectionChecker {
    static func differences(_ history: History, _ seen: SeenEvents, _ observed: Observations) -> [Difference] {
        var sent: [String: [(revision: Int, name: String, isAcknowledged: Bool)]] = [:]
        for entry in history.load {
            guard case .change(let change) = entry.planned.command else { continue }
            sent[change.id, default: []].append((change.revision ?? 0, change.details.name ?? "", entry.isAcknowledged))
        }
        var differences = comments(history, observed)
        for (id, changes) in sent {
            let name = observed.bookings[id]?.details.name ?? ""
            // An unconfirmed change with a higher revision may also have arrived.
            let last = changes.filter(\.isAcknowledged).map(\.revision).max()
            if let last, !changes.contains(where: { $0.revision >= last && $0.name == name }) {
                differences.append(Difference(id, "has the name \(name), not that of revision \(last)", .lost))
            }
            let published = seen.changes[id] ?? [:]
            if last != nil, published[published.keys.max() ?? 0]?.name != name {
                differences.append(Difference(id, "its last change was not announced", .lost))
            }
        }
        return differences
    }

    /// Checks that each booking has kept one of its comments. Which comment was processed last is unknown.
    private static func comments(_ history: History, _ observed: Observations) -> [Difference] {
        var sent: [String: (texts: Set<String>, isAcknowledged: Bool)] = [:]
        for entry in history.load {
            guard case .comment(let id, let text) = entry.planned.command else { continue }
            sent[id, default: ([], false)].texts.insert(text)
            if entry.isAcknowledged { sent[id]?.isAcknowledged = true }
        }
        return sent.compactMap { id, comments in
            let kept = observed.bookings[id]?.comment
            let isCorrect = kept.map(comments.texts.contains) ?? !comments.isAcknowledged
            if isCorrect { return nil }
            return Difference(id, "has the comment \(kept ?? "nil"), which nobody wrote", .lost)
        }
    }
}
