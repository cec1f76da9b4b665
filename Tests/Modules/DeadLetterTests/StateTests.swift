import CarameloAMQP
import CarameloContract
import CarameloRuntime
import Testing

@testable import CarameloDeadLetter

/// The state is a function of the log, so these tests write logs.
@Suite struct StateTests {
    /// An in-memory log, and the state that its records produce.
    private struct TestLog {
        var state = StoreState()
        var offset = 0

        @discardableResult
        mutating func write(_ record: LogRecord) throws -> StoreState.Outcome {
            defer { offset += 1 }
            let outcome = state.apply(record, position: offset)
            return try #require(outcome)
        }

        func status(_ id: LetterID) -> LetterStatus? {
            state.letterIndex[id].map { state.letters[$0].status }
        }
    }

    private func letter(
        _ number: Int, detail: String = "at byte 7", replay: String? = nil, at second: Int = 0
    ) -> Letter {
        var message = AMQPMessage(body: Array("body \(number)".utf8))
        message.messageID = "m\(number)"
        let time = Timestamp(milliseconds: 1_790_000_000_000 + Int64(second) * 1_000).description
        message.headers = [
            FailureHeader.queue: .text("pricing.accepted"), FailureHeader.reason: .text("not_json_object"),
            FailureHeader.detail: .text(detail), FailureHeader.failedAt: .text(time),
            FailureHeader.attempts: .int(1), FailureHeader.service: .text("pricing"),
        ]
        message.headers[FailureHeader.replay] = replay.map { .text($0) }
        return Letter(message, exchange: Exchange.deadLetters, routingKey: "pricing.accepted")
    }

    private func author(_ id: String) -> Author { Author(id: id, by: "Ana", reason: "because") }

    private func pack(_ letters: [Letter]) -> [UInt8] { LetterID.pack(letters.map(\.id)) }

    private func replayRecord(_ id: String, _ letters: [Letter], maxFailures: Int = 0) -> LogRecord {
        .action(.replay, author(id), [LogRecord.Field.maxFailures: .int(Int64(maxFailures))], body: pack(letters))
    }

    @Test func aDuplicateLetterIsStoredOnce() throws {
        var log = TestLog()
        #expect(try log.write(.letter(letter(1), isRedelivered: false)).opened != nil)
        #expect(try !log.write(.letter(letter(1), isRedelivered: true)).isNew)
        #expect(try log.write(.letter(letter(2, detail: "at byte 9"), isRedelivered: false)).opened == nil)
        #expect(log.state.letters.count == 2)
        #expect(log.state.groups.count == 1)
    }

    @Test func aDiscardCountsOnceAndIsUndone() throws {
        var log = TestLog()
        let letters = (0..<3).map { letter($0) }
        for letter in letters { try log.write(.letter(letter, isRedelivered: false)) }
        let discard = LogRecord.action(.discard, author("d"), body: pack(Array(letters.prefix(2))))
        #expect(try log.write(discard).affected == 2)
        #expect(try log.write(discard).affected == 2)
        #expect(letters.map { log.status($0.id) } == [.discarded, .discarded, .open])
        #expect(log.state.groups[0].unresolved == 1)
        let undo = LogRecord.action(.undo, author("u"), [LogRecord.Field.action: .text("d")])
        #expect(try log.write(undo).affected == 2)
        #expect(try log.write(undo).affected == 2)
        let second = LogRecord.action(.undo, author("u2"), [LogRecord.Field.action: .text("d")])
        #expect(try log.write(second).refusal?.code == .wrongState)
        #expect(letters.map { log.status($0.id) } == [.open, .open, .open])
    }

    @Test func aDiscardedLetterThatFailsAgainIsReopened() throws {
        var log = TestLog()
        try log.write(.letter(letter(1), isRedelivered: false))
        try log.write(.action(.discard, author("d"), body: pack([letter(1)])))
        // The same delivery once more.
        try log.write(.letter(letter(1, at: 5), isRedelivered: true))
        #expect(log.status(letter(1).id) == .discarded)
        #expect(try log.write(.letter(letter(1, at: 9), isRedelivered: false)).opened != nil)
        #expect(log.status(letter(1).id) == .open)
    }

