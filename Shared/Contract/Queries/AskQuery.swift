/// The query `query.ask`: a question in somebody's own words.
public struct AskQuery: TableMessage {
    /// The maximum length of a question, in characters.
    public static let longest = 1_000
    /// The maximum number of earlier questions.
    public static let mostBefore = 10

    /// In Spanish or English.
    public var question = ""
    /// `es` or `en`, in which to answer; nil for that of the question.
    public var language: String?
    /// The questions that the same person has asked before, oldest first.
    public var before: [String] = []

    /// A message without fields.
    public init() {}

    /// A message to send.
    public init(question: String, language: String? = nil, before: [String] = []) {
        self.question = question
        self.language = language
        self.before = before
    }

    /// Its fields.
    public static let fields = [
        MessageField("question", required: \Self.question, Rules.question),
        MessageField("language", \Self.language, Rules.language),
        MessageField("before", withDefault: \Self.before, Rules.questions),
    ]
}

extension Rules {
    fileprivate static let question = Rule.text(1...AskQuery.longest)
    fileprivate static let language = Rule<String>(expectation: "es or en") {
        $0.string.flatMap { ["es", "en"].contains($0) ? $0 : nil }
    }
    fileprivate static let questions = Rule<[String]>(
        expectation: "up to \(AskQuery.mostBefore) earlier questions, each like question"
    ) {
        guard let texts = $0.array?.map(question.read), texts.count <= AskQuery.mostBefore else { return nil }
        return texts.contains(nil) ? nil : texts.compactMap(\.self)
    }
}

/// The reply to `query.ask`, without the facts that it rests on.
public struct AskAnswer: Codable, Sendable, Equatable {
    /// One or a few sentences. Every number in them comes from the facts or from the question.
    public let answer: String
    /// `es` or `en`.
    public let language: String
    /// Who understood the question and worded the answer: `rules` or `model`.
    public let by: String
    /// The question that was answered, in the assistant's own words. Nil from an assistant of 0.3 or before.
    public let understood: String?

    /// An answer without ``understood``.
    public init(answer: String, language: String, by: String) {
        self.init(answer: answer, language: language, by: by, understood: nil)
    }

    /// An answer.
    public init(answer: String, language: String, by: String, understood: String?) {
        self.answer = answer
        self.language = language
        self.by = by
        self.understood = understood
    }
}
