import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// The form for a question to the assistant.
    /// - Parameter before: the earlier questions of the conversation.
    func questionForm(_ context: RequestContext, before: [String] = []) -> HTML {
        context.postForm("/ask", "ask") {
            for question in before.suffix(AskQuery.mostBefore) { hidden("before", question) }
            field(
                context.localized("Ask in your own words", "Pregunte con sus palabras"), "question", nil,
                [
                    "required": "", "maxlength": "\(AskQuery.longest)",
                    "placeholder": context.localized(
                        "How many bookings were there last week?", "¿Cuántas reservas hubo la semana pasada?"),
                ])
            button(context.localized("Ask", "Preguntar"))
        }
    }

    /// Handles a question that was submitted with the form.
    func ask(_ context: RequestContext) async throws -> Response {
        try await answer(context, to: context.form["question"] ?? "", before: context.form.all("before"))
    }

    /// Handles a suggested question, which is in the query. Without a question, shows the form.
    func askSuggestion(_ context: RequestContext) async throws -> Response {
        guard let question = context.query["question"] else {
            return context.page(context.localized("Ask", "Preguntar")) {
                tag("h1") { context.localized("Ask", "Preguntar") }
                questionForm(context)
            }
        }
        return try await answer(context, to: question, before: [])
    }

    /// Asks the assistant, and shows its answer or refusal with a field for the next question.
    private func answer(_ context: RequestContext, to question: String, before: [String]) async throws -> Response {
        let query = try AskQuery.read(JSON.encode(AskQuery(question: question, before: before)))
        var text = context.localized(
            "The assistant is unavailable at the moment.", "El asistente no responde en este momento.")
        var understood: String?
        var suggestions: [String] = []
        // A language model may need much longer than the timeout of the other queries.
        switch try? await queries.connection.ask(query, timeout: .seconds(30)) {
        case .answered(let reply):
            text = reply.answer
            understood = reply.understood
        case .failed(let reply):
            text = reply.detail ?? context.localized("No answer is available.", "No hay respuesta.")
            suggestions = reply.suggestions ?? []
        case nil: break
        }
        return context.page(context.localized("Answer", "Respuesta")) {
            tag("h1") { question }
            if let understood {
                tag("p", ["class": "understood"]) {
                    context.localized("Understood as: ", "Entendido como: ") + understood
                }
            }
            tag("p", ["class": "answer"]) { text }
            if !suggestions.isEmpty {
                tag("h2") { context.localized("I can answer these", "Puedo responder estas") }
                tag("ul", ["class": "suggestions"]) {
                    for suggestion in suggestions {
                        tag("li") { pageLink(suggestion, "/ask", ["question": suggestion]) }
                    }
                }
            }
            questionForm(context, before: before + [question])
        }
    }
}
