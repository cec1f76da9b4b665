/// Parses a text into rows incrementally.
protocol TextFormat {
    /// Notes on what the parser has guessed, for the user to check.
    var notes: [String] { get }
    var separator: UInt8 { get }
    /// Parses the next piece of text, and returns the completed rows.
    /// - Parameters:
    ///   - bytes: the next piece in UTF-8, with `\n` as the line ending.
    ///   - isLast: whether nothing follows.
    mutating func take(_ bytes: [UInt8], isLast: Bool) throws(ImportFailure) -> SheetRows
}

/// Reads the rows of a text file by decoding it and passing the text to a CSV or JSON parser.
final class TextRows: RowSource {
    private let file: ImportFile
    private var decoder: ImportDecoder
    private var format: any TextFormat
    private var isAtEnd = false

    var notes: [String] { format.notes }
    var fractionRead: Double? { file.fractionRead }
    var separator: UInt8 { format.separator }

    init(_ file: ImportFile, _ decoder: ImportDecoder, _ format: any TextFormat) {
        self.file = file
        self.decoder = decoder
        self.format = format
    }

    func next() async throws(ImportFailure) -> SheetRows? {
        if isAtEnd { return nil }
        guard let piece = try await file.next() else { return try format.take([], isLast: false) }
        isAtEnd = piece.isEmpty
        return try format.take(decoder.decode(piece, isLast: isAtEnd), isLast: isAtEnd)
    }
}
