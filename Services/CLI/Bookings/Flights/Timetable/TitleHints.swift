import CarameloTime

/// A title that mentions a time zone.
struct ZoneHint {
    private static let abbreviations: Set<String> = [
        "CET", "CEST", "BST", "EST", "EDT", "CST", "CDT", "MST", "MDT", "PST", "PDT",
    ]

    let title: String
    /// Nil if the zone's offset is unknown.
    let zone: LocalClock?
    /// Whether the title is clearly about the zone of the table's times.
    let isCertain: Bool

    init?(_ title: String) {
        self.title = title
        // Ignore a zone that follows a time of day, because `Exported at 09:15 UTC` says nothing about the table.
        let parts = title.split(separator: " ")
        let text = zip([""] + parts, parts).filter { before, part in
            ![before, part].contains { $0.first?.isNumber == true && $0.contains(":") && $0.last?.isNumber == true }
        }.map(\.1).joined(separator: " ")
        let words = text.words
        let namesTimes = words.contains { Term.terms(of: $0) == [.time] }
        let namesTimesInZ = namesTimes && words.contains("z")
        let isZulu = words.contains("zulu") || namesTimesInZ
        let name = isZulu ? "UTC" : ColumnUnit(text).zone
        if isZulu || words.contains("utc") || words.contains("gmt") {
            zone = name.flatMap(LocalClock.init(typed:))
            // A title such as `Local times, not UTC` mentions UTC without meaning it.
            isCertain = name != "UTC" || !words.contains { $0.singular == "local" }
            return
        }
        let hasAbbreviation = text.split { !$0.isLetter }.contains { Self.abbreviations.contains(String($0)) }
        guard hasAbbreviation || Self.namesPlaceOfTime(words) else { return nil }
        zone = nil
        // `EST` is also short for other words.
        isCertain = hasAbbreviation && namesTimes
    }

    /// Whether the words name a location's time, as in `Madrid time`, `times in Madrid` and `hora de Madrid`, but not
    /// `hora de salida` or `local time`.
    private static func namesPlaceOfTime(_ words: [String]) -> Bool {
        words.indices.contains { index in
            guard ["time", "timezone", "hora", "horaria"].contains(words[index].singular) else { return false }
            if words[index] == "time", index > 0, !TimetableColumn.knows(words[index - 1]) { return true }
            let rest = words[(index + 1)...].drop { ["de", "del", "en", "in", "are", "zone"].contains($0) }
            // A plural without a preposition names no location, as in `Flight times summer 2040`.
            if words[index].hasSuffix("s"), rest.startIndex == index + 1 { return false }
            return rest.first.map { !TimetableColumn.knows($0.singular) } ?? false
        }
    }
}

/// A title that mentions a foreign currency or a scale. The word may also be part of a name, as in `Euro Air`.
struct AmountHint {
    let title: String
    let unit: String
    /// Whether the title names amounts and a foreign currency, but not the installation's.
    let isCertain: Bool

    init?(_ title: String) {
        let currency = ColumnUnit.foreignCurrency(in: ColumnUnit.withoutBrackets(title))
        guard let unit = currency ?? ColumnUnit(title: title).scale?.rawValue else { return nil }
        self.title = title
        self.unit = unit
        let words = title.words
        // Match `USD`, `€` or `en dólares`, but not a name such as `Bolívar`.
        let isUnit =
            unit.count <= 3
            || zip(words, words.dropFirst()).contains { ["in", "en"].contains($0) && $1 == unit.folded }
        let namesAmounts = Heading(title, at: -1).has(.fare, .total, .tax, .currency)
        isCertain = currency != nil && isUnit && namesAmounts && !words.contains { ColumnUnit.isOwnCurrency($0) }
    }
}
