import CarameloAMQP
import CarameloContract
import CarameloRuntime
import Logging

// A purge is a discard that marks its letters as already expired. The compactor then starts immediately, and omits
// these letters from the next generation.

extension LetterAPI {
    /// Deletes the named letters, with all their versions and their history.
    func purge(_ request: LetterQuestion, _ id: String) async throws -> LetterAction {
        try await catchUp()
        let author = try author(of: request, id)
        guard request.why != nil else { throw Self.missing("why") }
        guard request.selection.ids != nil else { throw Self.missing("ids") }
        let ids = try await letters(request.selection)
        if ids.isEmpty { throw CommandReply.failed(.notFound, "there is no such letter") }
        let count = try await purge(ids, by: author)
        if count == 0 { throw CommandReply.failed(.wrongState, "all selected letters are being replayed") }
        return LetterAction(action: id, letters: count, purged: true)
    }

    /// Marks the letters for deletion, unless they are being replayed.
    /// - Returns: the number of marked letters.
    func purge(_ ids: [LetterID], by author: Author) async throws -> Int {
        let count = try await append(
            .action(.discard, author, [LogRecord.Field.isPurge: .bool(true)], body: LetterID.pack(ids))
        ).affected
        if count == 0 { return 0 }
        // The history is deleted with the letters, so this log line is the only trace of the purge.
        service.logger.notice(
            "letters purged", metadata: ["letters": "\(count)", "by": "\(author.by)", "why": "\(author.reason ?? "")"])
        return count
    }
}

extension StoreState {
    /// The `resolvedAt` of purged letters. It is earlier than any retention period, so these letters expire
    /// immediately.
    static let purgeTime = Timestamp(milliseconds: 0)

    /// Whether a purged letter waits for a compaction.
    var hasPurged: Bool { letters.contains { $0.resolvedAt == Self.purgeTime } }
}
