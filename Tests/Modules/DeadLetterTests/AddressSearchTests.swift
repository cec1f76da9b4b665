import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloDeadLetter

@Suite("Erasure in dead letters")
struct AddressSearchTests {
    private let ana = PersonMatcher("Ana@example.com")
    private static let json = #"{"passenger_name": "Ana", "email": "ana@example.com"}"#

    @Test(
        "finds an address in any spelling",
        arguments: [
            json, "ANA@EXAMPLE.COM", "550 5.1.1 <ana@example.com>: no such user", "Write to ana@example.com.",
            "'ana@example.com'", "b'ana@example.com'", "to=x&email=ana%40example.com&y", "mailto:ana@example.com",
            #"{"email": "\u0041na\u0040example\u002ecom"}"#, #""{\"email\": \"ana\\u0040example.com\"}""#,
            #"{"text": "Hola,\nana@example.com\nadiós"}"#, #"{"email": "ana@example.com"#, "«ana@example.com»",
            #""{\u0022email\u0022:\u0022ana@example.com\u0022}""#, "juliana@example.com;ana@example.com",
        ])
    func spellings(text: String) { #expect(ana.occurs(in: Array(text.utf8))) }

    @Test(
        "does not match a longer address",
        arguments: [
            "juliana@example.com", "maria.ana@example.com", "x+ana@example.com", "x_ana@example.com",
            "o'ana@example.com", "mañana@example.com", "ana@example.com.co", "ana@example.community",
            "ana@example.com-mail.net", #"ma\u00f1ana@example.com"#, #"ana@example.com\u002Eco"#,
            "x%2Bana%40example.com", "ana@example.co", "",
        ])
    func others(text: String) { #expect(!ana.occurs(in: Array(text.utf8))) }

    @Test("finds an address in any packaging, even if the packaging is oversized or truncated")
    func packaging() async throws {
        for (text, shouldMatch) in [(Self.json, true), (Self.json.replacing("\"ana@", with: "\"juliana@"), false)] {
            let bytes = Array(text.utf8)
            let gzip = try await python("gzip.compress(text)", text)
            let bodies: [String: [UInt8]] = [
                "gzip": gzip,
                "cut off": Array(gzip.dropLast(8)),
                "too large": try await python("gzip.compress(b' ' * 200000 + text)", text),
                "deflate": try await python("zlib.compress(text)", text),
                "raw deflate": try await python("zlib.compress(text)[2:-4]", text),
                "UTF-16": try await python("text.decode().encode('utf-16')", text),
                "UTF-16, big-endian": try await python("text.decode().encode('utf-16-be')", text),
                "base64 in lines": try await python("base64.encodebytes(b' ' * 15 + text)", text),
                "base64 in a field": Array(#"{"payload": "\#(Base64.encode(gzip))"}"#.utf8),
                "Buffer": Array(#"{"type": "Buffer", "data": \#(bytes)}"#.utf8),
                "AMQP 1.0": [0x00, 0x53, 0x77, 0xA0, UInt8(gzip.count)] + gzip,
            ]
            for (name, body) in bodies { #expect(ana.occurs(in: body) == shouldMatch, "\(name)") }
        }
    }

    @Test("compares letters outside ASCII in lower case, in any encoding")
    func beyondASCII() {
        let text = "to: ÑANDÚ@example.com"
        let bodies = [
            Array(text.utf8), text.unicodeScalars.map { UInt8($0.value) }, Array(#"\u00d1and\u00fa@example.com"#.utf8),
        ]
        for body in bodies { #expect(PersonMatcher("ñandú@example.com").occurs(in: body)) }
        #expect(!ana.occurs(in: "mañana@example.com".unicodeScalars.map { UInt8($0.value) }))
    }

    @Test("finds an erased booking by its whole id, in a packed body or a message id")
    func bookings() async throws {
        let person = PersonMatcher("an.address.that.is.longer.than.the.body@example.com", bookings: ["r.1", "30"])
        let texts = [#"{"requestId": "r.1"}"#: true, #"{"request_id": "r.10", "passenger_age": 30}"#: false]
        for (text, shouldMatch) in texts {
            let packed = try await python("base64.b64encode(gzip.compress(text))", text)
            #expect(person.occurs(in: Array(text.utf8)) == shouldMatch && person.occurs(in: packed) == shouldMatch)
        }
        for (id, shouldMatch) in ["r.1.confirmed": true, "r.1.changed.2": true, "r.1.2.confirmed": false] {
            var message = AMQPMessage(body: [])
            message.messageID = id
            #expect(person.occurs(in: message) == shouldMatch, "\(id)")
        }
    }

    @Test("searches properties and nested headers")
    func headers() {
        var message = AMQPMessage(body: [])
        #expect(!ana.occurs(in: message))
        message.headers = ["users": .array([.table(["mail": .bytes(Array("ana@example.com".utf8))])])]
        #expect(ana.occurs(in: message))
        message.headers = [:]
        message.correlationID = "ana@example.com"
        #expect(ana.occurs(in: message))
    }

    @Test("lists every version of a letter, and drops a purged letter at the next compaction")
    func versions() throws {
        let letters = ["first", "second"].map {
            Letter(AMQPMessage(body: Array($0.utf8)), exchange: "", routingKey: "q")
        }
        let first: AMQPTable = [FailureHeader.letter: .text(letters[0].id.description)]
        let ids = LetterID.pack([letters[0].id])
        func author(_ id: String) -> Author { Author(id: id, by: "Eva", reason: "why " + id) }
        let records: [LogRecord] = [
            .letter(letters[0], isRedelivered: false), .letter(letters[1], isRedelivered: false),
            .action(.edit, author("a"), first, body: [1]), .action(.edit, author("b"), first, body: [2]),
            .action(.undo, author("c"), [LogRecord.Field.action: .text("b")]),
            .action(.discard, author("d"), body: ids),
        ]
        var state = StoreState()
        for (offset, record) in records.enumerated() { _ = state.apply(record, position: offset) }
        let versions = state.versions(from: 0).letters
        #expect(versions.map(\.records) == [[0, 2, 3], [1]])
        #expect(versions[0].texts.contains("why d"))
        #expect(state.openLetters.count == 1 && state.openLetters.oldest == letters[1].id.description)
        #expect(!state.hasPurged)

        _ = state.apply(.action(.discard, author("e"), [LogRecord.Field.isPurge: .bool(true)], body: ids), position: 6)
        let undone = state.apply(.action(.undo, author("f"), [LogRecord.Field.action: .text("e")]), position: 7)
        #expect(undone?.refusal != nil && state.hasPurged)
        _ = state.apply(.seal(before: Timestamp.now.advanced(bySeconds: -90 * 86_400)), position: 8)
        #expect(state.letters.map(\.id) == [letters[1].id] && state.activities.isEmpty)
    }

    @Test("truncates the lists of a reply to fit into a message, and names the truncated lists")
    func cut() throws {
        let ids = (1000..<1250).map { String(repeating: "x", count: 60) + "\($0)" }
        var person = CustomerForgotten(email: "ana@example.com", bookings: 313)
        person.emptied = ids + ids.prefix(63)
        person.upcoming = ids
        person.pending = ids
        let long = try JSON.object(
            JSON.encode(ErasureReply(person, purged: 0, letters: (0..<1_500).map { LetterID(bits: $0) })))
        #expect(long["cut"]?.array?.compactMap(\.string) == ["letters", "upcoming", "pending"])
        person.upcoming = []
        person.pending = ["r-1"]
        let short = try JSON.object(JSON.encode(ErasureReply(person, purged: 0, letters: [])))
        #expect(short["cut"] == nil && short["pending"]?.array?.count == 1 && short["upcoming"]?.array?.count == 0)
        #expect(short["request_ids"] == nil, "a waiting erasure of release 1.4 has no author")
        (person.emptied, person.by) = (["r-2"], "operator")
        let partial = try JSON.object(JSON.encode(ErasureReply(person, purged: 0, letters: [])))
        #expect(partial["cut"]?.array?.compactMap(\.string) == ["letters", "request_ids"])
        #expect(partial["request_ids"]?.array?.count == 1)
    }

    @Test(
        "names the booking that a letter is about",
        arguments: [
            (#"{"request_id": "r-1", "passenger_age": "x"}"#, "r-1"), (#"{"requestId": "r-2"}"#, "r-2"),
            (#""{\"request_id\": \"r-3\"}""#, "r-3"), (#"{"request_id": "<b>"}"#, nil), ("r-4", nil),
        ] as [(String, String?)])
    func booking(body: String, requestID: String?) { #expect(LetterAPI.requestID(in: Array(body.utf8)) == requestID) }

    /// Evaluates a Python expression in which `text` is bound, and returns the resulting bytes.
    private func python(_ expression: String, _ text: String) async throws -> [UInt8] {
        let program = """
            import base64, gzip, sys, zlib
            text = sys.argv[1].encode()
            print(base64.b64encode(\(expression)).decode(), end="")
            """
        return try #require(Base64.decode(try await run("/usr/bin/python3", ["-c", program, text]).output))
    }
}
