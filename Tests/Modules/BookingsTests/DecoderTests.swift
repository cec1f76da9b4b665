import Foundation
import Testing

@testable import CarameloBookings

@Suite struct DecoderTests {
    private static let names = "Ñáñez,Lecœur,D’angelo,Žofia\u{a0}Novák"

    /// Decodes bytes in pieces of the given size.
    private func decode(_ bytes: some Sequence<UInt8>, piece: Int = .max, encoding: String? = nil) throws -> String {
        var rest = Array(bytes)[...]
        var decoder = try ImportDecoder(start: Array(rest), encoding: encoding)
        var text = [UInt8]()
        while !rest.isEmpty {
            text += try decoder.decode(Array(rest.prefix(piece)), isLast: false)
            rest = rest.dropFirst(piece)
        }
        return String(decoding: try text + decoder.decode([], isLast: true), as: UTF8.self)
    }

    private func bytes(_ text: String, _ encoding: String.Encoding) throws -> Data {
        try #require(text.data(using: encoding))
    }

    @Test(arguments: [1, 5, .max]) func followsTheByteOrderMark(piece: Int) throws {
        #expect(try decode(Self.names.utf8, piece: piece) == Self.names)
        for encoding in [String.Encoding.utf8, .utf16LittleEndian, .utf16BigEndian] {
            let marked = try bytes("x\u{feff}" + Self.names, encoding).dropFirst(encoding == .utf8 ? 1 : 2)
            #expect(try decode(marked, piece: piece, encoding: "windows-1252") == Self.names)
        }
    }

    @Test func usesAnExplicitEncoding() throws {
        #expect(try decode(bytes(Self.names, .windowsCP1252), encoding: "windows-1252") == Self.names)
        #expect(try decode([0x49, 0x6E, 0x82, 0x73], encoding: "CP850") == "Inés")
        #expect(throws: ImportFailure.self) { try decode([0x49], encoding: "CP-none") }
        #expect(throws: ImportFailure.self) { try decode([0x81], encoding: "windows-1252") }
    }

    @Test(arguments: [1, .max], ["Lecœur,9", "Ñáñez", "José"])
    func namesTheFirstInvalidLine(piece: Int, name: String) throws {
        let text = try Array("Nombre\r\nInés\r\n".utf8) + bytes(name, .windowsCP1252)
        let message = #expect(throws: ImportFailure.self) { try decode(text, piece: piece) }?.message ?? ""
        #expect(message.hasPrefix("line 3 is not valid UTF-8") && message.contains("--encoding windows-1252"))
    }

    @Test func adviceShowsEachReading() throws {
        let macRoman = Array("Nombre;Edad\rJos".utf8) + [0x8E] + Array(" Mu".utf8) + [0x96] + Array("oz;41\rEva".utf8)
        let message = #expect(throws: ImportFailure.self) { try decode(macRoman) }?.message ?? ""
        #expect(message.contains("windows-1252, it reads 'JosŽ Mu–oz;41'"))
        #expect(message.contains("macintosh, it reads 'José Muñoz;41'"))
    }

    @Test func adviceOmitsWhatCannotHelp() {
        let given = #expect(throws: ImportFailure.self) { try decode([0x8D], encoding: "windows-1252") }?.message ?? ""
        #expect(given.contains("--encoding macintosh") && !given.contains("--encoding windows-1252"))
        let marked = #expect(throws: ImportFailure.self) { try decode([0xEF, 0xBB, 0xBF, 0xE9, 0x20]) }
        #expect(marked?.message.contains("--encoding") == false)
    }

    @Test(arguments: [1, .max]) func keepsALetterThatAwaitsItsAccent(piece: Int) throws {
        #expect(try decode("a@example.com".utf8, piece: piece, encoding: "windows-1258") == "a@example.com")
        #expect(try decode([0x4C, 0xEA, 0xF2], piece: piece, encoding: "windows-1258") == "Lệ")
    }

    @Test func refusesUTF16WithoutAMark() throws {
        let text = try bytes("Ana", .utf16LittleEndian)
        #expect(throws: ImportFailure.self) { try decode(text) }
        #expect(try decode(text, encoding: "UTF-16LE") == "Ana")
    }

    @Test(arguments: [1, 4, .max]) func normalizesLineEndings(piece: Int) throws {
        #expect(try decode("a\r\nb\rc\nd\r\r\ne\r".utf8, piece: piece) == "a\nb\nc\nd\n\ne\n")
    }
}
