import CarameloAMQP
import CarameloContract
import CarameloRuntime

extension LetterAPI {
    /// The maximum number of letters that one request edits.
    private static let maxEdits = 500
    /// The limits of a preview: the number of letters, the lines per letter, and the characters per line.
    private static let excerpt = (letters: 5, lines: 40, characters: 160)

    /// Runs or previews a bulk edit for the next chunk of a selection's open letters.
    ///
    /// Each letter gets its own edit record, with the id `ACTION/LETTER`. The edit therefore appears in each letter's
    /// history, an interrupted bulk edit can be repeated, and `undo ACTION` reverts the whole bulk edit.
    func bulkEdit(_ request: LetterQuestion, _ id: String) async throws -> BulkEditResult {
        try await catchUp()
        guard request.selection.isNarrow else { throw Self.emptySelection }
        let author = request.dryRun == true ? nil : try author(of: request, id)
        var selection = request.selection
        selection.status = .open
        let scan = try log.withState { [selection] in
            $0.scan(selection, from: request.after ?? 0, limit: Self.maxEdits)
        }
        let found = try await completeScan(scan)
        if found.isEmpty, scan.next == nil, request.after == nil {
            throw CommandReply.failed(.notFound, "no open letter matches")
        }
        // Letters whose bodies do not fit into this chunk are left for the next request.
        let (ids, next) = try log.withState { state in
            let ids = state.chunk(of: found)
            return (ids, state.indices(of: found.dropFirst(ids.count)).first.map { state.letters[$0].position })
        }
        var changes = BulkEditResult(action: id)
        changes.next = next ?? scan.next
        let letters = try log.withState { state in
            state.indices(of: ids).map {
                (id: state.letters[$0].id, key: state.names[state.letters[$0].routingKey])
            }
            .filter { state.activityIndex[StoreState.edit($0.id, of: id)] == nil }
        }
        // If letters already have this edit, the command is a duplicate whose first reply may have been lost. Count
        // these letters as edited.
        changes.letters = ids.count - letters.count
        changes.valid = changes.letters
        let old = try await bodies(of: letters.map(\.id), maxSize: OutgoingMessage.safeSize)
        let results = try await request.change.run(on: letters.map { (old[$0.id], $0.key) })
        var edits: [LogRecord] = []
        for (letter, result) in zip(letters, results) {
            let name = letter.id.description
            do {
                let old = old[letter.id] ?? []
                let new = try result.get()
                // Skip the letter if the bodies are equal, or differ only in white space.
                if old == new || JSON.readable(old).map({ $0 == JSON.readable(new) }) == true {
                    changes.unchanged += 1
                    continue
                }
                let problems = BodyCheck.problems(of: new, routingKey: letter.key)
                if author == nil, changes.examples.count < Self.excerpt.letters, request.after == nil {
                    let lines = BodyDiff(old: old, new: new).excerpt(Self.excerpt.lines, of: Self.excerpt.characters)
                    changes.examples.append(
                        LetterDifference(id: name, lines: lines, problems: Array(problems.prefix(10))))
                }
                guard problems.isEmpty || request.anyway == true else { throw StillInvalid(problems: problems) }
                changes.letters += 1
                changes.valid += problems.isEmpty ? 1 : 0
                guard let author else { continue }
                let edit = Author(id: StoreState.edit(letter.id, of: id), by: author.by, reason: author.reason)
                edits.append(.action(.edit, edit, [FailureHeader.letter: .text(name)], body: new))
            } catch {
                changes.recordSkipped(ErrorSignature.of("\(error)"), example: name, isInvalid: error is StillInvalid)
            }
        }
        for (edit, outcome) in zip(edits, try await log.append(edits)) where outcome.refusal != nil {
            // The letter was replayed or discarded meanwhile.
            changes.letters -= 1
            changes.recordSkipped(outcome.refusal?.detail ?? "refused", example: edit.text(FailureHeader.letter) ?? "")
        }
        return changes
    }
}

/// The error for an edited body that still fails validation.
private struct StillInvalid: Error, CustomStringConvertible {
    let problems: [Problem]
    var description: String {
        "still not valid: " + problems.map { "\($0.field) \($0.problem)" }.joined(separator: "; ")
    }
}
