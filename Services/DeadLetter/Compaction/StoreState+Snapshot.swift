import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Writes and reads snapshots. A snapshot holds the current state instead of the records that produced the state.
///
/// A compaction writes the whole state to a new generation, from which replicas load the same state. A migration
/// appends only the missing letters to an existing log.
extension StoreState {
    /// The intermediate data of snapshots whose records are being applied.
    struct PendingSnapshots: Sendable {
        /// A message or a body whose letter follows later in the log.
        struct Part: Sendable {
            let snapshotID: String
            let position: Int
            /// The body, or `nil` if it is too large to cache in memory.
            let body: [UInt8]?
            let login: String?
        }
        /// Maps the indices of activities and replays in a snapshot to their indices in this state.
        struct IndexMap: Sendable {
            var activities: [Int32] = []
            var replays: [Int32] = []
        }

        var parts: [Part] = []
        /// The index maps by snapshot id. Each attempt of a migration has its own id, so that its records are never
        /// mixed with the records of an interrupted attempt.
        var indexMaps: [String: IndexMap] = [:]
    }

    /// A letter's state in a snapshot, stored as JSON. The letter's *parts* precede it as separate records: first the
    /// message with the current body, then the earlier bodies.
    struct LetterSnapshot: Codable, Sendable {
        let line: LetterLine
        let position: Int
        let originalSize: Int32
        let resolvedAt: Timestamp
        var replay: Int32
        var history: [Int32]
        /// The id of the letter that opened this letter's group. That letter is not necessarily in the snapshot.
        let opener: String
        /// The index of the part that has the original body.
        var original = 0
        /// The edits that can be undone, each with the index of the part that has its body.
        var edits: [Edit] = []
        struct Edit: Codable, Sendable {
            var activity: Int32
            let part: Int

            private enum CodingKeys: String, CodingKey {
                case activity = "act"
                case part
            }
        }

        private enum CodingKeys: String, CodingKey {
            case line
            case position = "place"
            case originalSize, resolvedAt, replay, history, opener, original, edits
        }

        /// Returns a copy whose activity and replay indices are mapped by `indexMap`, or `nil` if an index is not in
        /// the map.
        fileprivate func remapped(_ indexMap: PendingSnapshots.IndexMap) -> LetterSnapshot? {
            guard (history + edits.map(\.activity)).allSatisfy({ indexMap.activities.indices.contains(Int($0)) }),
                replay < indexMap.replays.count
            else { return nil }
            var snapshot = self
            snapshot.history = history.map { indexMap.activities[Int($0)] }
            snapshot.replay = replay < 0 ? -1 : indexMap.replays[Int(replay)]
            snapshot.edits = edits.map { Edit(activity: indexMap.activities[Int($0.activity)], part: $0.part) }
            return snapshot
        }
    }

    // MARK: Writing

    /// A letter to be copied, and the positions of its parts.
    struct LetterCopy: Sendable {
        let snapshot: LetterSnapshot
        let message: Int
        /// The position of each part's body.
        let bodies: [Int]
        let size: Int

        /// Builds the letter's snapshot records from the fetched messages.
        /// - Parameter snapshotID: see ``PendingSnapshots/indexMaps``.
        func records(_ messages: [Int: AMQPMessage], snapshotID: String) -> [LogRecord] {
            guard var message = messages[message] else { return [] }
            message.body = messages[bodies[0]]?.body ?? []
            let others = bodies.dropFirst().map { AMQPMessage(body: messages[$0]?.body ?? []) }
            let parts = ([message] + others).map { LogRecord(kind: .part, id: snapshotID, message: $0) }
            return parts + [.snapshot(.snapshotLetter, snapshot, snapshotID: snapshotID)]
        }
    }

    func copy(of index: Int) -> LetterCopy {
        let entry = letters[index]
        var bodies = [entry.bodyRecord]
        func part(_ position: Int) -> Int {
            if let known = bodies.firstIndex(of: position) { return known }
            bodies.append(position)
            return bodies.count - 1
        }
        var snapshot = LetterSnapshot(
            line: line(index), position: entry.position, originalSize: entry.originalSize,
            resolvedAt: entry.resolvedAt,
            replay: entry.replay, history: entry.history,
            opener: groups[Int(entry.group)].openedBy.description)
        snapshot.original = part(entry.original)
        snapshot.edits = entry.history.filter { activities[Int($0)].kind == .edited && !activities[Int($0)].isUndone }
            .map {
                LetterSnapshot.Edit(activity: $0, part: part(activities[Int($0)].record))
            }
        return LetterCopy(
            snapshot: snapshot, message: entry.message, bodies: bodies,
            size: Int(entry.bodySize) + Int(entry.originalSize))
    }

