/// The body of every query and command about dead letters. Each operation reads the fields that it needs.
public struct LetterQuestion: TableMessage {
    /// How fast a replay sends letters.
    public enum Pace: String, Encodable, Sendable, CaseIterable {
        /// In steps of 1, 2, 5, 20, 100, then 500. Each step waits until all earlier letters have taken effect.
        case canary
        /// As fast as the rate allows.
        case all
    }

    /// Which letters.
    public var selection = LetterSelection()
    /// Which letter.
    public var id: String?
    /// `list`, `export`, `edit` of a selection: where to continue. It is `next` of the last reply.
    public var after: Int?
    /// `export`: how much of the next letter is still missing. It is `skip` of the last reply.
    public var skip: Int?
    /// `list`: how many letters, 1 to 1000.
    public var limit: Int?
    /// `list`: whether to include the bodies.
    public var bodies: Bool?
    /// Who asks, 1 to 100 characters; needed for changes.
    public var by: String?
    /// The reason; needed to discard.
    public var why: String?
    /// `discard`: whether to delete the letters for good, with their history. They must be named by their ids.
    public var purge: Bool?
    /// `undo`: the id of the action.
    public var action: String?
    /// `edit`: the new body as text.
    private var body: String?
    /// `edit`: the new body in base64, where it is not UTF-8.
    private var bodyBase64: String?
    /// `edit` of a selection: the change.
    public var change = BodyChange()
    /// `edit`: whether to keep a body that is not valid.
    public var anyway: Bool?
    /// `replay`: by default a canary.
    public var pace: Pace?
    /// `replay`: how many letters a second at most.
    public var rate: Int?
    /// `replay`: how many letters may fail again before it stops; 0 by default.
    public var mostFailures: Int?
    /// `replay`, `edit` of a selection: only say what would happen.
    public var dryRun: Bool?
    /// `pause`, `resume`, `replays`: the id of the replay.
    public var replay: String?

    /// `edit`: the new body.
    public var newBody: [UInt8]? {
        get { [UInt8](text: body, base64: bodyBase64) }
        set { (body, bodyBase64) = newValue?.textOrBase64 ?? (nil, nil) }
    }

    /// A query without fields.
    public init() {}

    /// A query about one letter.
    public init(id: String) { self.id = id }

    /// A query about a selection.
    public init(_ selection: LetterSelection) { self.selection = selection }

    /// Its fields.
    public static let fields: [MessageField<Self>] = [
        MessageField("ids", \.selection.ids, Rules.letterIDs),
        MessageField("queue", \.selection.queue, Rules.name),
        MessageField("reason", \.selection.reason, Rules.name),
        MessageField("service", \.selection.service, Rules.name),
        MessageField("group", \.selection.group, Rules.letterID),
        MessageField("since", \.selection.since, Rules.time),
        MessageField("until", \.selection.until, Rules.time),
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
