import CarameloContract

/// The sentiment and topics of a comment in Spanish or English, from a lexicon of weighted words and phrases. About one
/// comment in four is misclassified, but totals are reliable.
struct Opinion: Sendable {
    let sentiment: Sentiment
    /// From -1 to 1.
    let score: Double
    let topics: [CommentTopic]

    /// How many steps a negator reaches.
    private static let negationScope = 4
    /// What a negated weight is multiplied by.
    private static let negationFactor = -0.7
    /// The weight of a negator that reaches no weighted word.
    private static let loneNegatorWeight = -0.8
    /// Pulls the score towards 0 while there is little evidence.
    private static let smoothing = 2.0
    /// A score within this distance of 0 is neutral.
    private static let threshold = 0.2

    init(of text: String, rating: Int?) {
        var total = 0.0
        var size = 0.0
        var reach = 0
        var isNegatorUnused = false
        var found: Set<CommentTopic> = []
        func add(_ weight: Double) {
            total += weight
            size += abs(weight)
        }
        for step in CommentStep.of(text) + [.pause] {
            switch step {
            case .pause:
                if isNegatorUnused { add(Self.loneNegatorWeight) }
                reach = 0
                isNegatorUnused = false
            case .negator(let topics):
                found.formUnion(topics)
                reach = Self.negationScope
                isNegatorUnused = true
            case .other(var weight, let topics, let hasNegator):
                found.formUnion(topics)
                if weight != 0, reach > 0, !hasNegator {
                    weight *= Self.negationFactor
                    isNegatorUnused = false
                }
                add(weight)
                if reach == 1, isNegatorUnused {
                    add(Self.loneNegatorWeight)
                    isNegatorUnused = false
                }
                reach = max(0, reach - 1)
            }
        }
        let words = total / (size + Self.smoothing)
        score = rating.map { (words + Double($0 - 3) / 2) / 2 } ?? words
        sentiment = score > Self.threshold ? .positive : score < -Self.threshold ? .negative : .neutral
        topics = CommentTopic.allCases.filter(found.contains)
    }
}
