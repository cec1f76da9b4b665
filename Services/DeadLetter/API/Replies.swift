import CarameloContract
import CarameloRuntime

// The replies that only this service and its CLI read. The replies for lists and replays are in CarameloContract,
// because the tests and the demo also read them.

/// An item of a letter's history.
struct LetterEvent: Codable, Sendable {
    /// `discarded`, `edited`, `restored` (by undo), `sent`, `replayed`, `failed` (in a replay), `lost` (no result
    /// came), or `returned` (it failed again after it was resolved).
    let kind: String
    let at: Timestamp
    let by: String?
    /// The operator's reason for the action, or the error of a failure.
    let reason: String?
    /// The action id to pass to `undo`. For `sent`, `replayed`, `failed` and `lost`, the id of the replay.
    let action: String?
    let undone: Bool?

    private enum CodingKeys: String, CodingKey {
        case kind = "what"
        case at, by
        case reason = "why"
        case action, undone
    }
}

/// The reply to `show`: a letter with its headers, validation problems and history.
struct LetterDetail: Codable, Sendable {
    /// The letter. Its body is included only if it fits into the reply.
    var letter: LetterLine
    /// The headers and properties as text. Header values are truncated to 500 characters.
    var headers: [String: String]
    /// The validation problems of the current body.
    var problems: [Problem]
    /// The latest 100 events, the oldest first.
    var history: [LetterEvent]
    /// The original body, if it differs from the current body and fits into the reply.
    var original: String?
    /// How the sender packed the body, worded to complete a sentence that begins with "the body". An edit with `unpack`
    /// removes the packaging.
    var packaging: String?
    /// The `request_id` in the body, if it is valid. A booking with this id does not necessarily exist.
    var booking: String?
}

/// A chunk of an export's JSON lines.
struct LetterExport: Codable, Sendable {
    let lines: String
    /// The value of `after` for the next request, or `nil` in the last chunk.
    let next: Int?
    /// The value of `skip` for the next request: the number of bytes that remain of an incomplete last line.
    let skip: Int?
}

/// The result of an edit, a discard or an undo.
struct LetterAction: Codable, Sendable {
    var ok = true
    /// The id that `undo` takes.
    let action: String
    let letters: Int
    /// True for a purge.
    var purged: Bool?
}

/// The result or preview of a bulk edit.
struct BulkEditResult: Codable, Sendable {
    /// Letters that were skipped for the same reason.
    struct Skipped: Codable, Sendable, Equatable {
        let reason: String
        var letters: Int
        /// The id of one of these letters.
        let example: String
        /// True if edited bodies were invalid, and otherwise nil.
        var isInvalid: Bool?

        /// Whether `anyway` would save some of these letters.
        var needsAnyway: Bool { isInvalid == true }

        private enum CodingKeys: String, CodingKey {
            case reason = "why"
            case isInvalid = "invalid"
            case letters, example
        }
    }

    var ok = true
    /// The id that `undo` takes.
    let action: String
    /// The number of letters whose body is changed.
    var letters = 0
    /// The number of changed letters that are valid after the edit.
    var valid = 0
    /// The number of letters that the edit does not affect.
    var unchanged = 0
    var skipped: [Skipped] = []
    /// The diffs of a few letters. Only a dry run has examples.
    var examples: [LetterDifference] = []
    /// The value of `after` for the next request, or `nil` after the last chunk.
    var next: Int?

    private enum CodingKeys: String, CodingKey {
        case ok, action, letters, valid, unchanged
        case skipped = "left"
        case examples, next
    }

    /// The maximum number of distinct reasons. Further reasons are counted together.
    private static let maxReasons = 20

    /// Counts skipped letters.
    mutating func recordSkipped(_ reason: String, _ letters: Int = 1, example: String, isInvalid: Bool = false) {
        let isNew = !skipped.contains { $0.reason == reason }
        let reason = isNew && skipped.count >= Self.maxReasons ? "for other reasons" : reason
        if let known = skipped.firstIndex(where: { $0.reason == reason }) {
            skipped[known].letters += letters
            if isInvalid { skipped[known].isInvalid = true }
        } else {
            skipped.append(
                Skipped(reason: reason, letters: letters, example: example, isInvalid: isInvalid ? true : nil))
        }
    }

    /// Adds the result of the next chunk.
    mutating func add(_ more: BulkEditResult) {
        letters += more.letters
        valid += more.valid
        unchanged += more.unchanged
        for entry in more.skipped {
            recordSkipped(entry.reason, entry.letters, example: entry.example, isInvalid: entry.needsAnyway)
        }
        examples += more.examples
        next = more.next
    }
}

/// The diff between a letter's current body and its edited body.
struct LetterDifference: Codable, Sendable {
    struct Line: Codable, Sendable {
        enum Change: String, Codable { case kept, removed, added }
        let change: Change
        let text: String
    }

    let id: String
    let lines: [Line]
    /// What is wrong with the new body.
    let problems: [Problem]
}

/// Letters with the same kind of error.
struct LetterGroup: Codable, Sendable {
    let id: String
    let service: String?
    let reason: String
    /// The text that the errors have in common, with `#` in place of the numbers, ids and addresses that vary.
    let signature: String
    /// The beginning of the error of the latest letter.
    var detail = ""
    /// The queues that the letters came from.
    var queues: [String] = []
    var letters = 0
    var unresolved = 0
    /// When the earliest letter was dead-lettered.
    var first: Timestamp
    /// When the latest letter was dead-lettered.
    var last: Timestamp
    /// The number of letters in each of the last 24 hours, oldest hour first.
    var trend = [Int](repeating: 0, count: 24)
    /// The id of one of these letters.
    let example: String
}

/// The reply to `summary`: the selected letters, grouped by the kind of error.
struct LetterSummary: Codable, Sendable {
    /// The groups, at most 50.
    let groups: [LetterGroup]
    /// The number of omitted groups.
    let more: Int
    /// The number of letters by status in the whole store, regardless of the selection.
    let letters: [String: Int]
}

/// The preview of a replay: how many letters it would send to each queue, and how many it can't send.
struct ReplayPlan: Codable, Sendable {
    /// The number of letters for one queue.
    struct Share: Codable, Sendable {
        let queue: String
        let letters: Int
    }

    let letters: Int
    let queues: [Share]
    /// Letters that can't be sent because their queue does not belong to Caramelo.
    let refused: [Share]
    /// Letters that can't be sent because the broker may refuse them for their size; `nil` if there are none.
    let tooLarge: [Share]?

    private enum CodingKeys: String, CodingKey {
        case letters, queues, refused
        case tooLarge = "too_large"
    }

    static let tooLargeReason = "larger than \(OutgoingMessage.safeSize >> 20) MiB, which a broker may refuse"

    /// The letters that can't be sent, and why.
    var unsendable: [(share: Share, reason: String)] {
        refused.map { ($0, "the queue does not belong to Caramelo") }
            + (tooLarge ?? []).map { ($0, Self.tooLargeReason) }
    }
}
