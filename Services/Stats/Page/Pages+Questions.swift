import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// The form for a question to the assistant.
    /// - Parameter before: the earlier questions of the conversation.
    func questionForm(_ visit: Visit, before: [String] = []) -> HTML {
        visit.postForm("/ask", "ask") {
            for question in before.suffix(AskQuery.mostBefore) { hidden("before", question) }
            field(
                visit.say("Ask in your own words", "Pregunte con sus palabras"), "question", nil,
                [
                    "required": "", "maxlength": "\(AskQuery.longest)",
                    "placeholder": visit.say(
                        "How many bookings were there last week?", "¿Cuántas reservas hubo la semana pasada?"),
                ])
            button(visit.say("Ask", "Preguntar"))
        }
    }

    /// The answer to the question of the form.
    func ask(_ visit: Visit) async throws -> Response {
        try await answer(visit, to: visit.form["question"] ?? "", before: visit.form.all("before"))
    }

    /// The answer to a suggestion, whose link has the question.
    func askSuggestion(_ visit: Visit) async throws -> Response {
        guard let question = visit.query["question"] else {
            return visit.page(visit.say("Ask", "Preguntar")) {
                tag("h1") { visit.say("Ask", "Preguntar") }
                questionForm(visit)
            }
        }
        return try await answer(visit, to: question, before: [])
    }

    /// The answer or the refusal, and a field for the next question.
    private func answer(_ visit: Visit, to question: String, before: [String]) async throws -> Response {
        let query = try AskQuery.read(JSON.encode(AskQuery(question: question, before: before)))
        var text = visit.say("The assistant is unavailable at the moment.", "El asistente no responde en este momento.")
        var understood: String?
        var suggestions: [String] = []
        // A language model may need much longer than the timeout of the other queries.
        switch try? await queries.connection.ask(query, timeout: .seconds(30)) {
        case .answered(let reply):
            text = reply.answer
            understood = reply.understood
        case .failed(let reply):
            text = reply.detail ?? visit.say("No answer is available.", "No hay respuesta.")
            suggestions = reply.suggestions ?? []
        case nil: break
        }
        return visit.page(visit.say("Answer", "Respuesta")) {
            tag("h1") { question }
            if let understood {
                tag("p", ["class": "understood"]) { visit.say("Understood as: ", "Entendido como: ") + understood }
            }
            tag("p", ["class": "answer"]) { text }
            if !suggestions.isEmpty {
                tag("h2") { visit.say("I can answer these", "Puedo responder estas") }
                tag("ul", ["class": "suggestions"]) {
                    for suggestion in suggestions {
                        tag("li") { link(suggestion, "/ask?question=" + suggestion.percentEncoded) }
                    }
                }
            }
            questionForm(visit, before: before + [question])
        }
    }
}
