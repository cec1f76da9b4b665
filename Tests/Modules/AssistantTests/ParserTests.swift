import CarameloContract
import CarameloLanguages
import Foundation
import Testing

@testable import CarameloAssistant

/// Tests the rule-based parser, without a model.
@Suite("Questions") struct ParserTests {
    private let sample: Sample

    init() throws { sample = try Sample() }

    /// Normalizes a query's body, so that the expected body may omit false fields and the default number of days.
    private func normalizedBody(_ key: String, _ json: Data) throws -> NSDictionary {
        let body = try JSONSerialization.jsonObject(with: json) as? [String: Any] ?? [:]
        let filled = key == "query.forecast" ? body.merging(["days": 28]) { given, _ in given } : body
        return filled.filter { !($0.value is NSNull) && $0.value as? Bool != false } as NSDictionary
    }

    @Test("produce the expected request, or are refused with the expected suggestion")
    func understood() throws {
        let lines = try Sample.lines()
        #expect(lines.count > 200)
        for line in lines {
            let request = sample.interpret(line.questions).request
            let understood = request.map(sample.wording(line.language).question)
            let comment: Comment = "\(line.questions) → \(understood ?? "refused")"
            switch line.kind {
            case "-": #expect(request == nil, comment)
            case "=": #expect(understood == line.expected, comment)
            case "?":
                #expect(request == nil, comment)
                #expect(sample.refusal(line.questions, line.language).suggestions.contains(line.expected), comment)
            default:
                let message = request?.queries(today: sample.today).first?.message
                let body = try message.map { try normalizedBody($0.key, Data($0.body)) }
                let expected = try normalizedBody(line.kind, Data(line.expected.utf8))
                #expect(message?.key == line.kind && body == expected, comment)
            }
        }
    }

    @Test("are answered in their language")
    func language() throws {
        for line in try Sample.lines() where line.kind != "-" {
            #expect(Language.of(line.questions) == line.language, "\(line.questions)")
        }
    }

    @Test(
        "are refused with the words that could not be interpreted",
        arguments: [
            ("¿Cuánto vendimos a clientes con mascota en octubre?", "“con mascota”"),
            ("How much is a flight from Leticia?", "“from Leticia”"), ("How much is a hotel in Cali?", "“hotel”"),
            ("¿Cuántas reservas sin mascota hubo ayer?", "“sin mascota”"),
        ])
    func unresolvedWords(question: String, named: String) {
        let detail = sample.refusal([question], .english).detail
        #expect(detail.contains(named), "\(detail)")
    }

    @Test("keep every term when a model chooses their topic")
    func chosenTopic() {
        let price = sample.interpret(["¿Cuánto cuesta ir a Cali con mi perro?"])
        #expect(Topic.allCases.filter { price.request(as: $0) != nil } == [.price])
        let vague = sample.interpret(["Cali yesterday"])
        #expect(vague.request == nil && vague.request(as: .statistics) != nil && vague.request(as: .price) == nil)
    }
}
