/// The request for any ``LetterOperation``. Each operation uses only some of the properties, and refuses the others.
package struct LetterQuestion: TableMessage {
    /// The strategy by which a replay sends dead letters.
    package enum Pace: String, Encodable, Sendable, CaseIterable {
        /// Sends batches of 1, 2, 5, 20, 100 and then 500 dead letters. Each batch starts after all earlier messages
        /// were processed successfully.
        case canary
        /// Sends the dead letters as fast as ``LetterQuestion/rate`` allows.
        case all
    }

    /// The dead letters to which the operation applies.
    package var selection = LetterSelection()
    /// For `show`, `edit` and `undo`: the id of a single dead letter.
    package var id: String?
    /// For `list`, `export` and the `edit` of a selection: the `next` of the previous reply; nil to start.
    package var after: Int?
    /// For `export`: the `skip` of the previous reply, which is the number of bytes that remain of a dead letter that
    /// was split between chunks.
    package var skip: Int?
    /// For `list`: the maximum number of dead letters on a page, 1 to 1,000; nil means 100.
    package var limit: Int?
    /// For `list`: whether to include the message bodies.
    package var bodies: Bool?
    /// The operator's name for the history, 1 to 100 characters. Commands require it.
    package var by: String?
    /// The reason for the action, 1 to 500 characters, for the history. `discard` requires it.
    package var why: String?
    /// For `discard`: whether to delete the dead letters and their history permanently. The selection must name them by
    /// id.
    package var purge: Bool?
    /// For `undo`: the id of the discard or edit to revert.
    package var action: String?
    /// For `edit`: the new body as text.
    private var body: String?
    /// For `edit`: the new body in Base64, if it is not UTF-8.
    private var bodyBase64: String?
    /// For the `edit` of a selection: the transformation to apply to each body.
    package var change = BodyChange()
    /// For `edit`: whether to store a new body even if it is invalid.
    package var anyway: Bool?
    /// For `replay`: the sending strategy; nil means `canary`.
    package var pace: Pace?
    /// For `replay`: the maximum number of dead letters per second, 1 to 100,000.
    package var rate: Int?
    /// For `replay`: the number of messages that may fail again without stopping the replay; nil means 0.
    package var mostFailures: Int?
    /// For `replay` and the `edit` of a selection: whether only to report what would happen.
    package var dryRun: Bool?
    /// For `pause`, `resume` and `replays`: the id of the replay.
    package var replay: String?

    /// For the `edit` of one dead letter: the bytes of the new body.
    package var newBody: [UInt8]? {
        get { [UInt8](text: body, base64: bodyBase64) }
        set { (body, bodyBase64) = newValue?.textOrBase64 ?? (nil, nil) }
    }

    /// Creates a request with the default selection, which is all unresolved dead letters.
    package init() {}

    /// Creates a request about the dead letter with this id.
    package init(id: String) { self.id = id }

    /// Creates a request about the dead letters that match a selection.
    package init(_ selection: LetterSelection) { self.selection = selection }

    package static let fields: [MessageField<Self>] = [
        MessageField("ids", \.selection.ids, Rules.letterIDs),
        MessageField("queue", \.selection.queue, Rules.name),
        MessageField("reason", \.selection.reason, Rules.name),
        MessageField("service", \.selection.service, Rules.name),
        MessageField("group", \.selection.group, Rules.letterID),
        MessageField("since", \.selection.since, Rules.anyTime),
        MessageField("until", \.selection.until, Rules.anyTime),
        MessageField("contains", \.selection.contains, Rules.name),
        MessageField("status", \.selection.status, .oneOf()),
        MessageField("id", \.id, Rules.letterID),
        MessageField("after", \.after, Rules.position),
        MessageField("skip", \.skip, Rules.position),
        MessageField("limit", \.limit, .integer(1...1_000)),
        MessageField("bodies", \.bodies, Rules.flag),
        MessageField("by", \.by, .text(1...100)),
        MessageField("why", \.why, .text(1...500)),
        MessageField("purge", \.purge, Rules.flag),
        MessageField("action", \.action, Rules.name),
        MessageField("body", \.body, Rules.anyText),
        MessageField("body_base64", \.bodyBase64, Rules.anyText),
        MessageField("unpack", \.change.unpack, Rules.flag),
        MessageField("jq", \.change.program, Rules.anyText),
        MessageField("rename", \.change.rename, Rules.fieldTexts),
        MessageField("remove", \.change.remove, Rules.fieldNames),
        MessageField("set", \.change.set, Rules.fieldTexts),
        MessageField("anyway", \.anyway, Rules.flag),
        MessageField("pace", \.pace, .oneOf()),
        MessageField("rate", \.rate, .integer(1...100_000)),
        MessageField("most_failures", \.mostFailures, .integer(0...1_000_000)),
        MessageField("dry_run", dryRun: \.dryRun),
        MessageField("replay", \.replay, Rules.name),
    ]
}

extension Rules {
    static let letterID = Rule<String>(expectation: "16 hexadecimal digits") {
        $0.string.flatMap { $0.utf8.count == 16 && UInt64($0, radix: 16) != nil ? $0 : nil }
    }
    static let letterIDs = Rule<[String]>(expectation: "a list of ids, each of 16 hexadecimal digits") { value in
        guard let values = value.array else { return nil }
        let ids = values.compactMap(letterID.read)
        return ids.count == values.count ? ids : nil
    }
    static let name = Rule.text(1...255)
    static let anyText = Rule<String>(expectation: "text") { $0.string }
    static let position = Rule.integer(0...Contract.maxPosition)
}
