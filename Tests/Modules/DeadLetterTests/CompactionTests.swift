import CarameloAMQP
import CarameloContract
import CarameloRandom
import CarameloRuntime
import Testing

@testable import CarameloDeadLetter

/// Tests that loading a snapshot in another generation produces the same state.
@Suite struct CompactionTests {
    /// An in-memory stream, and the state that was built from it.
    private struct Stream {
        var state: StoreState
        var messages: [Int: AMQPMessage] = [:]
        var next: Int
        /// Whether it is a stream of format 1.
        var isFormat1: Bool
        private var entries = RecordAssembler()

        init(_ generation: LogGeneration = LogGeneration(after: ""), isFormat1: Bool = false) {
            state = StoreState(generation)
            next = generation.base
            self.isFormat1 = isFormat1
        }

        @discardableResult
        mutating func write(_ record: LogRecord) -> StoreState.Outcome? {
            var outcome: StoreState.Outcome?
            for message in isFormat1 ? [record.asReleased] : EncodedRecord(record).messages {
                if let (read, start) = entries.add(message, at: next) {
                    messages[next] = read.message
                    outcome = state.apply(read, position: next, start: start)
                }
                next += 1
            }
            return outcome
        }

        /// The generation after a compaction.
        mutating func compacted(resolvedBefore time: Timestamp) throws -> Stream {
            write(.seal(before: time))
            var generation = LogGeneration(after: state.generation.queue)
            generation.base = try #require(state.end)
            var other = Stream(generation)
            for record in state.copyOfActivities(state.activities.indices, snapshotID: "")
                + state.copyOfReplays(snapshotID: "")
            { other.write(record) }
            for number in state.letters.indices {
                for record in state.copy(of: number).records(messages, snapshotID: "") { other.write(record) }
            }
            return other
        }

        /// Describes the letters as operators see them, including their bodies.
        func description(excluding others: Set<LetterID>) throws -> [String] {
            try state.letters.indices.filter { !others.contains(state.letters[$0].id) }.map { number in
                let entry = state.letters[number]
                let message = try #require(messages[entry.message])
                let bodies = [entry.bodyRecord, entry.original].map {
                    messages[$0].map { AMQPMessage(body: $0.body).fingerprint }
                }
                return "\(state.line(number)) \(state.history(number)) \(entry.resolvedAt) \(bodies) "
                    + "\(message.headers.sorted { $0.key < $1.key }) \(entry.replay < 0 ? "" : state.replays[Int(entry.replay)].id)"
            }
        }

        /// Describes the whole observable state.
        func description() throws -> [String] {
            try state.letters.indices.flatMap { number in
                let entry = state.letters[number]
                let message = try #require(messages[entry.message])
                let body = try #require(messages[entry.bodyRecord]?.body)
                let kept = entry.body.map { Array(state.bodies[$0]) == body } ?? true
                return [
                    "\(state.line(number))", "\(state.history(number))",
                    "\(entry.position) \(entry.resolvedAt) \(kept)",
                    "\(entry.replay) \(entry.originalSize)", "\(message.headers.sorted { $0.key < $1.key })",
                    "\(body.count) \(AMQPMessage(body: body).fingerprint)",
                    "\(AMQPMessage(body: messages[entry.original]?.body ?? []).fingerprint)",
                    "\(message.messageID ?? "")",
                ]
            }
                + state.replays.map { "\($0)" } + state.activityIndex.map { "\($0) \($1)" }.sorted()
                + state.groups.filter { $0.unresolved > 0 }.map { group in
                    "\(group.id) \(group.unresolved) \(state.letterIndex[group.openedBy] == nil ? "-" : "\(group.openedBy)")"
                }.sorted()
        }
    }

    private static let start: Int64 = 1_790_000_000_000
    private static let filling = [UInt8](repeating: 0xff, count: 300_000)

    private func letter(_ number: Int, replay: String? = nil, at second: Int, body: [UInt8]) -> Letter {
        var message = AMQPMessage(body: body)
        message.messageID = "m\(number)"
        message.headers = [
            FailureHeader.queue: .text("pricing.accepted"), FailureHeader.reason: .text("reason \(number % 3)"),
            FailureHeader.detail: .text("it failed, \(second)"), FailureHeader.attempts: .int(1),
            FailureHeader.failedAt: .text(Timestamp(milliseconds: Self.start + Int64(second) * 1_000).description),
            FailureHeader.service: .text("pricing"), "list": .array([.int(1), .void]),
        ]
        message.headers[FailureHeader.letter] = .text(LetterID(bits: UInt64(number) + 77).description)
        message.headers[FailureHeader.replay] = replay.map { .text($0) }
        return Letter(message, exchange: Exchange.deadLetters, routingKey: "pricing.accepted")
    }

