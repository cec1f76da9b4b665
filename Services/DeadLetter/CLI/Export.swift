import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloRuntime

/// The command `dead-letter export`, which writes letters to standard output as JSON lines.
struct Export: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Writes complete letters as JSON lines, which import reads.",
        discussion: """
            Example:
              dead-letter export --status all > letters.jsonl
            """)

    @OptionGroup var letters: LetterOptions
    @OptionGroup var service: ServiceOptions

    func run() async throws {
        try await service.connected { api in
            try await api.export(letters.selection) { Output.standard.write($0) }
            return .success
        }
    }
}

/// The command `dead-letter import`, which reads exported letters from standard input.
struct Import: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Imports letters that export wrote, and changed bodies of known letters.",
        discussion: """
            Unknown letters are open afterwards, whatever their status was. If the file has a different, valid body \
            for an existing open letter, that body is saved as an edit; undo reverts all edits. The same file may be \
            imported again.

            Examples:
              dead-letter import < letters.jsonl
              dead-letter export --reason no_request_id | jq -c '.body |= (fromjson | .request_id = .id | tojson)' | \
              dead-letter import

            Exit status: 0 all were imported, 1 the bodies of some known letters were skipped, 65 a line is not a \
            letter.
            """)

    @Flag(help: "Accept bodies of known letters even if they are not valid.")
    var anyway = false
    @OptionGroup var author: AuthorOptions
    @OptionGroup var service: ServiceOptions

    func run() async throws {
        try await service.connected { api in
            var request = author.request()
            request.anyway = anyway
            var letters = LetterImport(api, request, action: MessageID.random()) {
                try await api.client.publish($0, timeout: api.timeout)
            }
            var number = 0
            var isReadable = true
            while isReadable, let line = readLine() {
                number += 1
                if line.allSatisfy(\.isWhitespace) { continue }
                let letter = ImportedLetter(Array(line.utf8))
                isReadable = letter != nil
                if let letter { try await letters.add(letter) }
            }
            try await letters.finish()
            Output.standard.line("\(count(letters.total)) imported: \(letters.summary)")
            writeSkipped(letters.changes.skipped, anyway: anyway)
            if letters.changes.letters > 0 {
                Output.standard.line("  to undo the edits: dead-letter undo \(letters.changes.action)")
            }
            if !isReadable {
                Output.error.line(
                    "✘ line \(number) is not a letter; letters imported before that line: \(letters.total)")
                return ExitCode(65)
            }
            return letters.changes.skipped.isEmpty ? .success : ExitCode(1)
        }
    }
}
