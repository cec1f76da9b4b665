/// The query `query.ask`, which sends a question in plain language to the optional service assistant. A question never
/// changes any data. The reply is an ``AskAnswer``.
public struct AskQuery: TableMessage {
    /// The maximum length of a question, in code points.
    public static let longest = 1_000
    /// The maximum number of questions in ``before``.
    public static let mostBefore = 10

    /// The question in Spanish or English, 1 to 1,000 code points.
    public var question = ""
    /// The language of the answer, `es` or `en`; nil means the language of the question.
    public var language: String?
    /// Up to 10 previous questions of the same user, oldest first, as context for a follow-up question.
    public var before: [String] = []

    /// Creates an empty query. Set ``question`` before you send it.
    public init() {}

    /// Creates a query for a question. For a follow-up question, pass the previous questions in `before`.
    public init(question: String, language: String? = nil, before: [String] = []) {
        self.question = question
        self.language = language
        self.before = before
    }

    package static let fields = [
        MessageField("question", required: \Self.question, Rules.question, "In Spanish or English."),
        MessageField(
            "language", \Self.language, Rules.language,
            "The language of the answer; by default the language of the question."),
        MessageField(
            "before", withDefault: \Self.before, Rules.questions,
            "The same user's previous questions, oldest first, as context for a follow-up question."),
    ]
}

extension Rules {
    fileprivate static let question = Rule.text(1...AskQuery.longest)
    fileprivate static let language = Rule<String>(expectation: "es or en", schema: .oneOf(["es", "en"])) {
        $0.string.flatMap { ["es", "en"].contains($0) ? $0 : nil }
    }
    fileprivate static let questions = Rule<[String]>(
        expectation: "up to \(AskQuery.mostBefore) earlier questions, each like question",
        schema: .list(of: question.schema, 0...AskQuery.mostBefore)
    ) {
        guard let texts = $0.array?.map(question.read), texts.count <= AskQuery.mostBefore else { return nil }
        return texts.contains(nil) ? nil : texts.compactMap(\.self)
    }
}

/// The reply to `query.ask`. The JSON also has the `facts` on which the answer is based, which this type omits.
public struct AskAnswer: Codable, Sendable, Equatable {
    /// The answer in one or a few sentences. Every number in it comes from the facts or from the question.
    public let answer: String
    /// The language of the answer, `es` or `en`.
    public let language: String
    /// What interpreted the question and wrote the answer: `rules` for the built-in rules, or `model` for a language
    /// model.
    public let by: String
    /// The question as the assistant understood it. Show this text with the answer.
    public let understood: String?

    /// Creates a reply in which ``understood`` is nil.
    public init(answer: String, language: String, by: String) {
        self.init(answer: answer, language: language, by: by, understood: nil)
    }

    /// Creates a reply that also restates the question in `understood`.
    public init(answer: String, language: String, by: String, understood: String?) {
        self.answer = answer
        self.language = language
        self.by = by
        self.understood = understood
    }
}