    @Test func editsAreUndoneOneByOne() throws {
        var log = TestLog()
        try log.write(.letter(letter(1), isRedelivered: false))
        let id: AMQPTable = [FailureHeader.letter: .text(letter(1).line.id)]
        try log.write(.action(.edit, author("e1"), id, body: [1]))
        try log.write(.action(.edit, author("e2"), id, body: [2, 2]))
        #expect(log.state.letters[0].bodyRecord == 2)
        try log.write(.action(.undo, author("u2"), [LogRecord.Field.action: .text("e2")]))
        #expect(log.state.letters[0].bodyRecord == 1)
        #expect(log.state.letters[0].bodySize == 1)
        try log.write(.action(.undo, author("u1"), [LogRecord.Field.action: .text("e1")]))
        #expect(log.state.letters[0].bodyRecord == 0)
        #expect(log.state.letters[0].bodySize == 6)
        #expect(log.state.letters[0].original == 0)
    }

    @Test("a bulk edit is an edit of each letter, under one action id")
    func changes() throws {
        var log = TestLog()
        let letters = (0..<3).map { letter($0) }
        for letter in letters { try log.write(.letter(letter, isRedelivered: false)) }
        for letter in letters {
            let named: AMQPTable = [FailureHeader.letter: .text(letter.line.id)]
            let edit = LogRecord.action(.edit, author(StoreState.edit(letter.id, of: "c")), named, body: [1])
            #expect(try log.write(edit).affected == 1)
            #expect(try log.write(edit).affected == 1)
        }
        #expect(log.state.letters.indices.allSatisfy { log.state.history($0).map(\.action) == ["c"] })
        #expect(log.state.lastAction(on: 0) == "c")
        func undo(_ action: String, _ id: String) throws -> StoreState.Outcome {
            try log.write(.action(.undo, author(id), [LogRecord.Field.action: .text(action)]))
        }
        #expect(try undo("", "u0").refusal != nil && undo("c/", "u1").refusal != nil)
        #expect(try undo(StoreState.edit(letters[0].id, of: "c"), "u2").affected == 1)
        #expect(log.state.letters.map(\.bodySize) == [6, 1, 1])
        try log.write(.action(.discard, author("d"), body: pack([letters[2]])))
        #expect(try undo("c", "u3").affected == 1)
        #expect(try undo("c", "u4").refusal?.code == .wrongState)
        #expect(log.state.letters.map(\.bodySize) == [6, 6, 1])
    }

    @Test("letters are read in chunks that fit into memory")
    func chunks() throws {
        var log = TestLog()
        for (number, size) in [100, 3 << 20, 2 << 20, 9 << 20, 1, 1].enumerated() {
            var message = AMQPMessage(body: [UInt8](repeating: 0x20, count: size))
            message.messageID = "m\(number)"
            let letter = Letter(message, exchange: "", routingKey: "q")
            try log.write(.letter(letter, isRedelivered: false))
        }
        let ids = log.state.letters.map(\.id)
        #expect((0..<6).map { log.state.chunk(of: ids.dropFirst($0)).count } == [2, 1, 1, 1, 2, 1])
        #expect(log.state.chunk(of: []).isEmpty)
        try log.write(.action(.replay, author("r"), body: LetterID.pack(ids)))
        #expect(log.state.sendableCount(of: log.state.replays[0], limit: 1_000) == 2)
        #expect(log.state.sendableCount(of: log.state.replays[0], limit: 1) == 1)
        #expect(log.state.sendableCount(of: log.state.replays[0], limit: 0) == 0)
        // Letters that are no longer open are skipped and not counted.
        try log.write(.action(.discard, author("d"), body: LetterID.pack(Array(ids.prefix(3)))))
        #expect(log.state.sendableCount(of: log.state.replays[0], limit: 1_000) == 1)
        try log.write(.action(.discard, author("d2"), body: LetterID.pack(ids)))
        #expect(log.state.sendableCount(of: log.state.replays[0], limit: 1_000) == 1)
    }