    /// Returns a random operator action, replay event or arriving letter.
    private func randomRecord(_ step: Int, _ state: StoreState, _ random: inout some RandomNumberGenerator) -> LogRecord
    {
        let author = Author(id: "a\(step)", by: "Ana", reason: "because")
        let some = state.letters.shuffled(using: &random).prefix(.random(in: 1...6, using: &random)).map(\.id)
        let id = some.first ?? LetterID(bits: 77)
        let replay = state.replays.randomElement(using: &random)
        let named: AMQPTable = [FailureHeader.letter: .text(id.description)]
        let body = [UInt8]("body \(step)".utf8) + Self.filling.prefix(step % 7 == 0 ? 9_000 : step % 50 == 1 ? .max : 0)
        switch Int.random(in: 0...11, using: &random) {
        case 0: return .action(.discard, author, body: LetterID.pack(some))
        case 1: return .action(.edit, author, named, body: body)
        case 2:
            let action = state.activityIndex.keys.sorted().randomElement(using: &random) ?? ""
            return .action(.undo, author, [LogRecord.Field.action: .text(action)])
        case 3: return .action(.replay, author, [LogRecord.Field.maxFailures: .int(2)], body: LetterID.pack(some))
        case 4, 5, 6:
            guard let replay else { break }
            return .step(.init(replay: replay.id, number: replay.step), count: 3)
        case 7, 8:
            guard let replay, let sent = replay.lastSent.randomElement(using: &random) else { break }
            return .replayed(sent.description, in: replay.id)
        case 9:
            guard let replay, let sent = replay.lastSent.randomElement(using: &random) else { break }
            let number = Int(sent.bits) - 77
            return .letter(letter(number, replay: replay.id, at: step, body: body), isRedelivered: false)
        case 10:
            guard let replay else { break }
            return .action(.resume, author, [FailureHeader.replay: .text(replay.id)])
        default: break
        }
        return .letter(
            letter(.random(in: 0..<60, using: &random), at: step, body: body), isRedelivered: false)
    }

    @Test("a letter keeps its login after a compaction by 0.4, whose snapshots lack the login")
    func login() throws {
        var message = letter(1, at: 0, body: []).message
        message.userID = "shop-7"
        var stream = Stream()
        stream.write(.letter(Letter(message, exchange: Exchange.deadLetters, routingKey: "q"), isRedelivered: false))
        #expect(stream.state.line(0).login == "shop-7")
        stream.state.letters[0].login = stream.state.names.intern("")
        #expect(try stream.compacted(resolvedBefore: .earliest).state.line(0).login == "shop-7")
    }

    @Test(
        "a compacted state is the same, and later records have the same effect", arguments: 1...60)
    func expensiveSameState(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var stream = Stream(isFormat1: seed.isMultiple(of: 2))
        for step in 0..<200 { stream.write(randomRecord(step, stream.state, &random)) }
        // No letter expires in this compaction.
        var other = try stream.compacted(resolvedBefore: .earliest)
        #expect(try other.description() == stream.description())
        // Remove the seal, so that both streams accept the same further records.
        stream.state.end = nil
        for step in 200..<300 {
            let record = randomRecord(step, stream.state, &random)
            stream.isFormat1 = false
            stream.next = max(stream.next, other.next)
            other.next = stream.next
            let outcome = "\(stream.write(record) as Any)"
            #expect("\(other.write(record) as Any)" == outcome)
        }
        #expect(try other.description() == stream.description())
        // A second compaction drops all resolved letters.
        let open = other.state.letters.filter { !$0.status.isResolved }.map(\.id)
        let third = try other.compacted(resolvedBefore: .latest)
        #expect(third.state.letters.map(\.id) == open)
        #expect(try third.description() == other.description())
    }

    @Test("a migration into a non-empty log adds each missing letter exactly once", arguments: 61...90)
    func expensiveMerge(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var stream = Stream(isFormat1: seed.isMultiple(of: 2))
        var other = Stream()
        for step in 0..<200 { stream.write(randomRecord(step, stream.state, &random)) }
        for step in 200..<230 { other.write(randomRecord(step, other.state, &random)) }
        let before = try other.description(excluding: [])
        let known = Set(other.state.letters.map(\.id))
        // Markers interleave with every copy, and the first two copies stop early.
        for (snapshotID, count) in [("one", 9), ("two", 40), ("three", Int.max), ("four", Int.max)] {
            for record in stream.state.copyOfActivities(stream.state.activities.indices, snapshotID: snapshotID)
                + stream.state.copyOfReplays(snapshotID: snapshotID)
            {
                other.write(record)
            }
            var records = stream.state.letters.indices.flatMap {
                stream.state.copy(of: $0).records(stream.messages, snapshotID: snapshotID)
            }
            records.removeLast(max(0, records.count - count))
            for record in records {
                other.write(record)
                other.write(LogRecord(.marker))
            }
        }
        #expect(Set(other.state.letters.map(\.id)) == known.union(stream.state.letters.map(\.id)))
        #expect(other.state.letters.count == other.state.letterIndex.count)
        #expect(other.state.letters.map(\.position) == other.state.letters.map(\.position).sorted())
        #expect(try other.description(excluding: Set(other.state.letters.map(\.id)).subtracting(known)) == before)
        #expect(try other.description(excluding: known) == stream.description(excluding: known))
    }

    @Test("a letter's snapshot has the field names that released stores have")
    func storedNames() throws {
        let snapshot = StoreState.LetterSnapshot(
            line: LetterLine(), position: 7, originalSize: 1, resolvedAt: .now, replay: -1, history: [0], opener: "",
            edits: [.init(activity: 0, part: 1)])
        let json = JSON.encode(snapshot)
        #expect(
            Set(try JSON.object(json, limit: .max).names) == [
                "line", "place", "originalSize", "resolvedAt", "replay", "history", "opener", "original", "edits",
            ])
        #expect(String(decoding: json, as: UTF8.self).contains(#""edits":[{"act":0,"part":1}]"#))
    }

    @Test func recordsAfterTheSealAreIgnored() throws {
        var stream = Stream()
        stream.write(.letter(letter(1, at: 1, body: [1]), isRedelivered: false))
        stream.write(.seal(before: .earliest))
        #expect(stream.write(.letter(letter(2, at: 2, body: [2]), isRedelivered: false)) == nil)
        let discard = LogRecord.action(
            .discard, Author(id: "d", by: "Ana", reason: "because"), body: LetterID.pack(stream.state.letters.map(\.id))
        )
        #expect(stream.write(discard) == nil)
        #expect(stream.write(.seal(before: .latest)) == nil)
        #expect(stream.state.letters.map(\.status) == [.open])
        #expect(stream.state.end == 2)
    }
}
