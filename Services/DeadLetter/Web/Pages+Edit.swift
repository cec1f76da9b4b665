import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// Shows the form for editing a letter's body.
    func edit(_ context: RequestContext) async throws -> Response {
        let detail = try await detail(context)
        guard let bytes = detail.letter.bytes else { throw CommandReply.wrong("body", "is too large to be edited") }
        return editor(context, detail, EditableBody(bytes).text)
    }

    /// Previews an edit, or saves it after the preview.
    func submitEdit(_ context: RequestContext) async throws -> Response {
        let detail = try await detail(context)
        let body = EditableBody(detail.letter.bytes ?? [])
        let text = try bodyWithFields(context, detail.letter.routingKey)
        if context.form["do"] == "back" { return editor(context, detail, text) }
        let new = try body.bytes(text)
        if context.form["do"] == "keep" {
            var request = context.letterRequest()
            request.id = context.id
            request.newBody = new
            request.anyway = context.form["anyway"] == nil ? nil : true
            _ = try await api.edit(request.checked(), context.action)
            return .redirect(to: "/letters/\(detail.letter.id)")
        }
        if new == detail.letter.bytes { return editor(context, detail, text, problem: "Nothing was changed.") }
        return comparison(context, detail, text, new)
    }

    private func editor(_ context: RequestContext, _ detail: LetterDetail, _ text: String, problem: String? = nil)
        -> Response
    {
        let isHexadecimal = EditableBody(detail.letter.bytes ?? []).isHexadecimal
        let example = detail.problems.first { $0.field != "body" }?.field ?? "field"
        return context.page("Edit \(detail.letter.id)") {
            breadcrumbs("Letters", "/letters", detail.letter.id)
            tag("h1") { "Edit the body" }
            tag("p", ["class": "quiet"]) {
                "A replay sends the edited body. The original is kept, and undo restores it."
            }
            if let problem { alert(problem) }
            list(detail.problems)
            context.postForm("/letters/\(detail.letter.id)/edit") {
                codeField(
                    isHexadecimal ? "Body in hexadecimal" : "Body", "body", text,
                    lines: min(30, max(8, text.count { $0.isNewline } + 2)))
                if !isHexadecimal {
                    field(
                        "Or set a field", "set", nil, ["placeholder": "\(example)=value"],
                        hint: "A value that is not JSON is taken as text.")
                }
                actions {
                    button("Check", .primary, name: "do", value: "check")
                    linkButton("Cancel", "/letters/\(detail.letter.id)", .plain)
                }
            }
        }
    }

    private func comparison(_ context: RequestContext, _ detail: LetterDetail, _ text: String, _ new: [UInt8])
        -> Response
    {
        let problems = BodyCheck.problems(of: new, routingKey: detail.letter.routingKey)
        return context.page("Edit \(detail.letter.id)") {
            breadcrumbs("Letters", "/letters", detail.letter.id)
            tag("h1") { "Review the changes" }
            if problems.isEmpty {
                tag("p", ["class": "good"]) { "✔ The body is a valid \(detail.letter.routingKey)." }
            } else {
                alert("The body is still not valid:")
            }
            list(problems)
            difference(BodyDiff(old: detail.letter.bytes ?? [], new: new).lines)
            context.postForm("/letters/\(detail.letter.id)/edit") {
                hidden("body", text)
                reasonField()
                if !problems.isEmpty { checkbox("Save the invalid body", "anyway", isRequired: true) }
                actions {
                    button("Save", .primary, name: "do", value: "keep")
                    button("Continue editing", name: "do", value: "back", skipsChecks: true)
                    linkButton("Cancel", "/letters/\(detail.letter.id)", .plain)
                }
            }
        }
    }

    /// Returns the submitted body, after applying the assignments in the form's `set` field.
    private func bodyWithFields(_ context: RequestContext, _ routingKey: String) throws -> String {
        let text = context.form["body"] ?? ""
        var change = BodyChange()
        change.set = try context.form.pairs("set")
        if change.isEmpty { return text }
        do throws(Unreadable) {
            let changed = try change.withFields(Array(text.utf8), routingKey: routingKey)
            return JSON.readable(changed) ?? String(decoding: changed, as: UTF8.self)
        } catch {
            throw CommandError.unreadable(error)
        }
    }
}

/// Converts a body to the text of a form field, and converts the edited text back to bytes.
struct EditableBody {
    private let old: [UInt8]
    private let lineEnd: String
    let text: String
    /// Whether the text shows the bytes in hexadecimal. This is necessary for binary data, mixed line endings and
    /// control characters, because browsers normalize line endings and drop some characters.
    let isHexadecimal: Bool

    init(_ old: [UInt8]) {
        self.old = old
        let text = JSON.readable(old) ?? String(validating: old, as: UTF8.self) ?? "\0"
        lineEnd = text.contains("\r\n") ? "\r\n" : "\n"
        let shown = text.replacing("\r\n", with: "\n")
        isHexadecimal =
            shown.replacing("\n", with: lineEnd) != text
            || shown.unicodeScalars.contains { $0.value < 0x20 && $0 != "\n" && $0 != "\t" }
        let digits = stride(from: 0, to: old.count, by: 32).map { Hex.text(old[$0...].prefix(32)) }
        self.text = isHexadecimal ? digits.joined(separator: "\n") : shown
    }

    /// Converts the field's text to a body. Returns the original bytes if the text is unchanged.
    func bytes(_ field: String) throws(CommandReply) -> [UInt8] {
        let field = field.replacing("\r\n", with: "\n")
        if field == text { return old }
        if !isHexadecimal { return Array(field.replacing("\n", with: lineEnd).utf8) }
        guard let bytes = Hex.bytes(field.utf8) else {
            throw .wrong("body", "must be hexadecimal digits, two for each byte")
        }
        return bytes
    }
}
