/// Detects which of Excel's two legacy encodings a CSV file has: Windows-1252 or Mac Roman.
enum LegacyEncoding {
    case windows, mac

    /// The name in iconv.
    var name: String { self == .mac ? "MACINTOSH" : "WINDOWS-1252" }
    var title: String { self == .mac ? "Mac Roman" : "Windows-1252" }

    /// An apostrophe in Windows-1252, and í in Mac Roman.
    private static let apostrophe: UInt8 = 0x92

    /// - Parameter bytes: a text that is not UTF-8.
    /// - Throws: if the text fits neither encoding, or fits both.
    init(of bytes: [UInt8]) throws(ImportFailure) {
        if !bytes.contains(where: { $0 >= 0xC0 }) {
            // The bytes of á, é, ñ, ó and ú in Mac Roman are symbols in Windows-1252, where they don't precede a
            // lower-case letter.
            let letters: Set<UInt8> = [0x87, 0x8E, 0x96, 0x97, 0x9C]
            let hasLetters = zip(bytes, bytes.dropFirst()).contains { letters.contains($0) && $1.isLowercase }
            let words = bytes.split { !$0.isASCIILetter && $0 != Self.apostrophe }
                .filter { $0.contains(Self.apostrophe) }
            let votes = Set(words.compactMap { Self.vote(of: $0, in: bytes) })
            if hasLetters || votes == [.mac] {
                self = .mac
                return
            }
            if let word = words.first, votes != [.windows] { throw ImportFailure(Self.question(word)) }
        }
        guard Self.isWestern(bytes) else {
            throw ImportFailure(
                "the file is neither UTF-8 nor Windows-1252: save it as \"CSV UTF-8\", or name its encoding, such as "
                    + "--encoding CP850 (MS-DOS), MACINTOSH or WINDOWS-1251")
        }
        self = .windows
    }

    /// Returns the encoding in which a word with the byte 0x92 is plausible; nil if it is plausible in both.
    private static func vote(of word: ArraySlice<UInt8>, in bytes: [UInt8]) -> LegacyEncoding? {
        guard let index = word.firstIndex(of: apostrophe) else { return nil }
        let before = String(decoding: word[..<index], as: UTF8.self)
        let after = String(decoding: word[(index + 1)...], as: UTF8.self)
        // Before an upper-case letter or at the edge of a word, the byte is an apostrophe (`O’Brien`) or a quotation
        // mark.
        guard after.first?.isLowercase == true, !before.isEmpty else { return .windows }
        if ["t", "d", "m", "ll", "re", "ve"].contains(after) { return .windows }
        // `the client’s` and `Ana’s bag` are possessives, but a capitalized last word may be `Solís`.
        if after == "s" {
            return before.first?.isLowercase == true || bytes[word.endIndex...].first == 0x20 ? .windows : nil
        }
        switch before.lowercased() {
        case "o": return .windows
        // In both `Díaz` and `D’angelo`, the byte precedes a vowel. Only a short word or a following consonant proves
        // í.
        case "d", "l": return after.count <= 2 || !"aeiouh".contains(after.prefix(1)) ? .mac : nil
        case "dell", "dall", "sant": return nil
        default: return .mac
        }
    }

    private static func question(_ word: ArraySlice<UInt8>) -> Question {
        let choices = [LegacyEncoding.windows, .mac].map { encoding in
            let text = TextConverter(from: encoding.name)?.convert(word, isLast: true).utf8 ?? []
            return Choice("it is \(String(decoding: text, as: UTF8.self).shown)", Setting(.encoding, encoding.name))
        }
        return Question("the encoding may be Windows-1252 or Mac Roman", choices)
    }

    /// Whether the bytes look like Western European text in Windows-1252. Such text has no symbol between two letters,
    /// and never three consecutive non-ASCII characters, as Cyrillic or Chinese has.
    private static func isWestern(_ bytes: [UInt8]) -> Bool {
        var run = 0
        for (index, byte) in bytes.enumerated() {
            run = byte >= 0x80 ? run + 1 : 0
            if run > 2 { return false }
            // Š Œ Ž ' š œ ž Ÿ ª ´ · º and À to ÿ.
            let isLetter =
                byte >= 0xC0 || [0x8A, 0x8C, 0x8E, 0x92, 0x9A, 0x9C, 0x9E, 0x9F, 0xAA, 0xB4, 0xB7, 0xBA].contains(byte)
            guard byte >= 0x80, !isLetter, index > 0, index + 1 < bytes.count else { continue }
            if bytes[index - 1].isASCIILetter, bytes[index + 1].isASCIILetter { return false }
        }
        return true
    }
}

extension UInt8 {
    fileprivate var isASCIILetter: Bool { (self | 0x20).isLowercase }
    fileprivate var isLowercase: Bool { (0x61...0x7A).contains(self) }
}
