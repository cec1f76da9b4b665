import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Foundation
import Testing

@testable import CarameloDeadLetter

/// Tests the encoding of log records as stream messages.
@Suite struct RecordTests {
    /// Returns a message with every AMQP property and header type, including types that streams do not preserve.
    private func message(_ body: [UInt8]) -> AMQPMessage {
        var message = AMQPMessage(body: body)
        message.contentType = "text/plain"
        message.contentEncoding = "gzip"
        message.correlationID = "c"
        message.replyTo = "r"
        message.messageID = "urn:uuid:3f0c1c5e-1a2b-4c3d-8e9f-001122334455"
        message.type = "amqp-1.0"
        message.appID = "\u{10FFFF}"
        message.expiration = "5"
        message.userID = "guest"
        message.timestamp = .max
        message.priority = 255
        message.isPersistent = false
        message.headers = [
            "bool": .bool(false), "int": .int(.min), "double": .double(-.infinity), "text": .text("ñ\u{10FF80}\0"),
            "bytes": .bytes([0xff, 0]), "time": .timestamp(.max), "decimal": .decimal(scale: 255, value: .max),
            "table": .table(["": .table([:]), "a": .array([.void, .array([]), .text("")])]), "void": .void,
            "x-amqp-1.0-properties": .text("?"), "caramelo-record": .text("seal"),
        ]
        return message
    }

    private func read(_ messages: [AMQPMessage], _ reader: inout RecordAssembler, at offset: Int = 0) -> [LogRecord] {
        messages.enumerated().compactMap { index, message in reader.add(message, at: offset + index)?.record }
    }

    @Test(
        "a message of any size survives a round trip with all its properties and headers",
        arguments: [0, 1, 130_000, 700_000])
    func whole(size: Int) throws {
        let record = LogRecord(
            kind: .letter, id: "r", message: message([UInt8](repeating: 0xfe, count: size)), isRedelivered: true)
        let stored = EncodedRecord(record).messages
        // The stored messages have nothing that a broker would convert, and are small enough for every broker.
        #expect(stored.allSatisfy { $0 == AMQPMessage(body: $0.body) && $0.body.count < 130_000 })
        var reader = RecordAssembler()
        let found = try #require(read(stored, &reader).first)
        #expect(found.message == record.message)
        #expect(found.kind == .letter && found.id == "r" && found.isRedelivered)
    }

    @Test func piecesOfSeveralRecordsMayInterleave() throws {
        let entries = (0..<3).map { number in
            let message = message([UInt8](repeating: UInt8(number), count: 300_000))
            return EncodedRecord(LogRecord(kind: .part, id: "\(number)", message: message)).messages
        }
        var reader = RecordAssembler()
        var found: [LogRecord] = []
        for number in entries[0].indices {
            // The first record's writer dies after two pieces.
            for entry in entries.dropFirst(number < 2 ? 0 : 1) { found += read([entry[number]], &reader, at: number) }
        }
        #expect(found.map(\.id) == ["1", "2"])
        #expect(found.map(\.message.body.count) == [300_000, 300_000])
        // A record is also dropped if it continues after a long gap, or if its first piece was not read.
        #expect(read(Array(entries[0][2...]), &reader, at: 20_000).isEmpty)
        #expect(read(Array(entries[1][1...]), &reader, at: 20_000).isEmpty)
    }

    @Test func unknownAndTruncatedRecordsAreIgnored() {
        var reader = RecordAssembler()
        var unknown = AMQPMessage()
        unknown.headers["caramelo-record"] = .text("of the future")
        let whole = EncodedRecord(LogRecord(kind: .letter, id: "r", message: message([1]))).messages[0].body
        let cut = (0..<whole.count - 1).map { AMQPMessage(body: Array(whole.prefix($0))) }
        #expect(read([unknown, AMQPMessage(), AMQPMessage(body: [3, 69])] + cut, &reader).isEmpty)
    }

