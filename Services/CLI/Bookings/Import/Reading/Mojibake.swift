import CarameloEncodings

extension TableRow {
    /// Restores the cells that a program has garbled by reading UTF-8 as Windows-1252.
    mutating func repairGarbledText() {
        for column in cells.indices where cells[column].mayBeGarbled {
            let text = cells[column].repaired
            if text != cells[column] { repairedColumns.append(column) }
            cells[column] = text
        }
    }
}

extension String {
    /// The text as it was before a program read its UTF-8 as Windows-1252: `MartÃ­n` is `Martín`.
    ///
    /// Other text is returned unchanged, because its bytes in Windows-1252 are not valid UTF-8.
    var repaired: String {
        guard mayBeGarbled else { return self }
        var bytes: [UInt8] = []
        for scalar in unicodeScalars {
            // Windows maps its five unassigned bytes to the control characters of the same number, which iconv refuses.
            let byte =
                UInt8(exactly: scalar.value)
                ?? TextConverter.convert(Array(scalar.utf8), from: "UTF-8", to: "CP1252")?.first
            guard let byte else { return self }
            bytes.append(byte)
        }
        return String(validating: bytes, as: UTF8.self)?.repaired ?? self
    }

    /// Whether the text contains Â, Ã, Ä, Å or â. Garbled Latin letters and punctuation begin with one of these
    /// characters.
    fileprivate var mayBeGarbled: Bool {
        var last: UInt8 = 0
        for byte in utf8 {
            if last == 0xC3, (byte >= 0x82 && byte <= 0x85) || byte == 0xA2 { return true }
            last = byte
        }
        return false
    }

    /// Whether a wrong encoding has destroyed a letter: `Bogot�`, `MartÃn` without its second byte, or `?ucja`, as Excel
    /// saves a letter that the file's encoding lacks. Use it only for texts that have no question marks of their own.
    var hasLostLetter: Bool {
        utf8.contains(UInt8(ascii: "?")) || isGarbled
    }

    /// As ``hasLostLetter``, for a text that may have question marks.
    var isGarbled: Bool {
        guard utf8.contains(where: { $0 == 0xEF || $0 == 0x83 }) else { return false }
        return contains("\u{FFFD}") || zip(self, dropFirst()).contains { $0.isLowercase && $1 == "Ã" }
    }
}
