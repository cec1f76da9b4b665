import CarameloContract
import CarameloHTML
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// Streams the selected letters as a file of JSON lines.
    func export(_ context: RequestContext) throws -> Response {
        let first = LetterQuestion(try LetterSelection(context.query))
        return file(
            "dead-letters.jsonl", "application/jsonl; charset=utf-8",
            .pieces { [api] send in
                var request = first
                repeat {
                    let piece = try await api.export(request)
                    try await send(Array(piece.lines.utf8))
                    request.after = piece.next
                    request.skip = piece.skip
                } while request.after != nil
            })
    }

    /// Returns a response that the browser saves as a file.
    func file(_ name: String, _ type: String, _ body: Response.Body) -> Response {
        Response(.ok, ["Content-Disposition": "attachment; filename=\"\(name)\""], type: type, body)
    }

    func importForm(_ context: RequestContext) -> Response {
        context.page("Import") {
            tag("h1") { "Import letters" }
            tag("p", ["class": "quiet"]) {
                "Use the JSON lines that export writes. Unknown letters are open afterwards, whatever their status was. "
                    + "A different, valid body for an existing open letter is saved as an edit; "
                    + "undo reverts it."
            }
            context.postForm("/import", hasFile: true) {
                field("A file", "file", type: "file", hint: "Up to 8 MiB; dead-letter import accepts larger files.")
                codeField("Or paste lines", "lines", "", lines: 8)
                actions {
                    button("Import", .primary)
                    linkButton("Cancel", "/letters", .plain)
                }
            }
        }
    }

    /// Imports all letters, or none if a line is not a letter.
    func submitImport(_ context: RequestContext) async throws -> Response {
        // Split only at line feeds, because JSON strings may contain other Unicode line separators.
        let lines = (context.form.all("file") + context.form.all("lines")).flatMap { $0.utf8.split(separator: 0x0a) }
        var letters: [ImportedLetter] = []
        for (index, line) in lines.enumerated() where !line.allSatisfy({ $0 <= 0x20 }) {
            guard let letter = ImportedLetter(Array(line)) else {
                throw CommandReply.wrong("line \(index + 1)", "is not a letter; nothing was imported")
            }
            letters.append(letter)
        }
        guard !letters.isEmpty else { throw CommandReply.wrong("file", "contains no letters") }
        var importer = LetterImport(
            api, try context.letterRequest().checked(), action: context.action, publish: publish)
        for letter in letters { try await importer.add(letter) }
        try await importer.finish()
        let result = importer
        return context.page("Imported") {
            tag("h1") { "\(count(result.total)) imported" }
            tag("p", ["class": "quiet"]) { "\(result.summary). New letters appear among the open letters shortly." }
            list(result.changes.skipped)
            if result.changes.letters > 0 {
                undoForm(context, result.changes.action) { linkButton("View the letters", "/letters", .primary) }
            } else {
                actions { linkButton("View the letters", "/letters", .primary) }
            }
        }
    }
}
