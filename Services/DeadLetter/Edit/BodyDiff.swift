import CarameloContract
import CarameloLanguages

/// The differences between two bodies, line by line.
struct BodyDiff {
    /// The maximum number of lines to compare. Comparing longer bodies would take minutes, so all their lines are shown
    /// as changed.
    private static let maxLines = 2_000
    /// The kept, removed and added lines, in order.
    private(set) var lines: [LetterDifference.Line] = []

    init(old: [UInt8], new: [UInt8]) {
        let before = Self.lines(old)
        let after = Self.lines(new)
        var removed = Set(before.indices)
        var added = Set(after.indices)
        if max(before.count, after.count) <= Self.maxLines {
            let changes = after.difference(from: before)
            func offset(_ change: CollectionDifference<String>.Change) -> Int {
                switch change {
                case .insert(let offset, _, _), .remove(let offset, _, _): offset
                }
            }
            removed = Set(changes.removals.map(offset))
            added = Set(changes.insertions.map(offset))
        }
        var oldIndex = 0
        var newIndex = 0
        while oldIndex < before.count || newIndex < after.count {
            let change: LetterDifference.Line.Change =
                removed.contains(oldIndex) ? .removed : added.contains(newIndex) ? .added : .kept
            lines.append(.init(change: change, text: change == .added ? after[newIndex] : before[oldIndex]))
            oldIndex += change == .added ? 0 : 1
            newIndex += change == .removed ? 0 : 1
        }
    }

    private static func lines(_ body: [UInt8]) -> [String] {
        guard let text = JSON.readable(body) ?? String(validating: body, as: UTF8.self) else {
            return ["(\(body.count) bytes of binary data)"]
        }
        return text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    /// Returns the changed lines with one line of context. At most `limit` lines are returned, each truncated to
    /// `characters` characters, followed by the number of omitted lines.
    func excerpt(_ limit: Int, of characters: Int) -> [LetterDifference.Line] {
        let near = lines.indices.filter { index in
            lines[max(0, index - 1)...min(lines.count - 1, index + 1)].contains { $0.change != .kept }
        }
        var result = near.prefix(limit).map { index in
            let text = lines[index].text
            return LetterDifference.Line(
                change: lines[index].change, text: text.count > characters ? text.prefix(characters) + "…" : text)
        }
        if near.count > limit {
            result.append(.init(change: .kept, text: "… and \(NumberFormat.count(near.count - limit, "more line"))"))
        }
        return result
    }
}
