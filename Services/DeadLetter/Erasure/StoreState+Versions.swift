import CarameloContract

extension StoreState {
    /// All stored data of a letter that an erasure has to search.
    struct Versions: Sendable {
        let id: LetterID
        let routingKey: String
        /// When the message first failed.
        let failedAt: Timestamp
        /// Whether the letter is being replayed, and therefore cannot be purged.
        let isReplaying: Bool
        /// The log positions of the letter's first and latest deliveries and of all its edits, including undone edits.
        let records: Set<Int>
        /// The letter's error texts, and the reasons in its history.
        let texts: [String]
    }

    private static let maxVersionBytes = 4 << 20

    /// Returns the next chunk of letters of any status, starting at `position`. The chunk is limited so that its bodies
    /// fit into memory.
    /// - Returns: the letters, and the position at which to continue, which is `nil` at the end.
    func versions(from position: Int) -> (letters: [Versions], next: Int?) {
        var selection = LetterSelection()
        selection.status = .all
        let scan = scan(selection, from: position, limit: 500)
        var found: [Versions] = []
        var size = 0
        for index in indices(of: scan.found) {
            let entry = letters[index]
            if size > Self.maxVersionBytes { return (found, entry.position) }
            let history = entry.history.map { activities[Int($0)] }
            // A compaction leaves out the bodies of undone edits.
            let edits = history.filter { $0.kind == .edited && $0.record >= 0 }
            let line = line(index)
            found.append(
                Versions(
                    id: entry.id, routingKey: line.routingKey, failedAt: entry.firstAt,
                    isReplaying: entry.status == .replaying,
                    records: Set([entry.original, entry.message, entry.bodyRecord] + edits.map(\.record)),
                    texts: [line.detail, line.firstError ?? ""] + history.compactMap(\.reason)))
            size += Int(entry.originalSize) + Int(entry.bodySize) + edits.reduce(0) { $0 + Int($1.size) }
        }
        return (found, scan.next)
    }
}
