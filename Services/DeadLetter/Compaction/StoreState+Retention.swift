import CarameloContract

extension StoreState {
    /// Drops the letters that were resolved before `time`, and the activities and replays that only these letters refer
    /// to. Unresolved letters never expire.
    /// - Returns: the number of dropped letters.
    @discardableResult
    mutating func expire(resolvedBefore time: Timestamp) -> Int {
        let count = letters.count
        letters.removeAll { $0.resolvedAt < time }
        if letters.count == count { return 0 }
        letterIndex = Dictionary(uniqueKeysWithValues: letters.enumerated().map { ($1.id, $0) })
        let referenced = (activities: Set(letters.flatMap(\.history)), replays: Set(letters.map(\.replay)))
        let newActivities = Self.remove(from: &activities) { index, _ in !referenced.activities.contains(index) }
        let newReplays = Self.remove(from: &replays) { index, replay in
            replay.state == .finished && replay.at < time && !referenced.replays.contains(index)
        }
        activityIndex = activityIndex.compactMapValues { newActivities[Int32($0)].map(Int.init) }
        replayIndex = replayIndex.compactMapValues { newReplays[Int32($0)].map(Int.init) }
        for index in letters.indices {
            letters[index].history = letters[index].history.compactMap { newActivities[$0] }
            letters[index].replay = newReplays[letters[index].replay] ?? -1
        }
        return count - letters.count
    }

    /// Removes the unused elements, and returns a map from the old to the new indices of the remaining elements.
    private static func remove<T>(from all: inout [T], where isUnused: (Int32, T) -> Bool) -> [Int32: Int32] {
        var indices: [Int32: Int32] = [:]
        var kept: [T] = []
        for (index, element) in all.enumerated() where !isUnused(Int32(index), element) {
            indices[Int32(index)] = Int32(kept.count)
            kept.append(element)
        }
        all = kept
        return indices
    }
}