    @Test("a record of format 1 is read as RabbitMQ 3.10 and 3.13.0 deliver it")
    func format1() throws {
        var message = message([1, 2])
        message.headers = ["theirs": .array([.double(.infinity), .void]), "b": .bytes([1]), "by": .text("Ana")]
        message.headers[FailureHeader.detail] = .text(String(repeating: "long ", count: 100))
        let record = LogRecord(kind: .letter, id: "r", message: message, isRedelivered: true)
        var stored = record.asReleased
        stored.headers["x-stream-offset"] = .int(7)
        var changed = stored
        for (name, value) in stored.headers {
            if let text = value.text, text.utf8.count > 255 { changed.headers[name] = .bytes(Array(text.utf8)) }
        }
        var reader = RecordAssembler()
        for delivered in [stored, changed] {
            let found = try #require(read([delivered], &reader).first)
            #expect(found.message == message)
            #expect(found.kind == .letter && found.id == "r" && found.isRedelivered)
        }
    }
}

/// Tests the reading of stores that were written in format 1, as RabbitMQ 3 and 4 deliver them.
@Suite struct ReleasedStoreTests {
    private func lines(_ file: String) throws -> [String] {
        let text = try String(contentsOf: projectFile("Tests/Fixtures/DeadLetters/" + file), encoding: .utf8)
        return text.split(separator: "\n").map(String.init)
    }

    @Test("a format 1 store has the same letters after an upgrade of the broker", arguments: ["3.10.8", "4.0.5"])
    func released(version: String) throws {
        var state = StoreState()
        var reader = RecordAssembler()
        for (offset, line) in try lines("format1-\(version).txt").enumerated() {
            let bytes = try #require(Base64.decode(line))
            let recorded = try #require(LogRecord(format2: bytes[...]))
            let taken = reader.add(recorded.message, at: offset)
            let (record, start) = try #require(taken)
            _ = state.apply(record, position: offset, start: start)
            if record.message.messageID == "m1" {
                #expect(record.message.type == "booking.request" && record.message.appID == "shop")
                #expect(record.message.headers["nothing"] == .void)
                #expect(
                    record.message.headers.keys.allSatisfy { !$0.hasPrefix("x-basic") && !$0.hasPrefix("x-stream") })
            }
            if record.message.messageID == "m3" { #expect(record.message.type == "amqp-1.0") }
        }
        let found = state.letters.indices.reversed().map { number in
            var line = state.line(number)
            line.bytes = state.letters[number].body.map { Array(state.bodies[$0]) }
            return line
        }
        let expected = try lines("letters.jsonl").map { try JSON.decode(LetterLine.self, from: Array($0.utf8)) }
        #expect(found.map(\.id) == expected.map(\.id))
        for (line, expected) in zip(found, expected) where expected.size <= Slab.maxSize { #expect(line == expected) }
    }

    @Test func theRegistryIsReadAfterAnUpgradeOfTheBroker() {
        func entry(_ kind: String, _ generation: LogGeneration, isOld: Bool) -> AMQPMessage {
            var entry = AMQPMessage(body: JSON.encode(generation))
            if isOld { entry.headers["x-basic-type"] = .text(kind) } else { entry.type = kind }
            return entry
        }
        let first = LogGeneration(after: "")
        let second = LogGeneration(after: first.queue)
        var registry = GenerationRegistry()
        for generation in [first, second] {
            for kind in ["begun", "complete"] { registry.apply(entry(kind, generation, isOld: true)) }
        }
        #expect(registry.current == second)
        // An earlier release can't read these entries, and starts a new log.
        let other = LogGeneration(after: "")
        for kind in ["begun", "complete"] { registry.apply(entry(kind, other, isOld: false)) }
        #expect(registry.current == other)
        #expect(registry.orphaned == second)
        registry.apply(entry("complete", LogGeneration(after: ""), isOld: false))
        #expect(registry.current == other)
        let next = LogGeneration(after: other.queue)
        registry.apply(entry("complete", next, isOld: false))
        #expect(registry.current == next)
        #expect(registry.orphaned == second)
    }
}