    /// Returns the snapshot records for a range of activities. Activities and replays are written before the letters,
    /// which refer to them by index.
    func copyOfActivities(_ range: Range<Int>, snapshotID: String) -> [LogRecord] {
        activities[range].map { .snapshot(.snapshotActivity, $0, snapshotID: snapshotID) }
    }

    func copyOfReplays(snapshotID: String) -> [LogRecord] {
        replays.map { .snapshot(.snapshotReplay, $0, snapshotID: snapshotID) }
    }

    // MARK: Reading

    /// Ends this generation, so that later records are ignored. Drops expired letters before the snapshot is taken.
    mutating func seal(_ record: LogRecord, _ position: Int) -> Outcome {
        end = position + 1
        if let time = record.text(LogRecord.Field.before).flatMap({ Timestamp($0) }) { expire(resolvedBefore: time) }
        return Outcome()
    }

    mutating func restoreActivity(_ record: LogRecord) -> Outcome {
        guard let activity = record.snapshot(Activity.self) else { return Outcome() }
        let isOperatorAction = [.discarded, .edited, .restored].contains(activity.kind)
        let index = (isOperatorAction ? activityIndex[activity.id] : nil) ?? activities.count
        if index == activities.count { activities.append(activity) }
        if isOperatorAction { activityIndex[activity.id] = index }
        pendingSnapshots.indexMaps[record.id, default: .init()].activities.append(Int32(index))
        return Outcome()
    }

    mutating func restoreReplay(_ record: LogRecord) -> Outcome {
        guard let replay = record.snapshot(Replay.self) else { return Outcome() }
        let index = replayIndex[replay.id] ?? replays.count
        if index == replays.count { replays.append(replay) }
        replayIndex[replay.id] = index
        pendingSnapshots.indexMaps[record.id, default: .init()].replays.append(Int32(index))
        return Outcome()
    }

    mutating func restorePart(_ record: LogRecord, _ position: Int) -> Outcome {
        let body = record.message.body
        let part = PendingSnapshots.Part(
            snapshotID: record.id, position: position, body: body.count <= Slab.maxSize ? body : nil,
            login: Letter.login(of: record.message))
        pendingSnapshots.parts.append(part)
        return Outcome()
    }

    mutating func restoreLetter(_ record: LogRecord, _ position: Int) -> Outcome {
        let parts = pendingSnapshots.parts.filter { $0.snapshotID == record.id }
        pendingSnapshots.parts.removeAll { $0.snapshotID == record.id }
        guard
            let snapshot = record.snapshot(LetterSnapshot.self)?.remapped(
                pendingSnapshots.indexMaps[record.id] ?? .init()),
            let id = LetterID(snapshot.line.id), letterIndex[id] == nil, let current = parts.first
        else { return Outcome() }
        // After a compaction, letters keep their positions, which all precede the new generation's base. A letter whose
        // position would break the order gets the position of this record instead.
        let isInOrder = snapshot.position > letters.last?.position ?? -1 && snapshot.position < generation.base
        let entry = Entry(
            id: id, position: isInOrder ? snapshot.position : position, original: parts[snapshot.original].position,
            message: current.position,
            bodyRecord: current.position, body: current.body.flatMap { bodies.store($0) },
            bodySize: Int32(clamping: snapshot.line.size),
            originalSize: snapshot.originalSize, replay: snapshot.replay, history: snapshot.history)
        var line = snapshot.line
        // Snapshots of 0.4 and earlier have the login only in the message.
        line.login = current.login
        _ = add(entry, line)
        let index = letters.count - 1
        groups[Int(letters[index].group)].openedBy = LetterID(snapshot.opener) ?? id
        set(snapshot.line.status, of: index, at: snapshot.resolvedAt)
        for edit in snapshot.edits { activities[Int(edit.activity)].record = parts[edit.part].position }
        return Outcome()
    }
}
