import CarameloContract

extension Currency {
    /// The digits and separators of an amount. The last separator can be read in two ways: as a thousands separator
    /// (``asGrouped``) or as the decimal mark (``asDecimal``). All values are in hundredths.
    struct Number {
        private static let maxDigits = 15

        /// The runs of digits.
        private let groups: [Substring]
        /// A point, a comma, an apostrophe or a space between each pair of groups.
        private var separators: [Character] = []

        /// - Parameter text: begins and ends with a digit.
        init?(_ text: String) {
            groups = text.split { !$0.isASCII || !$0.isNumber }
            for run in text.split(whereSeparator: { $0.isASCII && $0.isNumber }) {
                let marks = run.filter { !$0.isWhitespace }.map { "’‘´`′ʼ".contains($0) ? "'" : $0 }
                guard marks.count <= 1, marks.allSatisfy(".,'".contains) else { return nil }
                separators.append(marks.first ?? " ")
            }
            guard groups.count == separators.count + 1 else { return nil }
        }

        /// Parses scientific notation such as `1.208E+06`, which programs use for large numbers.
        static func withExponent(_ text: String) -> Int? {
            guard text.contains(where: "eE".contains), text.allSatisfy("0123456789.eE+-".contains) else { return nil }
            return Double(text).flatMap { Int(exactly: ($0 * 100).rounded()) }
        }

        var hasSpaces: Bool { separators.contains(" ") }

        /// Whether ``asDecimal`` has to round.
        var isRounded: Bool { groups[groups.count - 1].count > 2 }

        /// The value if every separator is a thousands separator.
        var asGrouped: Int? { Self.whole(groups[...], separators[...]) }

        /// The value if the last separator is the decimal mark. It is rounded half up.
        var asDecimal: Int? {
            guard let point = separators.last, ".,".contains(point), !separators.dropLast().contains(point),
                let whole = Self.whole(groups.dropLast(), separators.dropLast()),
                let thousandths = Int((groups[groups.count - 1] + "00").prefix(3))
            else { return nil }
            return whole + (thousandths + 5) / 10
        }

        /// The value of an integer with thousands separators; nil if the grouping is invalid or there are too many
        /// digits.
        private static func whole(_ groups: ArraySlice<Substring>, _ separators: ArraySlice<Character>) -> Int? {
            if let last = separators.last {
                // Apostrophes and spaces may separate millions from thousands, as in `1'450.000`.
                guard groups[0].count <= 3, groups[0] != "0", groups.dropFirst().allSatisfy({ $0.count == 3 }),
                    separators.allSatisfy({ $0 == last || !".,".contains($0) })
                else { return nil }
            }
            let digits = String(groups.joined())
            return digits.count <= maxDigits ? Int(digits).map { $0 * 100 } : nil
        }
    }
}
