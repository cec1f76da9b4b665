import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// Implements the operations on dead letters. The web pages call the operations directly; the CLI and other programs
/// call them over AMQP.
///
/// An operation throws a `CommandReply` if it refuses the request, and `DependencyUnavailable` while the store can't be
/// read or written.
struct LetterAPI: Sendable {
    let log: ReplicatedLog
    let fetcher: RecordFetcher
    let service: ServiceContext
    let exportBuffer = ExportBuffer()

    init(log: ReplicatedLog, service: ServiceContext) {
        self.log = log
        self.service = service
        fetcher = RecordFetcher(addresses: service.settings.broker, log: log)
    }

    // MARK: Over AMQP

    /// The maximum number of bytes of letters or diffs in a reply. Like any message, the whole reply is limited to 64
    /// KiB.
    private static let maxReplyBytes = 48 << 10

    /// One message handler for each operation.
    var handlers: [Handler] {
        LetterOperation.allCases.map { operation in
            Handler(RouteTable.route(of: operation)) { received in
                let id = Self.actionID(received.delivery)
                var request = received.message
                request.by = request.by.map(received.author(claiming:))
                return received.reply(try await perform(operation, request, id))
            }
        }
    }

    /// Derives the action's id from `message_id`. A long id is hashed, because a bulk edit appends a suffix and AMQP
    /// allows only 255 bytes.
    private static func actionID(_ delivery: Delivery) -> String {
        guard let id = delivery.stableID else { return MessageID.random() }
        return id.utf8.count > 200 ? LetterID(hashOf: [Array(id.utf8)]).description : id
    }

    private func perform(
        _ operation: LetterOperation, _ request: LetterQuestion, _ id: String
    ) async throws -> any Encodable {
        switch operation {
        case .list: return try await list(request, maxBytes: Self.maxReplyBytes)
        case .summary: return try await summary(request)
        case .show: return try await show(request).fitting(Contract.maximumBodySize)
        case .export: return try await export(request)
        case .replays: return ReplayList(replays: try replays(request.replay))
        case .replay where request.dryRun == true: return try await plan(request)
        case .replay: return try await replay(request, id)
        case .pause, .resume: return try await control(operation, request, id)
        case .edit where request.change.isEmpty: return try await edit(request, id)
        case .edit:
            var changes = try await bulkEdit(request, id)
            while !changes.examples.isEmpty, JSON.encode(changes).count > Self.maxReplyBytes {
                changes.examples.removeLast()
            }
            return changes
        case .discard where request.purge == true: return try await purge(request, id)
        case .discard: return try await discard(request, id)
        case .undo: return try await undo(request, id)
        }
    }

    // MARK: Shared helpers

    static let emptySelection = CommandReply.invalid([
        Problem(field: "body", problem: "must select letters; status open selects all open letters", code: .missing)
    ])

    static func missing(_ field: String) -> CommandReply {
        .invalid([Problem(field: field, problem: "is missing", code: .missing)])
    }

    /// Acts as a read barrier: waits until this replica has applied all records that were appended before the call. An
    /// action then sees every letter that another replica may have listed.
    func catchUp() async throws { _ = try await log.append(LogRecord(.marker)) }

    /// Returns the ids of all letters that match a selection.
    func letters(_ selection: LetterSelection) async throws -> [LetterID] {
        try await completeScan(try log.withState { $0.scan(selection) })
    }

    /// Completes a scan: fetches the bodies that are not in memory, and drops the letters whose body does not match.
    func completeScan(_ scan: StoreState.Scan) async throws -> [LetterID] {
        var rest = scan.bodiesToCheck.sorted { $0.value < $1.value }.map(\.key)[...]
        var mismatches: Set<LetterID> = []
        while !rest.isEmpty {
            let chunk = try log.withState { [rest] in $0.chunk(of: rest) }
            let messages = try await fetcher.messages(at: chunk.compactMap { scan.bodiesToCheck[$0] })
            for id in chunk {
                let message = scan.bodiesToCheck[id].flatMap { messages[$0] }
                if message.map({ scan.matcher.occurs(in: $0.body) }) != true { mismatches.insert(id) }
            }
            rest = rest.dropFirst(chunk.count)
        }
        return scan.found.filter { !mismatches.contains($0) }
    }

    /// Returns the letters' current bodies, from memory or from the log. Bodies over `maxSize` bytes are omitted.
    func bodies(of ids: [LetterID], maxSize: Int) async throws -> [LetterID: [UInt8]] {
        let letters = try log.withState { state in
            state.indices(of: ids).map { state.letters[$0] }.filter { $0.bodySize <= maxSize }.map { entry in
                (id: entry.id, record: entry.bodyRecord, body: entry.body.map { Array(state.bodies[$0]) })
            }
        }
        let messages = try await fetcher.messages(at: letters.filter { $0.body == nil }.map(\.record))
        let bodies = letters.map { ($0.id, $0.body ?? messages[$0.record]?.body) }
        return Dictionary(uniqueKeysWithValues: bodies).compactMapValues(\.self)
    }

    /// Calls `body` with the state and the index of the letter that `request.id` names.
    /// - Throws: `CommandReply` if the id is missing, malformed or unknown.
    func withLetter<T: Sendable>(of request: LetterQuestion, _ body: (borrowing StoreState, Int) -> T) throws -> T {
        guard let text = request.id, let id = LetterID(text) else { throw Self.missing("id") }
        let found = try log.withState { state in state.letterIndex[id].map { body(state, $0) } }
        guard let found else { throw CommandReply.failed(.notFound, "there is no dead letter \(text)") }
        return found
    }
}
