import CarameloContract
import CarameloLanguages
import CarameloTime
import Foundation
import Testing

@testable import CarameloAssistant

/// A test fixture that interprets and answers questions, by default with the date and destinations of questions.txt.
struct Sample {
    static let destinations = ["San Andrés", "Cartagena", "Bogotá", "Medellín", "Cali", "Santa Marta", "Leticia"]

    /// A line of questions.txt.
    struct Line {
        let language: Language
        let questions: [String]
        /// A query's routing key, or one of the signs `-`, `=` and `?`.
        let kind: String
        let expected: String
    }

    let today: Day
    private let destinations: [String]
    private let currency: Currency

    init(today: String = "2026-11-18", destinations: [String] = Self.destinations, currency: String = "COP") throws {
        self.today = try #require(Day(today))
        self.destinations = destinations
        self.currency = try #require(Currency(currency))
    }

    static func lines() throws -> [Line] {
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "questions.txt")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n").filter { !$0.hasPrefix("#") }
        return try lines.map { line in
            let parts = line.split(separator: "|", omittingEmptySubsequences: false).map {
                $0.trimmingCharacters(in: .whitespaces)
            }
            return Line(
                language: try #require(Language(rawValue: parts[0])),
                questions: parts[1].components(separatedBy: " >> "),
                kind: parts[2], expected: parts[3])
        }
    }

    func wording(_ language: Language) -> Wording {
        Wording(words: LocalizedFormatter(language: language), today: today)
    }

    func interpret(_ questions: [String]) -> Interpretation {
        Interpretation(questions, places: Places(destinations), currency: currency, today: today)
    }

    func refusal(_ questions: [String], _ language: Language) -> Refusal {
        Refusal(interpret(questions), destinations: destinations, currency: currency, wording: wording(language))
    }

    /// Answers a question, given the replies to its queries, and checks that every number in the answer is known.
    func answer(_ question: String, _ replies: String..., offset: Int = 0) throws -> (text: String, facts: [Fact]) {
        let request = try #require(interpret([question]).request)
        let queries = request.queries(today: today)
        try #require(queries.count == replies.count)
        let clock = LocalClock(name: "fixed") { _ in offset }
        let facts = zip(queries, replies).map { Fact(query: $0, reply: Array($1.utf8)).localized(by: clock) }
        var sentences = Sentences(wording: wording(Language.of([question])), facts: facts, currency: currency)
        let answer = sentences.answer(request)
        let text = try #require(answer)
        #expect(KnownNumbers(sentences.facts, questions: [question]).containsAllNumbers(in: text), "\(text)")
        return (text, sentences.facts)
    }
}
