import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloRuntime

/// The command `dead-letter edit`, which changes the body of one letter or of many letters.
struct Edit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Changes the bodies of letters before they are replayed; the originals are kept.",
        discussion: """
            Applies one edit to any number of letters: say what to change, and select the letters by id or by filter. \
            The command first shows a diff for some letters, and how many would be valid after the edit. Letters that \
            would be invalid are skipped. undo reverts the whole edit.

            The steps run in this order: --unpack, --jq, --rename, --remove, --set. Without any of them, one \
            letter is opened in $VISUAL or $EDITOR. jq programs run on the host of the dead-letter service, need \
            Debian's package jq, and are limited to 5 seconds and 96 MiB.

            Examples:
              dead-letter edit 9abe5317cd6b4fa1 --set request_id=r-1001 --set passenger_age=9
              dead-letter edit --group 5c1e0f7a9b3d2e44 --unpack --dry-run
              dead-letter edit --reason no_request_id --rename id=request_id --remove comment
              dead-letter edit --queue booking-intake.requests --jq '.email |= ascii_downcase'
              dead-letter edit 9abe5317cd6b4fa1 --from fixed.json

            Exit status: 0 all were changed, 1 refused, or some were skipped.
            """)

    @OptionGroup var letters: LetterOptions
    @Flag(
        help: """
            Decode the message from gzip, deflate, base64, JSON within a string, other character sets, and the \
            envelopes of MassTransit, CloudEvents and Celery; names such as requestId become request_id.
            """)
    var unpack = false
    @Option(help: ArgumentHelp("A jq program that transforms the body.", valueName: "program"))
    var jq: String?
    @Option(help: ArgumentHelp("Rename a field; may be repeated.", valueName: "field=name"))
    var rename: [String] = []
    @Option(help: ArgumentHelp("Remove a field; may be repeated.", valueName: "field"))
    var remove: [String] = []
    @Option(
        name: .customLong("set"),
        help: ArgumentHelp(
            "Set a field; may be repeated. A value that is not JSON is taken as text.", valueName: "field=value"))
    var settings: [String] = []
    @Option(help: ArgumentHelp("Take the new body of one letter from a file; - for standard input.", valueName: "file"))
    var from: String?
    @Flag(help: "Save the new bodies even if they are invalid.")
    var anyway = false
    @Flag(help: "Only show what would be changed.")
    var dryRun = false
    @OptionGroup var author: AuthorOptions
    @Flag(name: [.long, .customShort("y")], help: "Don't ask for confirmation.")
    var yes = false
    @OptionGroup var service: ServiceOptions

    private var change: BodyChange {
        var change = BodyChange()
        change.unpack = unpack
        change.program = jq
        change.rename = BodyChange.pairs(rename, mayBeEmpty: false)
        change.remove = remove
        change.set = BodyChange.pairs(settings)
        return change
    }

    func validate() throws {
        if change.set == nil { throw ValidationError("--set takes field=value.") }
        if change.rename == nil { throw ValidationError("--rename takes field=name.") }
        try letters.requireSome()
        var idsOnly = LetterSelection()
        idsOnly.ids = letters.ids
        if change.isEmpty, letters.ids.count != 1 || letters.selection != idsOnly {
            throw ValidationError("Specify a change, or name one letter to open it in an editor.")
        }
        if from != nil, !change.isEmpty { throw ValidationError("Give either --from or a change.") }
    }

    func run() async throws {
        try await service.connected { api in change.isEmpty ? try await editOne(api) : try await editAll(api) }
    }

    /// Runs a bulk edit on the selected letters.
    private func editAll(_ api: RemoteLetterAPI) async throws -> ExitCode {
        var request = author.request(letters.selection.untilNow)
        request.change = change
        request.anyway = anyway
        request.dryRun = true
        let plan = try await api.bulkEditAll(request, MessageID.random())
        for example in plan.examples {
            if plan.letters + plan.skipped.count > 1 { Output.standard.line(Output.standard.styled(example.id, .bold)) }
            write(example.lines)
        }
        writeSkipped(plan.skipped, anyway: anyway)
        if plan.letters == 0 {
            if plan.skipped.isEmpty { Output.standard.line("Nothing was changed.") }
            return plan.skipped.isEmpty ? .success : ExitCode(1)
        }
        Output.standard.line(
            "\(count(plan.letters)) would be changed, \(NumberFormat.count(plan.valid)) of them valid afterwards")
        if dryRun { return plan.skipped.isEmpty ? .success : ExitCode(1) }
        guard isConfirmed("Change them?", unless: yes) else { return ExitCode(1) }
        request.dryRun = nil
        let changes = try await api.bulkEditAll(request, MessageID.random())
        report(changes.letters, "edited", action: changes.action)
        if changes.skipped != plan.skipped { writeSkipped(changes.skipped, anyway: anyway) }
        return changes.skipped.isEmpty ? .success : ExitCode(1)
    }

    /// Replaces the body of one letter with the contents of a file, or with the text that the user saves in an editor.
    private func editOne(_ api: RemoteLetterAPI) async throws -> ExitCode {
        let id = letters.ids[0]
        let detail = try await api.wholeLetter(id)
        let old = detail.letter.bytes ?? []
        let new = if let from { Editor.read(from == "-" ? "/dev/stdin" : from) } else { await Editor.edit(old, id) }
        guard let new else { return ExitCode(1) }
        guard new != old else {
            Output.standard.line("Nothing was changed.")
            return .success
        }
        write(BodyDiff(old: old, new: new).lines)
        let problems = BodyCheck.problems(of: new, routingKey: detail.letter.routingKey)
        for problem in problems {
            Output.error.line(Output.error.styled("  ✘ \(problem.field) \(problem.problem)".printable, .red))
        }
        if !problems.isEmpty, !anyway {
            Output.error.line("The new body is not valid and was not saved; use --anyway to save it.")
            return ExitCode(1)
        }
        if dryRun { return .success }
        guard isConfirmed("Save the new body?", unless: yes) else { return ExitCode(1) }
        var request = author.request()
        request.id = id
        request.newBody = new
        request.anyway = anyway
        let action = try await api.edit(request, MessageID.random())
        report(action.letters, "edited", action: action.action)
        return .success
    }

    private func write(_ lines: [LetterDifference.Line]) {
        let output = Output.standard
        for line in lines {
            switch line.change {
            case .removed: output.line(output.styled("- " + line.text.printable, .red))
            case .added: output.line(output.styled("+ " + line.text.printable, .green))
            case .kept: output.line("  " + line.text.printable)
            }
        }
    }
}
