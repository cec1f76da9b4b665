import CarameloContract

extension StoreState {
    /// Everything that the store keeps of a letter.
    struct Versions: Sendable {
        let id: LetterID
        /// The positions of its first and its latest delivery, and of all its edits, the undone ones too.
        let records: Set<Int>
        /// Its errors, and the reasons in its history.
        let texts: [String]
    }

    private static let maxVersionBytes = 4 << 20

    /// Some letters of any status from a position on, as many as fit into memory together.
    /// - Returns: also the position at which to continue; `nil` at the end.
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
                    id: entry.id,
                    records: Set([entry.original, entry.message, entry.bodyRecord] + edits.map(\.record)),
                    texts: [line.detail, line.firstError ?? ""] + history.compactMap(\.reason)))
            size += Int(entry.originalSize) + Int(entry.bodySize) + edits.reduce(0) { $0 + Int($1.size) }
        }
        return (found, scan.next)
    }
}
