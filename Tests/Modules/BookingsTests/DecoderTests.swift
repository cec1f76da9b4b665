import Testing

@testable import CarameloBookings

@Suite struct DecoderTests {
    /// Decodes bytes in pieces of the given size. Returns the text and the notes.
    private func decode(
        _ bytes: [UInt8], piece: Int = .max, encoding: String? = nil
    ) throws -> (text: String?, notes: [String]) {
        var decoder = try ImportDecoder(encoding: encoding)
        var rest = bytes[...]
        var text = [UInt8]()
        while !rest.isEmpty {
            text += try decoder.decode(Array(rest.prefix(piece)), isLast: false)
            rest = rest.dropFirst(piece)
        }
        text += try decoder.decode([], isLast: true)
        return (String(validating: text, as: UTF8.self), decoder.notes)
    }

    private static let name = "Inés Ñandú, 9 años"
    private static let western: [UInt8] = name.unicodeScalars.map { UInt8($0.value) }

    private func utf16(_ text: String, isLittle: Bool) -> [UInt8] {
        text.utf16.flatMap { unit in
            let bytes = [UInt8(truncatingIfNeeded: unit), UInt8(truncatingIfNeeded: unit >> 8)]
            return isLittle ? bytes : bytes.reversed()
        }
    }

    @Test(arguments: [4, 5, .max]) func detectsTheEncoding(piece: Int) throws {
        let name = Self.name
        func expect(_ bytes: [UInt8], _ note: String?) throws {
            let found = try decode(bytes, piece: piece)
            #expect(found.text == name)
            #expect(found.notes == (note.map { ["the encoding is \($0)"] } ?? []))
        }
        try expect(Array(name.utf8), nil)
        try expect([0xEF, 0xBB, 0xBF] + name.utf8, nil)
        try expect([0xFF, 0xFE] + utf16(name, isLittle: true), "UTF-16")
        try expect([0xFE, 0xFF] + utf16(name, isLittle: false), "UTF-16")
        try expect(utf16(name, isLittle: true), "UTF-16")
        try expect(utf16(name, isLittle: false), "UTF-16")
        try expect(Self.western, "Windows-1252")
    }

    /// The samples are in an MS-DOS, a Cyrillic and a Chinese encoding.
    @Test(
        arguments: [
            [0x49, 0x6E, 0x82, 0x73], [0xC8, 0xE2, 0xE0, 0xED], [0xC0, 0xEE, 0xC4, 0xC8],
        ] as [[UInt8]])
    func asksForOtherEncodings(bytes: [UInt8]) {
        #expect { try decode(bytes) } throws: { ($0 as? ImportFailure)?.message.contains("--encoding CP850") == true }
    }

    @Test func detectsMacRoman() throws {
        #expect(try decode([0x49, 0x6E, 0x8E, 0x73, 0x2C, 0x4D, 0x87, 0x6C]).text == "Inés,Mál")
    }

    /// The byte 0x92 is an apostrophe on Windows, and í on the Mac.
    @Test(arguments: ["Ana D’angelo,Sean O’connor", "O’Brien", "the client’s wife", "Martín", "Díaz"])
    func tellsApostrophesFromAccents(text: String) throws {
        let bytes = text.unicodeScalars.map { $0.isASCII ? UInt8($0.value) : 0x92 }
        #expect(try decode(bytes).text == text)
    }

    @Test func asksIfBothEncodingsArePlausible() {
        let failure = #expect(throws: ImportFailure.self) { try decode(Array("Sol".utf8) + [0x92] + "s,3".utf8) }
        #expect(failure?.questions.first?.choices.map(\.label) == ["it is 'Sol’s'", "it is 'Solís'"])
    }

    @Test func usesAnExplicitEncoding() throws {
        #expect(try decode([0x49, 0x6E, 0x82, 0x73], encoding: "CP850").text == "Inés")
        #expect(throws: ImportFailure.self) { try decode([0x49], encoding: "CP-none") }
    }

    /// An invalid byte is not replaced by a guessed letter, so that only its row is refused.
    @Test func doesNotRepairASingleInvalidByte() throws {
        #expect(try decode(Array("Inés, Jos".utf8) + [0xE9]).text == nil)
        #expect(try decode([0x81], encoding: "WINDOWS-1252").text == nil)
    }

    @Test(arguments: [1, 4, .max]) func normalizesLineEndings(piece: Int) throws {
        #expect(try decode(Array("a\r\nb\rc\nd\r\r\ne\r".utf8), piece: piece).text == "a\nb\nc\nd\n\ne\n")
    }
}