    @Test func aReplayIsStoppedByAFailure() throws {
        var log = TestLog()
        let letters = (0..<4).map { letter($0) }
        for letter in letters { try log.write(.letter(letter, isRedelivered: false)) }
        #expect(try log.write(replayRecord("r", letters)).next?.number == 0)
        #expect(try log.write(.step(.init(replay: "r", number: 0), count: 1)).refusal == nil)
        #expect(log.state.replays[0].lastSent == [letters[0].id])
        // Another replica takes the same step.
        #expect(try log.write(.step(.init(replay: "r", number: 0), count: 1)).refusal != nil)
        #expect(try log.write(.replayed(letters[0].line.id, in: "r")).next?.number == 1)
        try log.write(.step(.init(replay: "r", number: 1), count: 2))
        #expect(log.state.replays[0].next == nil)
        try log.write(.letter(letter(1, replay: "r", at: 9), isRedelivered: false))
        try log.write(.letter(letter(1, replay: "r", at: 9), isRedelivered: true))
        #expect(try log.write(.replayed(letters[2].line.id, in: "r")).next == nil)
        #expect(letters.map { log.status($0.id) } == [.replayed, .open, .replayed, .open])
        let replay = log.state.replays[0].report
        #expect([replay.sent, replay.succeeded, replay.failed] == [3, 2, 1])
        #expect(replay.state == .stopped)
        let resume = LogRecord.action(.resume, author("go"), [FailureHeader.replay: .text("r")])
        #expect(try log.write(resume).next?.number == 2)
        try log.write(.step(.init(replay: "r", number: 2), count: 5))
        try log.write(.replayed(letters[3].line.id, in: "r"))
        #expect(log.state.replays[0].report.state == .finished)
    }

    @Test func aSuccessOverridesTheFailureOfADuplicate() throws {
        var log = TestLog()
        try log.write(.letter(letter(1), isRedelivered: false))
        try log.write(replayRecord("r", [letter(1)], maxFailures: 5))
        try log.write(.step(.init(replay: "r", number: 0), count: 1))
        try log.write(.letter(letter(1, replay: "r", at: 9), isRedelivered: false))
        try log.write(.replayed(letter(1).line.id, in: "r"))
        try log.write(.replayed(letter(1).line.id, in: "r"))
        #expect(log.status(letter(1).id) == .replayed)
        let replay = log.state.replays[0].report
        #expect([replay.succeeded, replay.failed] == [1, 0])
        #expect(replay.state == .finished)
    }

    private func lost(before step: Int) -> LogRecord {
        .lost(before: .init(replay: "r", number: step), reason: "silence")
    }

    @Test func timedOutLettersAreReopenedAndLateResultsCount() throws {
        var log = TestLog()
        let letters = (0..<4).map { letter($0) }
        for letter in letters { try log.write(.letter(letter, isRedelivered: false)) }
        try log.write(replayRecord("r", letters))
        try log.write(.step(.init(replay: "r", number: 0), count: 1))
        // The timeout is ignored, because its step has run meanwhile.
        #expect(try log.write(lost(before: 0)).affected == 0)
        try log.write(.replayed(letters[0].line.id, in: "r"))
        try log.write(.step(.init(replay: "r", number: 1), count: 3))
        #expect(try log.write(lost(before: 2)).affected == 3)
        // Another replica detects the same timeout.
        #expect(try log.write(lost(before: 2)).affected == 0)
        #expect(letters.map { log.status($0.id) } == [.replayed, .open, .open, .open])
        #expect(log.state.replays[0].report.state == .stopped)
        #expect(log.state.replays[0].report.note == "3 had no result: silence")
        #expect(log.state.history(1).last?.reason == "silence")
        #expect(log.state.groups[0].unresolved == 3)
        // The results arrive after the timeout.
        try log.write(.replayed(letters[1].line.id, in: "r"))
        try log.write(.letter(letter(2, replay: "r", at: 9), isRedelivered: false))
        #expect(letters.map { log.status($0.id) } == [.replayed, .replayed, .open, .open])
        #expect([log.state.replays[0].report.succeeded, log.state.replays[0].report.failed] == [2, 2])
        #expect(log.state.history(2).last?.kind == "failed")
    }

