import ArgumentParser
import CarameloCommandLine
import CarameloContract

/// The command `dead-letter discard`, which discards or purges letters.
struct Discard: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Discards letters; undo restores them.",
        discussion: """
            Examples:
              dead-letter discard 9abe5317cd6b4fa1 --why "test message"
              dead-letter discard --group 5c1e0f7a9b3d2e44 --why "the supplier sends them again"
              dead-letter discard 9abe5317cd6b4fa1 --purge --why erasure
            """)

    @OptionGroup var letters: LetterOptions
    @OptionGroup var author: AuthorOptions
    @Flag(name: [.long, .customShort("y")], help: "Don't ask for confirmation.")
    var yes = false
    @Flag(help: "Permanently delete the letters, even if resolved, with their versions and history. Requires ids.")
    var purge = false
    @OptionGroup var service: ServiceOptions

    func validate() throws {
        if author.why == nil { throw ValidationError("--why is required: the reason is stored in the history.") }
        if purge, letters.ids.isEmpty {
            throw ValidationError("--purge can't be undone, so it needs the letters' ids.")
        }
        try letters.requireSome()
    }

    func run() async throws {
        try await service.connected { api in
            if purge { return try await purgeLetters(api) }
            var selection = letters.selection.untilNow
            if letters.ids.isEmpty {
                selection.status = selection.status ?? .open
                var first = LetterQuestion(selection)
                first.limit = 1
                let number = try await api.list(first).total.map { count($0) } ?? "all matching letters"
                guard isConfirmed("Discard \(number)?", unless: yes) else { return ExitCode(1) }
            }
            let action = try await api.call(.discard, author.request(selection), as: LetterAction.self)
            report(action.letters, "discarded", action: action.action)
            return .success
        }
    }

    private func purgeLetters(_ api: RemoteLetterAPI) async throws -> ExitCode {
        guard isConfirmed("Permanently delete \(count(letters.ids.count))?", unless: yes) else { return ExitCode(1) }
        var request = author.request(letters.selection)
        request.purge = true
        let action = try await api.call(.discard, request, as: LetterAction.self)
        report(action.letters, "purged", action: nil)
        let skipped = Set(letters.ids).count - action.letters
        if skipped <= 0 { return .success }
        Output.error.line("✘ \(count(skipped)) skipped: unknown, being replayed, or not selected.")
        return ExitCode(1)
    }
}

/// The command `dead-letter undo`, which reverts a discard or an edit.
struct Undo: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Undoes a discard or an edit.",
        discussion: """
            Give the action id that discard and edit print, to undo the whole action; or --letter to undo that \
            letter's last discard or edit.
            """)

    @Argument(help: "The action's id.")
    var action: String?
    @Option(help: ArgumentHelp("The letter.", valueName: "id"))
    var letter: String?
    @OptionGroup var author: AuthorOptions
    @OptionGroup var service: ServiceOptions

    func validate() throws {
        if (action == nil) == (letter == nil) { throw ValidationError("Name an action, or a letter with --letter.") }
    }

    func run() async throws {
        try await service.connected { api in
            var request = author.request()
            // Also accept a letter id in place of the action id, because users easily confuse the two.
            let isLetter = action.map { LetterID($0) != nil } ?? true
            request.action = isLetter ? nil : action
            request.id = isLetter ? letter ?? action : nil
            report(try await api.call(.undo, request, as: LetterAction.self).letters, "restored", action: nil)
            return .success
        }
    }
}
