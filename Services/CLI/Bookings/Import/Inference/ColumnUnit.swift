import CarameloContract
import CarameloLanguages

/// The unit that a heading, a title or a number format states, such as a currency, a scale or a time zone.
struct ColumnUnit: Sendable, Equatable {
    /// A currency other than the installation's, as it is written.
    var foreignCurrency: String?
    var isPercent = false
    var scale: AmountScale?
    /// Whether ages are in months.
    var isMonths = false
    /// The zone of times, such as `UTC-5`.
    var zone: String?
    var order: ImportDate.Order?
    /// The highest number in the text, which is the top of the scale in a heading such as `Rating (1-10)`.
    var maxRating: Int?

    private static let scales: [String: AmountScale] = [
        "miles": .thousands, "mil": .thousands, "thousands": .thousands, "000": .thousands, "000s": .thousands,
        "k": .thousands, "millones": .millions, "millions": .millions, "cents": .hundredths, "centavos": .hundredths,
        "hundredths": .hundredths,
    ]
    private static let percent: Set<String> = ["pct", "percent", "percentage", "porcentaje", "porc", "rate"]
    private static let months: Set<String> = ["meses", "months"]
    private static let colombia: Set<String> = ["cot", "colombia", "bogota", "america"]
    /// The parts of a date pattern such as `dd/mm/aaaa hh:mm`, and notes on form fields such as `optional`.
    private static let hints: Set<String> = [
        "d", "dd", "m", "mm", "aa", "aaaa", "yy", "yyyy", "hh", "ss", "iso", "8601", "opcional", "optional",
        "obligatorio", "required",
    ]

    init(_ text: String) {
        let words = text.words
        foreignCurrency = Self.foreignCurrency(in: text)
        isPercent = text.contains("%") || words.contains(where: Self.percent.contains)
        scale = words.lazy.compactMap { Self.scales[$0] }.first
        isMonths = words.contains(where: Self.months.contains)
        let upper = text.uppercased().replacing("−", with: "-").replacing("–", with: "-")
        if words.contains("utc") || words.contains("gmt"),
            let name = upper.firstRange(of: "UTC") ?? upper.firstRange(of: "GMT")
        {
            let sign = upper[name.upperBound...].prefix { " (+-".contains($0) }
            let digits = upper[sign.endIndex...].prefix { $0.isNumber || $0 == ":" }.split(separator: ":")
            zone = digits.isEmpty ? "UTC" : "UTC" + sign.filter { "+-".contains($0) } + digits.joined(separator: ":")
        } else if words.contains(where: { $0 != "america" && Self.colombia.contains($0) }) {
            zone = "UTC-5"
        }
        let pattern = words.filter { ["dd", "mm", "aaaa", "yyyy"].contains($0) }.prefix(2)
        order = pattern == ["dd", "mm"] ? .dmy : pattern == ["mm", "dd"] ? .mdy : nil
        maxRating = words.compactMap { Int($0) }.max()
    }

    /// Reads the unit of amounts from a title. Words with digits are ignored, because a number in a title is not a
    /// scale.
    init(title: String) {
        self.init(
            Self.withoutBrackets(title).split(separator: " ").filter { !$0.contains(where: \.isNumber) }.joined(
                separator: " "))
    }

    /// Whether a folded word names a unit, and therefore does not describe the content of its column. The numbers 1 and
    /// 2 are not units, because they occur in headings such as `Apellido 2`.
    static func isUnit(_ word: String) -> Bool {
        isCurrency(word) || scales[word] != nil
            || [percent, months, colombia, hints, ["utc", "gmt"]].contains { $0.contains(word) }
            || Int(word).map { $0 != 1 && $0 != 2 } == true
    }

    /// Whether a folded word is a common currency code or name, or denotes the installation's currency.
    static func isCurrency(_ word: String) -> Bool {
        [word, word.singular].contains { Currency.isName($0) || Installation.currency.isNamed(by: $0) }
    }
}
