import CarameloContract
import CarameloRuntime

// The replies that only this service and its CLI read. Those for lists and replays are in the contract's module,
// because tests and the demo read them too.

/// An item of a letter's history.
struct LetterEvent: Codable, Sendable {
    /// `discarded`, `edited`, `restored` (by undo), `sent`, `replayed`, `failed` (in a replay), `lost` (no result
    /// came), or `returned` (it failed again after it was resolved).
    let kind: String
    let at: Timestamp
    let by: String?
    /// Why it was done, or the error.
    let reason: String?
    /// The id that `undo` takes; of `sent`, `replayed` and `failed` the replay.
    let action: String?
    let undone: Bool?

    private enum CodingKeys: String, CodingKey {
        case kind = "what"
        case at, by
        case reason = "why"
        case action, undone
    }
}

/// One letter with everything that is known of it.
struct LetterDetail: Codable, Sendable {
    /// The letter, with its body if that fits.
    var letter: LetterLine
    /// Its headers and properties as text, each cut to 500 characters.
    var headers: [String: String]
    /// What is wrong with its current body.
    var problems: [Problem]
    /// The latest 100 events, the oldest first.
    var history: [LetterEvent]
    /// The original body, if it was edited since and fits.
    var original: String?
    /// How the sender packed the body, as the end of a sentence that begins with "the body". An edit with `unpack`
    /// reverses it.
    var packaging: String?
    /// The `request_id` in its body, if there is a usable one. No such booking need be stored.
    var booking: String?
}

/// A chunk of an export's JSON lines.
struct LetterExport: Codable, Sendable {
    let lines: String
    /// `after` for the next request. `nil` in the last chunk.
    let next: Int?
    /// `skip` for the next request.
    let skip: Int?
}

/// What an edit, a discard or an undo did.
struct LetterAction: Codable, Sendable {
    var ok = true
    /// The id that `undo` takes.
    let action: String
    let letters: Int
    /// True for a purge. The commands of 0.4 and 0.5 require this field.
    var purged: Bool?
}

/// The result or preview of a bulk edit.
struct BulkEditResult: Codable, Sendable {
    /// Letters that were skipped for the same reason.
    struct Skipped: Codable, Sendable, Equatable {
        let reason: String
        var letters: Int
        /// The id of one of them.
        let example: String

        private enum CodingKeys: String, CodingKey {
            case reason = "why"
            case letters, example
        }
    }

    var ok = true
    /// The id that `undo` takes.
    let action: String
    /// How many letters get another body.
    var letters = 0
    /// How many of these are valid then.
    var valid = 0
    /// How many letters the edit does not affect.
    var unchanged = 0
    var skipped: [Skipped] = []
    /// In a dry run: the differences of some letters.
    var examples: [LetterDifference] = []
    /// `after` for the next request. `nil` after the last letters.
    var next: Int?

    private enum CodingKeys: String, CodingKey {
        case ok, action, letters, valid, unchanged
        case skipped = "left"
        case examples, next
    }

    /// How many reasons are told apart.
    private static let maxReasons = 20

    /// Counts skipped letters.
    mutating func recordSkipped(_ reason: String, _ letters: Int = 1, example: String) {
        let isNew = !skipped.contains { $0.reason == reason }
        let reason = isNew && skipped.count >= Self.maxReasons ? "for other reasons" : reason
        if let known = skipped.firstIndex(where: { $0.reason == reason }) {
            skipped[known].letters += letters
        } else {
            skipped.append(Skipped(reason: reason, letters: letters, example: example))
        }
    }

    /// Adds the result of the next chunk.
    mutating func add(_ more: BulkEditResult) {
        letters += more.letters
        valid += more.valid
        unchanged += more.unchanged
        for entry in more.skipped { recordSkipped(entry.reason, entry.letters, example: entry.example) }
        examples += more.examples
        next = more.next
    }
}

/// How a change alters a letter's body.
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
    /// What their errors have in common, with `#` for what belongs to single letters.
    let signature: String
    /// The beginning of the error of the latest letter.
    var detail: String?
    /// The queues they came from.
    var queues: [String] = []
    var letters = 0
    var unresolved = 0
    /// When the first of them was dead-lettered.
    var first: Timestamp
    /// When the last of them was dead-lettered.
    var last: Timestamp
    /// How many were dead-lettered in each of the last 24 hours, the current hour last.
    var trend = [Int](repeating: 0, count: 24)
    /// The id of one of them.
    let example: String

    /// The text for people. Releases up to 1.0 reply without ``detail``.
    var error: String { detail ?? signature }
}

struct LetterSummary: Codable, Sendable {
    /// The groups, at most 50.
    let groups: [LetterGroup]
    /// How many more groups there are.
    let more: Int
    /// How many letters of each status the store has, whatever the selection.
    let letters: [String: Int]
}

struct ReplayPlan: Codable, Sendable {
    struct Share: Codable, Sendable {
        let queue: String
        let letters: Int
    }

    let letters: Int
    let queues: [Share]
    /// Letters that can't be sent because their queue is none of Caramelo's.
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
