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
        MessageField("ids", \.selection.ids, Rules.letterIDs, "Only these letters, whatever their status."),
        MessageField("queue", \.selection.queue, Rules.name, "Only letters from this queue."),
        MessageField("reason", \.selection.reason, Rules.name, "Only letters with this reason."),
        MessageField("service", \.selection.service, Rules.name, "Only messages that this service dead-lettered."),
        MessageField("group", \.selection.group, Rules.letterID, "Only letters of this group."),
        MessageField(
            "since", \.selection.since, Rules.anyTime, "Only messages that were dead-lettered at or after this time."),
        MessageField(
            "until", \.selection.until, Rules.anyTime, "Only messages that were dead-lettered before this time."),
        MessageField(
            "contains", \.selection.contains, Rules.name,
            "Only letters whose body, error or message_id contains this text (case-sensitive)."),
        MessageField(
            "status", \.selection.status, .oneOf(),
            """
            Only letters with this status. The default is `unresolved` (open or replaying), or `all` if `ids` is \
            given.
            """),
        MessageField("id", \.id, Rules.letterID, "The letter."),
        MessageField("after", \.after, Rules.position, "The value of `next` in the previous reply."),
        MessageField("skip", \.skip, Rules.position, "The value of `skip` in the previous reply."),
        MessageField("limit", \.limit, .integer(1...1_000), "The maximum number of letters; 100 by default."),
        MessageField("bodies", \.bodies, Rules.flag, "Whether to include bodies."),
        MessageField("by", \.by, Rule.text(1...100).published(as: .common("letter_operator"))),
        MessageField("why", \.why, .text(1...500), "The reason for the action. Recorded in the history."),
        MessageField(
            "purge", \.purge, Rules.flag,
            """
            Permanently deletes the letters with their versions and history, including replayed and discarded letters. \
            Requires `ids`.
            """),
        MessageField("action", \.action, Rules.name, "The action."),
        MessageField("body", \.body, Rules.anyText, "The new body as text."),
        MessageField("body_base64", \.bodyBase64, Rules.anyText, "The new body in base64, if it is not UTF-8."),
        MessageField(
            "unpack", \.change.unpack, Rules.flag,
            """
            Remove compression, other encodings and known envelopes. The steps of a transformation run in this order: \
            unpack, jq, rename, remove, set.
            """),
        MessageField("jq", \.change.program, Rules.anyText, "A jq program that turns the old body into the new one."),
        MessageField("rename", \.change.rename, Rules.fieldTexts, "A map from old field names to new field names."),
        MessageField("remove", \.change.remove, Rules.fieldNames, "Fields to be removed."),
        MessageField(
            "set", \.change.set, Rules.fieldTexts,
            "The new values of fields. Each string is parsed as JSON if possible, and otherwise used literally."),
        MessageField("anyway", \.anyway, Rules.flag, "Store the new bodies even if they are invalid."),
        MessageField("pace", \.pace, .oneOf(), "canary: a few letters first; all: as fast as the rate allows."),
        MessageField("rate", \.rate, .integer(1...100_000), "The maximum number of letters per second."),
        MessageField(
            "most_failures", \.mostFailures, .integer(0...1_000_000),
            "Stop when more letters than this have failed again; 0 by default."),
        MessageField("dry_run", dryRun: \.dryRun),
        MessageField("replay", \.replay, Rules.name, "The replay."),
    ]
}

extension Rules {
    static let letterID = Rule<String>(expectation: "16 hexadecimal digits", schema: .common("letter_id")) {
        $0.string.flatMap { $0.utf8.count == 16 && UInt64($0, radix: 16) != nil ? $0 : nil }
    }
    static let letterIDs = Rule<[String]>(
        expectation: "a list of ids, each of 16 hexadecimal digits", schema: .list(of: letterID.schema)
    ) { value in
        guard let values = value.array else { return nil }
        let ids = values.compactMap(letterID.read)
        return ids.count == values.count ? ids : nil
    }
    static let name = Rule.text(1...255)
    static let anyText = Rule<String>(expectation: "text", schema: ["type": "string"]) { $0.string }
    static let position = Rule.integer(0...Contract.maxPosition)
}
