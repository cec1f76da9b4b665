import CarameloContract
import Foundation
import Testing

@testable import CarameloBookingIntake

@Suite("Sentiment analysis of comments") struct SentimentAnalysisTests {
    private struct Comment: Decodable {
        let name: String
        let text: String
        let rating: Int?
        let label: String
        let score: Double
        let topics: [String]
    }

    /// The expected labels, scores and topics come from the reference for the method. Its lexicon and these comments
    /// were written by a language model.
    @Test("matches the reference results")
    func reference() throws {
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "comments.json")
        let comments = try JSONDecoder().decode([Comment].self, from: Data(contentsOf: file))
        #expect(comments.count == 40)
        for comment in comments {
            let analysis = SentimentAnalysis(of: comment.text, rating: comment.rating)
            #expect(analysis.sentiment.rawValue == comment.label, "\(comment.name)")
            #expect(abs(analysis.score - comment.score) < 0.000_001, "\(comment.name)")
            #expect(analysis.topics.map(\.rawValue) == comment.topics, "\(comment.name)")
        }
    }

    /// In quadratic time, words of this length would take hours.
    @Test("looks up a word of any length by its prefix, or without its repeated letters")
    func longWords() {
        let tail = String(repeating: "xy", count: 100_000)
        let rude = SentimentAnalysis(of: "unprofessional", rating: nil)
        #expect(rude.sentiment == .negative)
        #expect(SentimentAnalysis(of: "unprofessional" + tail, rating: nil).score == rude.score)
        let stretched = "unpr" + String(repeating: "o", count: 200_000) + "fessional"
        #expect(SentimentAnalysis(of: stretched, rating: nil).score == rude.score)
        #expect(SentimentAnalysis(of: tail, rating: nil).score == 0)
    }
}
