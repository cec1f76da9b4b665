import CarameloContract
import CarameloLanguages
import CarameloRandom
import Testing

@testable import CarameloAssistant

/// Tests that restated and suggested questions parse back to their requests.
@Suite("Restated and suggested questions") struct RestatementTests {
    private func check(_ questions: [String], _ sample: Sample) {
        let request = sample.interpret(questions).request
        for language in Language.allCases {
            let wording = sample.wording(language)
            if let request {
                let understood = wording.question(request)
                #expect(sample.interpret([understood]).request == request, "\(questions) → \(understood)")
                #expect(1...Request.maxQueries ~= request.queries(today: sample.today).count, "\(questions)")
            } else if language == Language.of(questions) {
                let suggestions = sample.refusal(questions, language).suggestions
                #expect(1...3 ~= suggestions.count, "\(questions)")
                #expect(suggestions.map { sample.interpret([$0]).request.map(wording.question) } == suggestions)
            }
        }
    }

    @Test("give the same request again", arguments: ["2026-11-18", "2028-01-01"])
    func expensiveKnownQuestions(today: String) throws {
        let sample = try Sample(today: today)
        for line in try Sample.lines() { check(line.questions, sample) }
    }

    /// This also checks for crashes: a question that crashed the service would crash it again at each redelivery.
    @Test("give the same request again for randomly mutated questions")
    func expensiveChangedQuestions() throws {
        let sample = try Sample()
        let questions = try Sample.lines().flatMap(\.questions).map(\.entries)
        let odd = ["?", "@", "a@", "31", "0", "1st", "9223372036854775807", "2026-02-30", "\u{0}", "👩‍👩‍👧", "１２", "y"]
        let words = questions.flatMap(\.self) + odd + odd + odd
        var random = SeededGenerator(seed: 1)
        for _ in 0..<1_000 {
            var conversation: [String] = []
            for _ in 0..<Int.random(in: 1...2, using: &random) {
                var question = questions.randomElement(using: &random) ?? []
                for _ in 0..<Int.random(in: 1...2, using: &random) {
                    let start = Int.random(in: 0...question.count, using: &random)
                    let end = min(question.count, start + Int.random(in: 0...2, using: &random))
                    let source = Int.random(in: words.indices, using: &random)
                    let length = Int.random(in: 0...3, using: &random)
                    question.replaceSubrange(start..<end, with: words[source...].prefix(length))
                }
                conversation.append(question.joined(separator: " "))
            }
            check(conversation, sample)
        }
    }
}
