import CarameloContract
import CarameloRuntime

/// The in-memory state of the store: every letter with its status and history, and the replays.
///
/// The state is a deterministic function of the log, so all replicas have the same state. A *position* identifies a
/// record in the log, whereas an *index* refers to one of this type's arrays.
struct StoreState: Sendable {
    var letters: [Entry] = []
    var letterIndex: [LetterID: Int] = [:]
    var groups: [Group] = []
    var groupIndex: [LetterID: Int] = [:]
    var replays: [Replay] = []
    var replayIndex: [String: Int] = [:]
    var activities: [Activity] = []
    var activityIndex: [String: Int] = [:]
    var names = StringTable()
    var bodies = Slab(limit: StoreState.maxCachedBodyBytes)
    var texts = Slab(limit: .max)

    /// The size of the cache for small bodies, in bytes. Other bodies are fetched from the log.
    static let maxCachedBodyBytes = 32 << 20

    let generation: LogGeneration
    /// The position after the seal, once a compaction has ended this generation.
    var end: Int?
    /// For each record that spans several messages, maps the position of the last message to the position of the first
    /// message. The last message's position is the record's position.
    private(set) var starts: [Int: Int] = [:]
    var pendingSnapshots = PendingSnapshots()

    init(_ generation: LogGeneration = LogGeneration(after: "")) { self.generation = generation }

    /// The total size of the records in the stream, including their headers and duplicates.
    var storedBytes = 0

    /// The estimated memory use, in bytes. The size of 320 bytes was measured for letters and activities.
    var size: Int { (letters.count + activities.count + groups.count) * 320 + names.size + texts.size + bodies.size }

    /// Letters with the same kind of error.
    struct Group: Sendable {
        let id: LetterID
        let service: String?
        let reason: String
        let signature: String
        /// The number of unresolved letters in the group.
        var unresolved = 0
        /// The latest letter that arrived while the group had no unresolved letters.
        var openedBy: LetterID
    }

    /// An item of history: an operator's action, or something that happened to letters. Snapshots store it as JSON.
    struct Activity: Codable, Sendable {
        enum Kind: String, Codable { case discarded, edited, sent, replayed, failed, lost, returned, restored }
        let kind: Kind
        let id: String
        let at: Timestamp
        var by: String?
        var reason: String?
        var affected = 0
        var isUndone = false
        /// For an edit, the position of the record with the new body.
        var record = -1
        var size: Int32 = 0
        var letter: LetterID?

        /// Omits `record`, because a snapshot gives the body a new position.
        private enum CodingKeys: String, CodingKey {
            case kind, id, at, by
            case reason = "why"
            case affected, isUndone, size, letter
        }

        /// Whether `other` records the same replay event within a second, so that both letters can share this activity.
        func canMerge(with other: Activity) -> Bool {
            kind == other.kind && id == other.id && !id.isEmpty && (kind == .sent || kind == .replayed)
                && other.at >= at && other.at.milliseconds - at.milliseconds < 1_000
        }
    }

    /// The result of applying a record.
    struct Outcome: Sendable {
        /// The number of letters that the record changed.
        var affected = 0
        /// The reply to send if the record was refused.
        var refusal: CommandReply?
        /// The event to publish if the record added the first unresolved letter of a group.
        var opened: LetterGroupOpened?
        /// The replay step that may run next. The replica that appended the record triggers the step.
        var next: ReplayStep?
        /// Whether the record added a letter that the store did not have.
        var isNew = false

        static func refused(_ code: CommandReply.Code, _ detail: String) -> Outcome {
            Outcome(refusal: .failed(code, detail))
        }
    }

    /// Applies the next record of the log.
    /// - Parameters:
    ///   - position: the record's position.
    ///   - start: the position of the record's first message, if the record spans several messages.
    /// - Returns: the outcome, or `nil` for a record after the seal, which is ignored.
    mutating func apply(_ record: LogRecord, position: Int, start: Int? = nil) -> Outcome? {
        if end != nil, record.kind != .marker { return nil }
        if let start, start != position { starts[position] = start }
        return switch record.kind {
        case .letter: applyLetter(record, position)
        case .replayed: replaySucceeded(record)
        case .discard: discard(record)
        case .edit: edit(record, position)
        case .undo: undo(record)
        case .replay: startReplay(record)
        case .step: step(record)
        case .lost: replayTimedOut(record)
        case .pause, .resume: control(record)
        case .marker: Outcome()
        case .seal: seal(record, position)
        case .snapshotActivity: restoreActivity(record)
        case .snapshotReplay: restoreReplay(record)
        case .part: restorePart(record, position)
        case .snapshotLetter: restoreLetter(record, position)
        }
    }
}
