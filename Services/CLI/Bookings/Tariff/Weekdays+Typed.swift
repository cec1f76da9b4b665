import CarameloContract

extension [TariffRule.Weekday] {
    /// Parses English or Spanish names of days, their abbreviations, and ranges: `Fri, Sun` or `lunes a jueves`.
    init?(typed text: String) {
        let words = text.replacing(/[-–—]/, with: " to ").split { " ,;./|&+".contains($0) }.map { String($0) }
        var days: Self = []
        var rest = words.filter { !["and", "y"].contains($0.folded) }[...]
        while let word = rest.popFirst() {
            guard let first = Element(typed: word) else { return nil }
            days.append(first)
            guard let link = rest.first, ["to", "through", "a", "al"].contains(link.folded) else { continue }
            rest.removeFirst()
            guard let last = rest.popFirst().flatMap(Element.init(typed:)), last != first else { return nil }
            // A range may pass the end of the week, as in `sat-mon`.
            let following = (Element.allCases + Element.allCases).drop { $0 != first }.dropFirst()
            days += following.prefix { $0 != last } + [last]
        }
        if days.isEmpty { return nil }
        self = days
    }
}

extension TariffRule.Weekday {
    private static let names: [Self: [String]] = [
        .mon: ["mondays", "lunes"], .tue: ["tuesdays", "martes"], .wed: ["wednesdays", "miercoles"],
        .thu: ["thursdays", "jueves"], .fri: ["fridays", "viernes"], .sat: ["saturdays", "sabados"],
        .sun: ["sundays", "domingos"],
    ]

    /// Matches the start of a name. Two letters identify a day in both languages.
    fileprivate init?(typed word: String) {
        let start = word.folded
        guard start.count >= 2, word.allSatisfy(\.isLetter),
            let day = Self.names.first(where: { $0.value.contains { $0.hasPrefix(start) } })
        else { return nil }
        self = day.key
    }
}
