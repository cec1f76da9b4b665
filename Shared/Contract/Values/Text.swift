import CarameloEncodings

@_spi(_Unicode) import Swift

/// Unicode normalisation and tolerant comparison of text.
package enum Text {
    /// Returns the text in Unicode Normalization Form C.
    ///
    /// It calls the standard library's SPI, because the only public function is in the full Foundation module.
    package static func nfc(_ text: String) -> String {
        // U+0300 is the first code point whose UTF-8 begins with 0xCC. Text without such a byte or a higher byte is
        // already in NFC, which covers ASCII and Spanish.
        if text.utf8.allSatisfy({ $0 < 0xCC }) { return text }
        var scalars = String.UnicodeScalarView()
        scalars.append(contentsOf: text._nfc)
        return String(scalars)
    }

    /// Returns only the letters and digits of a text, in lower case and without accents, for comparing and sorting what
    /// people type.
    package static func folded(_ text: String) -> String {
        String(
            withoutCaseAndAccents(text).unicodeScalars.filter {
                $0.properties.isAlphabetic || $0.properties.numericType != nil
            })
    }

    /// The base forms of the letters that Unicode does not decompose into a base letter and an accent.
    private static let baseLetters: [String: String] = ["ø": "o", "ł": "l", "đ": "d", "ħ": "h", "ı": "i", "ς": "σ"]

    /// The text in lower case and without accents. No letter becomes two, which the search for names relies on.
    package static func withoutCaseAndAccents(_ text: String) -> String {
        if text.utf8.allSatisfy({ $0 < 0x80 }) { return text.lowercased() }
        var result = ""
        for scalar in text._nfd where scalar.properties.generalCategory != .nonspacingMark {
            let lower = scalar.properties.lowercaseMapping
            result += baseLetters[lower] ?? lower
        }
        return nfc(result)
    }

    /// Returns whether two words are equal except for typos. One typo is allowed if the shorter word has at least five
    /// letters, and two if it has at least nine. A missing, added or wrong letter is one typo, and so is a swap of
    /// adjacent letters.
    package static func isNearly(_ word: String, _ other: String) -> Bool {
        if word == other { return true }
        let left = Array(word.utf8)
        let right = Array(other.utf8)
        let length = min(left.count, right.count)
        let limit = length >= 9 ? 2 : length >= 5 ? 1 : 0
        guard limit > 0, abs(left.count - right.count) <= limit else { return false }
        return editDistance(left, right) <= limit
    }

    /// The number of typos by which two texts differ.
    static func editDistance<Letter: Equatable>(_ left: [Letter], _ right: [Letter]) -> Int {
        // Only the last three rows of the table are kept.
        var rowBeforePrevious = [Int]()
        var previousRow = Array(0...right.count)
        for (row, letter) in left.enumerated() {
            var currentRow = [row + 1]
            currentRow.reserveCapacity(right.count + 1)
            for (column, other) in right.enumerated() {
                var distance = min(
                    previousRow[column] + (letter == other ? 0 : 1), previousRow[column + 1] + 1, currentRow[column] + 1
                )
                if row > 0, column > 0, letter == right[column - 1], left[row - 1] == other {
                    distance = min(distance, rowBeforePrevious[column - 1] + 1)
                }
                currentRow.append(distance)
            }
            rowBeforePrevious = previousRow
            previousRow = currentRow
        }
        return previousRow[right.count]
    }

    /// The text without white space (as Unicode defines it) at either end.
    package static func trimmed(_ text: String) -> String {
        let visible: ClosedRange<UInt8> = 0x21...0x7E
        if visible ~= text.utf8.first ?? 0, visible ~= text.utf8.last ?? 0 { return text }
        let scalars = text.unicodeScalars
        let start = scalars.firstIndex { !$0.properties.isWhitespace } ?? scalars.endIndex
        guard let last = scalars.lastIndex(where: { !$0.properties.isWhitespace }) else { return "" }
        return String(scalars[start...last])
    }

    /// Whether the length in code points is within `limits` and there is no U+0000.
    static func fits(_ text: String, _ limits: ClosedRange<Int>) -> Bool {
        let bytes = text.utf8.span
        var length = 0
        for index in bytes.indices {
            if bytes[index] == 0 { return false }
            // Every code point has exactly one byte that is not a continuation byte.
            if bytes[index] & 0xC0 != 0x80 { length += 1 }
        }
        return limits.contains(length)
    }
}

extension String {
    /// The string for use in a URL (RFC 3986), with every byte except the unreserved characters percent-encoded.
    public var percentEncoded: String { Percent.encode(self, keeping: "-._~") }
}
