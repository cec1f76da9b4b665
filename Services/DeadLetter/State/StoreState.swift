import CarameloContract
import CarameloRuntime

/// The in-memory state of the store: every letter with its status and history, and the replays.
///
/// It is a deterministic function of the log, so all replicas have the same state.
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

    /// The most bytes of small bodies that are cached in memory. Other bodies are fetched from the log.
    static let maxCachedBodyBytes = 32 << 20

    let generation: LogGeneration
    /// The position after the seal, once a compaction has ended this generation.
    var end: Int?
    /// Maps the position of a record with several messages, which is that of its last message, to that of its first.
    private(set) var starts: [Int: Int] = [:]
    /// The snapshots that are being read.
    var pendingSnapshots = PendingSnapshots()

    init(_ generation: LogGeneration = LogGeneration(after: "")) { self.generation = generation }

    /// The bytes of all records in the stream, with their headers, and including duplicates.
    var storedBytes = 0

    /// The estimated memory use in bytes. The cost of a letter and of an activity was measured.
    var size: Int { (letters.count + activities.count + groups.count) * 320 + names.size + texts.size + bodies.size }

    /// Letters with the same kind of error.
    struct Group: Sendable {
        let id: LetterID
        let service: String?
        let reason: String
        let signature: String
        /// The number of its unresolved letters.
        var unresolved = 0
        /// The letter that arrived while no other one in the group was unresolved.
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

        /// Whether a replay did the same to another letter at about the same time.
        func canMerge(with other: Activity) -> Bool {
            kind == other.kind && id == other.id && !id.isEmpty && (kind == .sent || kind == .replayed)
                && other.at >= at && other.at.milliseconds - at.milliseconds < 1_000
        }
    }

    /// The result of applying a record.
    struct Outcome: Sendable {
        /// How many letters it changed.
        var affected = 0
        /// Why it has no effect.
        var refusal: CommandReply?
        /// Set if the record brought a group's first unresolved letter.
        var opened: LetterGroupOpened?
        /// The step that a replay may take now. The replica that appended the record requests it.
        var next: ReplayStep?
        /// Whether it brought a letter that was not known.
        var isNew = false

        static func refused(_ code: CommandReply.Code, _ detail: String) -> Outcome {
            Outcome(refusal: .failed(code, detail))
        }
    }

    /// Applies the next record of the log.
    /// - Parameters:
    ///   - offset: its position.
    ///   - start: the position of its first message, if it has several.
    /// - Returns: its outcome. `nil` for a record behind the seal, which is ignored.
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
