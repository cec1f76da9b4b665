import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// Returns the number of open letters in a selection.
    func openLetters(_ selection: LetterSelection) async throws -> Int {
        let plan = try await api.plan(LetterQuestion(selection.untilNow))
        return plan.letters + plan.unsendable.reduce(0) { $0 + $1.share.letters }
    }

    /// The heading of a page that acts on letters: the number of letters, an explanation, and a link to the letters.
    func intro(_ action: String, _ letters: Int, _ selection: LetterSelection, _ explanation: String) -> HTML {
        HTML {
            tag("h1") { letters == 0 ? "Nothing to \(action.lowercased())" : "\(action) \(count(letters))" }
            tag("p", ["class": "quiet"]) {
                letters == 0
                    ? "None of them is open: they were replayed or discarded, or are being replayed." : explanation
                " "
                pageLink("See these letters", "/letters", selection.form)
            }
        }
    }

    /// A form that acts on the selected letters, with a Cancel link.
    func form(
        _ context: RequestContext, _ path: String, _ selection: LetterSelection, @HTMLBuilder _ fields: () -> HTML,
        @HTMLBuilder buttons: () -> HTML
    ) -> HTML {
        context.postForm(path) {
            // Submit absolute times and exclude later letters, so that the action applies to the letters that were
            // shown.
            selection.untilNow.form.hiddenFields
            fields()
            actions {
                buttons()
                pageLink("Cancel", "/letters", selection.form, .plain)
            }
        }
    }

    /// Asks for the reason of a discard.
    func planDiscard(_ context: RequestContext) async throws -> Response {
        let selection = try LetterSelection(forAction: context.query)
        let letters = try await openLetters(selection)
        return context.page("Discard") {
            intro("Discard", letters, selection, "They leave the list of unresolved letters. Undo restores them.")
            if letters > 0 {
                form(context, "/discard", selection) {
                    reasonField(isNeeded: true)
                } buttons: {
                    button("Discard \(count(letters))", .danger)
                }
            }
        }
    }

    func discard(_ context: RequestContext) async throws -> Response {
        let request = try context.letterRequest(LetterSelection(forAction: context.form))
        let action = try await api.discard(request.checked(), context.action)
        return context.page("Discarded") {
            tag("h1") { "\(count(action.letters)) discarded" }
            undoForm(context, action.action) { linkButton("Back to the groups", "/", .primary) }
        }
    }

    /// A button that undoes an action, beside links to other pages.
    func undoForm(_ context: RequestContext, _ action: String, @HTMLBuilder _ links: () -> HTML) -> HTML {
        context.postForm("/undo", "actions") {
            hidden("undo", action)
            links()
            button("Undo")
        }
    }

    /// Asks for confirmation before undoing an action, or a letter's last action.
    func planUndo(_ context: RequestContext) throws -> Response {
        let action = context.query["action"]
        let letter = context.query["letter"]
        guard action != nil || letter != nil else { throw CommandReply.wrong("action", "is missing") }
        return context.page("Undo") {
            tag("h1") { "Undo" }
            tag("p") {
                action == nil
                    ? "This undoes the last edit or discard of letter \(letter ?? ""), for all letters that it changed."
                    : "This undoes the action for all letters that were not changed since."
            }
            context.postForm("/undo") {
                hidden(action == nil ? "letter" : "undo", action ?? letter)
                reasonField()
                actions {
                    button("Undo it", .primary)
                    linkButton("Cancel", letter.map { "/letters/\($0.percentEncoded)" } ?? "/", .plain)
                }
            }
        }
    }

    func undo(_ context: RequestContext) async throws -> Response {
        var request = context.letterRequest()
        request.action = context.form["undo"]
        request.id = request.action == nil ? context.form["letter"] : nil
        let action = try await api.undo(request.checked(), context.action)
        if let letter = request.id { return .redirect(to: "/letters/\(letter)") }
        return context.page("Undone") {
            tag("h1") { "\(count(action.letters)) restored" }
            actions { linkButton("Back to the groups", "/", .primary) }
        }
    }
}
