import CarameloContract
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// Complete letters, as a file of JSON lines.
    func export(_ visit: Visit) throws -> Response {
        let first = LetterQuestion(try LetterSelection(visit.query))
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

    /// A file to be saved.
    func file(_ name: String, _ type: String, _ body: Response.Body) -> Response {
        Response(.ok, ["Content-Disposition": "attachment; filename=\"\(name)\""], type: type, body)
    }

    func importForm(_ visit: Visit) -> Response {
        visit.page("Import") {
            tag("h1") { "Import letters" }
            tag("p", ["class": "quiet"]) {
                "JSON lines as export writes them. Unknown letters are open afterwards, whatever their status was. "
                    + "If an open letter is known and has another body here, that counts as an edit, provided that it is valid; "
                    + "undo reverts it."
            }
            visit.postForm("/import", hasFile: true) {
                field("A file", "file", type: "file", hint: "Up to 8 MiB; dead-letter import takes larger ones.")
                codeField("Or lines", "lines", "", lines: 8)
                actions {
                    button("Import", .primary)
                    linkButton("Cancel", "/letters", .plain)
                }
            }
        }
    }

    /// Imports all letters, or none if a line is not a letter.
    func imported(_ visit: Visit) async throws -> Response {
        // Split as bytes, since texts may contain other line ends.
        let lines = (visit.form.all("file") + visit.form.all("lines")).flatMap { $0.utf8.split(separator: 0x0a) }
        var letters: [ImportedLetter] = []
        for (index, line) in lines.enumerated() where !line.allSatisfy({ $0 <= 0x20 }) {
            guard let letter = ImportedLetter(Array(line)) else {
                throw CommandReply.wrong("line \(index + 1)", "is no letter; none was imported")
            }
            letters.append(letter)
        }
        guard !letters.isEmpty else { throw CommandReply.wrong("file", "has no letter in it") }
        var taken = LetterImport(api, try visit.letterRequest().checked(), action: visit.action, publish: publish)
        for letter in letters { try await taken.take(letter) }
        try await taken.finish()
        let result = taken
        return visit.page("Imported") {
            tag("h1") { "\(count(result.total)) imported" }
            tag("p", ["class": "quiet"]) { "\(result.summary). New ones are among the open letters in a moment." }
            list(result.changes.left)
            if result.changes.letters > 0 {
                undoForm(visit, result.changes.action) { linkButton("To the letters", "/letters", .primary) }
            } else {
                actions { linkButton("To the letters", "/letters", .primary) }
            }
        }
    }
}
