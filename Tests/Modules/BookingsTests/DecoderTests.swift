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

    @Test func refusesUTF16WithoutAMark() throws {
        let text = try bytes("Ana", .utf16LittleEndian)
        #expect(throws: ImportFailure.self) { try decode(text) }
        #expect(try decode(text, encoding: "UTF-16LE") == "Ana")
    }

    @Test(arguments: [1, 4, .max]) func normalizesLineEndings(piece: Int) throws {
        #expect(try decode("a\r\nb\rc\nd\r\r\ne\r".utf8, piece: piece) == "a\nb\nc\nd\n\ne\n")
    }
}
