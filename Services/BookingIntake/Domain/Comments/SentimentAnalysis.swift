import CarameloContract

/// Determines the sentiment and topics of a Spanish or English comment with a lexicon of weighted words and phrases.
/// About one comment in four is misclassified, but totals over many comments are reliable.
struct SentimentAnalysis: Sendable {
    let sentiment: Sentiment
    /// From -1 to 1.
    let score: Double
    let topics: [CommentTopic]

    /// The number of tokens after a negator to which the negation applies.
    private static let negationScope = 4
    /// The factor by which a negation multiplies a weight.
    private static let negationFactor = -0.7
    /// The weight of a negator that has no weighted word in its scope.
    private static let loneNegatorWeight = -0.8
    /// Pulls the score towards 0 while there is little evidence.
    private static let smoothing = 2.0
    /// A score within this distance of 0 is neutral.
    private static let threshold = 0.2

    init(of text: String, rating: Int?) {
        var total = 0.0
        var magnitude = 0.0
        var remainingScope = 0
        var isNegatorUnused = false
        var found: Set<CommentTopic> = []
        func add(_ weight: Double) {
            total += weight
            magnitude += abs(weight)
        }
        for token in CommentToken.of(text) + [.boundary] {
            switch token {
            case .boundary:
                if isNegatorUnused { add(Self.loneNegatorWeight) }
                remainingScope = 0
                isNegatorUnused = false
            case .negator(let topics):
                found.formUnion(topics)
                remainingScope = Self.negationScope
                isNegatorUnused = true
            case .term(var weight, let topics, let hasNegator):
                found.formUnion(topics)
                if weight != 0, remainingScope > 0, !hasNegator {
                    weight *= Self.negationFactor
                    isNegatorUnused = false
                }
                add(weight)
                if remainingScope == 1, isNegatorUnused {
                    add(Self.loneNegatorWeight)
                    isNegatorUnused = false
                }
                remainingScope = max(0, remainingScope - 1)
            }
        }
        let textScore = total / (magnitude + Self.smoothing)
        // A rating from 1 to 5 is scaled to the range from -1 to 1, and averaged with the text's score.
        score = rating.map { (textScore + Double($0 - 3) / 2) / 2 } ?? textScore
        sentiment = score > Self.threshold ? .positive : score < -Self.threshold ? .negative : .neutral
        topics = CommentTopic.allCases.filter(found.contains)
    }
}