    @Test func pagingSurvivesTheExpiryOfLetters() throws {
        var log = TestLog()
        let letters = (0..<9).map { letter($0) }
        for letter in letters { try log.write(.letter(letter, isRedelivered: false)) }
        let all = LetterSelection()
        func ids(_ range: some Sequence<Int>) -> [LetterID] { range.map { letters[$0].id } }
        let latest = log.state.scan(all, back: nil, limit: 3)
        let earliest = log.state.scan(all, limit: 3)
        #expect(latest.found == ids([8, 7, 6]) && earliest.found == ids(0..<3))
        try log.write(.action(.discard, author("d"), body: pack([letters[1], letters[4], letters[7]])))
        #expect(log.state.expire(resolvedBefore: .now.advanced(bySeconds: 60)) == 3)
        #expect(log.state.scan(all, back: latest.next, limit: 9).found == ids([5, 3, 2, 0]))
        #expect(log.state.scan(all, from: earliest.next ?? 0).found == ids([3, 5, 6, 8]))
        #expect(log.state.scan(all, back: nil, limit: 6).next == nil)
    }

    @Test func lettersThatAreNoLongerOpenAreSkipped() throws {
        var log = TestLog()
        let letters = (0..<3).map { letter($0) }
        for letter in letters { try log.write(.letter(letter, isRedelivered: false)) }
        try log.write(replayRecord("r", letters))
        try log.write(.action(.discard, author("d"), body: pack([letters[0], letters[2]])))
        try log.write(.step(.init(replay: "r", number: 0), count: 500))
        #expect(log.state.replays[0].lastSent == [letters[1].id])
        try log.write(.replayed(letters[1].line.id, in: "r"))
        #expect(log.state.replays[0].report.state == .finished)
    }

    @Test func onlyResolvedLettersExpire() throws {
        var log = TestLog()
        let letters = (0..<4).map { letter($0) }
        for letter in letters { try log.write(.letter(letter, isRedelivered: false)) }
        try log.write(.action(.discard, author("d"), body: pack([letters[0]])))
        let id: AMQPTable = [FailureHeader.letter: .text(letters[2].line.id)]
        try log.write(.action(.edit, author("e"), id, body: [1]))
        #expect(log.state.expire(resolvedBefore: .now.advanced(bySeconds: -60)) == 0)
        #expect(log.state.expire(resolvedBefore: .now.advanced(bySeconds: 60)) == 1)
        #expect(letters.map { log.status($0.id) } == [nil, .open, .open, .open])
        #expect(log.state.history(1).map(\.kind) == ["edited"])
        #expect(log.state.scan(LetterSelection()).found.count == 3)
        // The actions on the remaining letters are kept, and can be undone.
        #expect(try log.write(.action(.undo, author("u"), [LogRecord.Field.action: .text("e")])).affected == 1)
        #expect(try log.write(.action(.undo, author("v"), [LogRecord.Field.action: .text("d")])).refusal != nil)
    }

    @Test func eachFilterSelectsTheMatchingLetters() throws {
        var log = TestLog()
        for number in 0..<20 {
            let detail = number < 5 ? "flight AV\(number)00 is full" : "no answer"
            try log.write(.letter(letter(number, detail: detail, at: number), isRedelivered: false))
        }
        func count(_ change: (inout LetterSelection) -> Void) -> Int {
            var selection = LetterSelection()
            change(&selection)
            return log.state.scan(selection).found.count
        }
        #expect(count { _ in } == 20)
        #expect(count { $0.queue = "pricing.accepted" } == 20)
        #expect(count { $0.queue = "elsewhere" } == 0)
        #expect(count { $0.contains = "is full" } == 5)
        #expect(count { $0.contains = "body 1" } == 11)
        #expect(count { $0.since = letter(0, at: 18).line.at } == 2)
        #expect(count { $0.until = letter(0, at: 18).line.at } == 18)
        #expect(count { $0.group = log.state.groups[1].id.description } == 15)
        #expect(count { $0.status = .discarded } == 0)
        #expect(log.state.groups.count == 2)
    }
}
