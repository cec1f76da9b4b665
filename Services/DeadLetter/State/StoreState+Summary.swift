import CarameloContract
import CarameloRuntime

extension StoreState {
    /// Groups the given letters. The groups are sorted by their number of unresolved letters and then by their total
    /// number of letters, both descending.
    func summary(of ids: [LetterID], now: Timestamp) -> LetterSummary {
        var found: [Int32: LetterGroup] = [:]
        var queues: [Int32: Set<Int32>] = [:]
        var latest: [Int32: Int] = [:]
        for index in indices(of: ids) {
            let entry = letters[index]
            let known = groups[Int(entry.group)]
            var group =
                found[entry.group]
                ?? LetterGroup(
                    id: known.id.description, service: known.service, reason: known.reason, signature: known.signature,
                    first: entry.at, last: entry.at, example: entry.id.description)
            group.letters += 1
            group.unresolved += entry.status.isResolved ? 0 : 1
            group.first = min(group.first, entry.at)
            group.last = max(group.last, entry.at)
            if entry.at == group.last { latest[entry.group] = index }
            let hours = max(0, (now.milliseconds - entry.at.milliseconds) / 3_600_000)
            if hours < 24 { group.trend[23 - Int(hours)] += 1 }
            found[entry.group] = group
            queues[entry.group, default: []].insert(entry.queue)
        }
        for (group, queues) in queues { found[group]?.queues = queues.map { names[$0] }.sorted() }
        // The errors are truncated so that 50 groups fit into one message.
        for (group, index) in latest { found[group]?.detail = String(line(index).detail.unicodeScalars.prefix(120)) }
        let sorted = found.values.sorted { ($1.unresolved, $1.letters, $0.id) < ($0.unresolved, $0.letters, $1.id) }
        var counts = Dictionary(uniqueKeysWithValues: LetterStatus.allCases.map { ($0.rawValue, 0) })
        for entry in letters { counts[entry.status.rawValue, default: 0] += 1 }
        return LetterSummary(groups: Array(sorted.prefix(50)), more: max(0, sorted.count - 50), letters: counts)
    }

    /// A letter's last hundred events.
    func history(_ index: Int) -> [LetterEvent] {
        letters[index].history.suffix(100).map { item in
            let activity = activities[Int(item)]
            return LetterEvent(
                kind: activity.kind.rawValue, at: activity.at, by: activity.by,
                reason: activity.reason.map { String($0.prefix(200)) },
                action: activity.id.isEmpty ? nil : Self.action(of: activity), undone: activity.isUndone ? true : nil)
        }
    }

    /// The selected letters that can be replayed, and their counts by queue.
    func plan(_ selected: [LetterID]) -> (ids: [LetterID], plan: ReplayPlan) {
        var ids: [LetterID] = []
        var sent: [String: Int] = [:]
        var refused: [String: Int] = [:]
        var tooLarge: [String: Int] = [:]
        for index in indices(of: selected) where letters[index].status == .open {
            let queue = names[letters[index].queue]
            if !Topology.isGuarded(queue) {
                refused[queue, default: 0] += 1
            } else if letters[index].bodySize > OutgoingMessage.safeSize {
                tooLarge[queue, default: 0] += 1
            } else {
                ids.append(letters[index].id)
                sent[queue, default: 0] += 1
            }
        }
        func shares(_ counts: [String: Int]) -> [ReplayPlan.Share] {
            counts.sorted { $0.key < $1.key }.prefix(50).map { .init(queue: $0.key, letters: $0.value) }
        }
        let plan = ReplayPlan(
            letters: ids.count, queues: shares(sent), refused: shares(refused),
            tooLarge: tooLarge.isEmpty ? nil : shares(tooLarge))
        return (ids, plan)
    }
}
