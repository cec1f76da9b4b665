import Foundation

/// Fuzzes the decoder and the CSV parser. The first byte of an input sets the size of the pieces in which
/// the rest is read.
struct FuzzedCSV: FuzzedReader {
    func samples() throws -> [[UInt8]] {
        let encodings: [String.Encoding] = [.utf8, .utf16, .windowsCP1252]
        return try SampleFiles.lists(suffix: ".csv").flatMap { bytes in
            let text = String(decoding: bytes, as: UTF8.self) + "\"D’angelo, \"\"Díaz\"\"\r\n\" ,MartÃ­n\r\n"
            return encodings.compactMap { text.data(using: $0, allowLossyConversion: true) }.map { [200] + $0 }
        }
    }

    func read(_ input: [UInt8]) throws {
        guard let size = input.first.map({ Int($0) + 4 }) else { return }
        var decoder = try ImportDecoder(start: Array(input.dropFirst()), encoding: nil)
        let pieces = stride(from: 1, to: input.count, by: size).map { Array(input[$0...].prefix(size)) } + [[]]
        let texts = try pieces.map { try decoder.decode($0, isLast: $0.isEmpty) }

        var scanner = CSVScanner(separator: UInt8(ascii: ","))
        var whole = scanner
        let rows = texts.flatMap { scanner.take($0, isLast: false) } + scanner.take([], isLast: true)
        precondition(rows == whole.take(texts.flatMap(\.self), isLast: true), "the rows depend on the pieces")
        precondition(zip(rows, rows.dropFirst()).allSatisfy { $0.line < $1.line }, "the lines are out of order")
        for row in rows { _ = row.text.hasLostLetter }
    }
}
