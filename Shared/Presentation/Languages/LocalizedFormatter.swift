import CarameloContract
import CarameloTime

/// Formats numbers, amounts and dates in one language.
package struct LocalizedFormatter: Sendable {
    package let language: Language
    package let currency: Currency

    package init(language: Language, currency: Currency = .cop) {
        self.language = language
        self.currency = currency
    }

    private var isSpanish: Bool { language == .spanish }

    /// `1,234`, in Spanish `1.234`.
    package func count(_ number: Int) -> String {
        let text = NumberFormat.count(number)
        return isSpanish ? text.replacing(",", with: ".") : text
    }

    /// A count with a noun whose plural ends in s in both languages: `1 booking`, in Spanish `2 reservas`.
    package func count(_ number: Int, _ english: String, _ spanish: String) -> String {
        "\(count(number)) \(isSpanish ? spanish : english)\(number == 1 ? "" : "s")"
    }

    /// `EUR 1,234.50`, in Spanish `EUR 1.234,50`. Colombian pesos are rounded: `$1,234`, in Spanish `$ 1.234`.
    package func amount(_ hundredths: Int) -> String {
        currency.write(hundredths, isSpanish ? .spanish : .english, isShort: true, space: "\u{a0}", minus: "−")
    }

    /// An abbreviated number for a chart's axis: `800`, or `1.5 M` for millions.
    package func short(_ number: Double) -> String {
        guard number >= 1_000_000 else { return count(Int(number.rounded())) }
        let tenths = Int((number / 100_000).rounded())
        let decimals = tenths.isMultiple(of: 10) || tenths >= 1_000 ? "" : (isSpanish ? "," : ".") + "\(tenths % 10)"
        return "\(count(tenths / 10))\(decimals)\u{a0}M"
    }

    /// `12%`, in Spanish `12 %`.
    package func percent(_ share: Double) -> String {
        count(Int((share * 100).rounded())) + (isSpanish ? "\u{a0}%" : "%")
    }

    // MARK: Dates

    private static let months = [
        ("January", "enero"), ("February", "febrero"), ("March", "marzo"), ("April", "abril"), ("May", "mayo"),
        ("June", "junio"), ("July", "julio"), ("August", "agosto"), ("September", "septiembre"),
        ("October", "octubre"), ("November", "noviembre"), ("December", "diciembre"),
    ]
    private static let weekdays = [
        ("Monday", "lunes"), ("Tuesday", "martes"), ("Wednesday", "miércoles"), ("Thursday", "jueves"),
        ("Friday", "viernes"), ("Saturday", "sábado"), ("Sunday", "domingo"),
    ]

    private func localized(_ word: (english: String, spanish: String)) -> String {
        isSpanish ? word.spanish : word.english
    }

    /// The name of a month from 1 to 12.
    package func name(ofMonth month: Int) -> String { localized(Self.months[month - 1]) }

    /// The numbers of the months (1 to 12), by their lower-case names in both languages.
    package static let monthNumbers = Dictionary(
        uniqueKeysWithValues: Language.allCases.flatMap { language in
            (1...12).map { (LocalizedFormatter(language: language).name(ofMonth: $0).lowercased(), $0) }
        } + [("setiembre", 9)])

    /// `21 Dec`
    package func short(_ day: Day) -> String { "\(day.day) \(name(ofMonth: day.month).prefix(3))" }

    /// `Monday, 21 December 2026`
    package func long(_ day: Day) -> String {
        "\(localized(Self.weekdays[day.weekday])), \(date(day))"
    }

    /// `Monday, 21 December 2026, 09:30 (UTC−5)`
    package func dateAndTime(_ time: WallTime) -> String { "\(long(time.day)), \(time.minute) (\(time.zone))" }

    /// `21 December 2026`
    package func date(_ day: Day) -> String {
        let month = name(ofMonth: day.month)
        return isSpanish ? "\(day.day) de \(month) de \(day.year)" : "\(day.day) \(month) \(day.year)"
    }

    /// `December 2026`
    package func month(_ day: Day) -> String {
        "\(name(ofMonth: day.month))\(isSpanish ? " de " : " ")\(day.year)"
    }

    /// `1 Dec 2026 – 21 Dec 2026`, or the long form of a single day.
    package func range(_ days: ClosedRange<Day>) -> String {
        days.lowerBound == days.upperBound
            ? long(days.lowerBound)
            : "\(short(days.lowerBound)) \(days.lowerBound.year) – \(short(days.upperBound)) \(days.upperBound.year)"
    }
}
