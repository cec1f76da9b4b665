import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// Shows the form for a bulk edit of the selected letters.
    func planBulkEdit(_ context: RequestContext) async throws -> Response {
        try await bulkEditForm(context, LetterSelection(forAction: context.query), context.query)
    }

    /// Previews a bulk edit, or applies it after the preview.
    func submitBulkEdit(_ context: RequestContext) async throws -> Response {
        let selection = try LetterSelection(forAction: context.form)
        if context.form["do"] == "back" { return try await bulkEditForm(context, selection, context.form) }
        do {
            var request = context.letterRequest(selection)
            request.change = try BodyChange(context.form)
            request.anyway = context.form["anyway"] == nil ? nil : true
            if request.change.isEmpty { throw CommandReply.wrong("body", "Specify a change.") }
            request.dryRun = context.form["do"] == "keep" ? nil : true
            let changes = try await api.bulkEditAll(request.checked(), context.action)
            return request.dryRun == true
                ? preview(context, selection, changes) : resultPage(context, selection, changes)
        } catch let refusal as CommandReply where refusal.code == .invalidRequest {
            // Show the form again, for example if jq can't parse the program.
            let problem = refusal.problems?.first?.inWords ?? refusal.detail
            return try await bulkEditForm(context, selection, context.form, problem: problem)
        }
    }

    private func bulkEditForm(
        _ context: RequestContext, _ selection: LetterSelection, _ submitted: Form, problem: String? = nil
    ) async throws -> Response {
        let letters = try await openLetters(selection)
        return context.page("Edit") {
            intro(
                "Edit", letters, selection,
                "The change applies to all selected letters, after a preview. The originals are kept, and undo restores them."
            )
            if let problem { alert(problem.sentence) }
            if letters > 0 {
                form(context, "/edit", selection) {
                    checkbox(
                        "Unpack the message", "unpack", isChecked: submitted["unpack"] != nil,
                        explanation:
                            "from gzip, deflate, base64, JSON within a text, other character sets, and envelopes of "
                            + "MassTransit, CloudEvents and Celery; requestId becomes request_id")
                    fieldSteps(submitted)
                    programField(submitted["jq"])
                } buttons: {
                    button("Preview", .primary, name: "do", value: "preview")
                }
            }
        }
    }

    private func fieldSteps(_ submitted: Form) -> HTML {
        tag("fieldset") {
            tag("legend") { "Fields" }
            codeField(
                "Set", "set", submitted["set"] ?? "", lines: 2,
                hint: "field=value, one per line. A value that is not JSON is taken as text.")
            codeField("Rename", "rename", submitted["rename"] ?? "", lines: 2, hint: "field=name, one per line.")
            codeField("Remove", "remove", submitted["remove"] ?? "", lines: 2, hint: "One field per line.")
        }
    }

    private func programField(_ program: String?) -> HTML {
        tag("details", ["open": program == nil ? nil : ""]) {
            tag("summary") { "jq program" }
            if JQ.path == nil {
                tag("p", ["class": "hint"]) {
                    "jq is not installed on the host of this service (Debian's package jq)."
                }
            } else {
                codeField(
                    "Program", "jq", program ?? "", lines: 4,
                    hint: "The program receives the body and returns the new body, such as: .email |= ascii_downcase")
            }
        }
    }

    /// The names of the form fields that define the edit.
    private static let steps = ["unpack", "jq", "rename", "remove", "set"]

    private func preview(_ context: RequestContext, _ selection: LetterSelection, _ plan: BulkEditResult) -> Response {
        let anyway = context.form["anyway"] != nil
        return context.page("Edit") {
            tag("h1") { plan.letters == 0 ? "Nothing would be changed" : "Review the changes" }
            if plan.letters > 0 {
                tag("p", ["class": "good"]) {
                    "✔ \(count(plan.letters)) would be changed, \(NumberFormat.count(plan.valid)) of them valid afterwards."
                }
            }
            if plan.unchanged > 0 { tag("p") { "\(count(plan.unchanged)) would stay the same." } }
            list(plan.skipped)
            for example in plan.examples {
                tag("h2", ["class": "example"]) {
                    "Letter "
                    letterLink(example.id)
                }
                difference(example.lines)
                list(example.problems)
            }
            form(context, "/edit", selection) {
                for field in context.form.fields where Self.steps.contains(field.name) {
                    hidden(field.name, field.value)
                }
                if anyway || plan.skipped.contains(where: \.needsAnyway) {
                    checkbox("Also change letters that would be invalid", "anyway", isChecked: anyway)
                }
                reasonField(context.form["why"])
            } buttons: {
                if plan.letters > 0 { button("Edit \(count(plan.letters))", .primary, name: "do", value: "keep") }
                button("Preview again", name: "do", value: "preview")
                button("Continue editing", name: "do", value: "back")
            }
        }
    }

    private func resultPage(_ context: RequestContext, _ selection: LetterSelection, _ changes: BulkEditResult)
        -> Response
    {
        context.page("Edited") {
            tag("h1") { "\(count(changes.letters)) edited" }
            list(changes.skipped)
            undoForm(context, changes.action) {
                pageLink("Replay them…", "/replay", selection.formForAction, .primary)
            }
        }
    }
}

extension BodyChange {
    /// Reads the form of a bulk edit.
    fileprivate init(_ form: Form) throws(CommandReply) {
        self.init()
        unpack = form["unpack"] == nil ? nil : true
        program = form["jq"]
        rename = try form.pairs("rename", mayBeEmpty: false)
        remove = form.lines("remove")
        set = try form.pairs("set")
    }
}

extension Form {
    fileprivate func lines(_ name: String) -> [String] {
        (self[name] ?? "").split(whereSeparator: \.isNewline).map { String($0).trimmed }
    }

    /// Parses a text area with one `field=value` per line.
    func pairs(_ name: String, mayBeEmpty: Bool = true) throws(CommandReply) -> [String: String] {
        guard let pairs = BodyChange.pairs(lines(name), mayBeEmpty: mayBeEmpty) else {
            throw .wrong(name, "must be like field=value")
        }
        return pairs
    }
}
