import ArgumentParser
import CarameloCommandLine
import CarameloContract

/// `dead-letter list`
struct List: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Lists letters, the latest first.",
        discussion: """
            Without --status, only unresolved letters are listed.

            Examples:
              dead-letter list --reason retries_exhausted --since 2h
              dead-letter list --json | jq -r 'select(.reason == "too_large") | .id'

            Exit status: 0 even if no letter matches, 2 the service is not running or does not reply, 69 the broker \
            can't be reached, 78 wrong AMQP_URL.
            """)

    @OptionGroup var letters: LetterOptions
    @Option(
        help: ArgumentHelp(
            "The maximum number of letters; 0 for all. By default 100, with --json all.", valueName: "letters"))
    var limit: Int?
    @Flag(help: "Print one line of JSON for each letter, with its body.")
    var json = false
    @OptionGroup var service: ServiceOptions

    func validate() throws {
        if let limit, limit < 0 { throw ValidationError("--limit must not be negative.") }
    }

    func run() async throws {
        try await service.connected { api in
            var request = LetterQuestion(letters.selection)
            request.bodies = json
            var rows = LetterRows()
            var total: Int?
            let wanted = limit ?? (json ? 0 : 100)
            var rest = wanted == 0 ? Int.max : wanted
            repeat {
                request.limit = min(rest, 1_000)
                let page = try await api.list(request)
                if json { try await printJSON(page.letters, api) } else { rows.write(page.letters) }
                total = page.total ?? total
                rest -= page.letters.count
                request.after = page.next
            } while request.after != nil && rest > 0
            if !json { rows.finish(isAll: request.after == nil, total: total) }
            return .success
        }
    }

    private func printJSON(_ letters: [LetterLine], _ api: RemoteLetterAPI) async throws {
        var lines: [UInt8] = []
        for var letter in letters {
            if letter.bytes == nil { letter.bytes = try await api.wholeLetter(letter.id).letter.bytes }
            lines += JSON.encode(letter) + [UInt8(ascii: "\n")]
        }
        Output.standard.write(lines)
    }
}
