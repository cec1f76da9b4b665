@_spi(_Unicode) import Swift

extension String {
    /// The form that all spellings of a passenger's name or of a destination share: the letters and digits, in lower
    /// case and without accents. A text without letters and digits is its own normal form.
    ///
    /// Stored request ids are derived from this form, so it must never change. It therefore shares no code with
    /// ``Text/folded(_:)``, which may be improved.
    package var normalForm: String {
        let letters = unicodeScalars.normalLetters
        return letters.isEmpty ? self : String(UnicodeScalarView(letters))
    }
}

extension Sequence<Unicode.Scalar> {
    /// The letters and digits in normal form.
    var normalLetters: [Unicode.Scalar] {
        var result: [Unicode.Scalar] = []
        result.reserveCapacity(16)
        for scalar in self {
            let index = Int(scalar.value)
            result += index < Unicode.Scalar.latinForms.count ? Unicode.Scalar.latinForms[index] : scalar.normalForm
        }
        return result
    }
}

extension Unicode.Scalar {
    /// The normal forms of the first code points, which are slow to compute and which most names consist of.
    fileprivate static let latinForms = (UInt8.min ... .max).map { Unicode.Scalar($0).normalForm }

    fileprivate var normalForm: [Unicode.Scalar] {
        String(self)._nfd.filter(\.isLetterOrDigit).flatMap { scalar in
            // The detour through upper case makes `ß` equal to `SS`, and `ς` to `σ`.
            scalar.properties.lowercaseMapping.uppercased().lowercased().unicodeScalars.flatMap(
                \.baseLetters.unicodeScalars)
        }
    }

    private var isLetterOrDigit: Bool {
        if isASCII { return ("a"..."z").contains(self) || ("A"..."Z").contains(self) || ("0"..."9").contains(self) }
        // Modifier letters in this range serve as apostrophes, as in `Hawaiʻi`.
        if properties.generalCategory == .nonspacingMark || (0x2B9...0x2BF).contains(value) { return false }
        return properties.isAlphabetic || properties.numericType != nil
    }

    /// The usual replacement for a lower-case letter that Unicode does not decompose into a base letter and an accent.
    private var baseLetters: String {
        switch self {
        case "ª": "a"
        case "æ": "ae"
        case "đ", "ð": "d"
        case "ħ": "h"
        case "ł": "l"
        case "ø", "º": "o"
        case "œ": "oe"
        case "þ": "th"
        // The full-width forms of ASCII.
        case "\u{FF01}"..."\u{FF5E}": String(Unicode.Scalar(UInt8(value - 0xFEE0)))
        default: String(self)
        }
    }
}
