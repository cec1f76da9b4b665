import CarameloContract
import CarameloLanguages
import CarameloTime

/// Builds the questions about the currency, scale, time zone or rating scale of the assigned columns.
extension Layout {
    var unitQuestions: [Question] {
        columns.filter { $0.profile.filled > 0 }.compactMap { column in
            guard let field = column.role?.field else { return nil }
            if field.isAmount { return amountQuestion(column) }
            if field == .rating { return ratingQuestion(column) }
            return field.kind == .time ? zoneQuestion(column) : nil
        }.distinct
    }

    private func amountQuestion(_ column: Column) -> Question? {
        let heading = column.heading
        let own = Installation.currency
        let leave = choices(for: column, [])
        guard column.profile.hasAffirmativeValue else { return nil }
        if let currency = heading.unit.foreignCurrency {
            return Question("\(heading.shown) is in \(currency): convert it to \(ColumnUnit.ownCurrency)", leave)
        }
        if heading.unit.isPercent {
            return Question("\(heading.shown) has percentages: convert them to \(own.name)", leave)
        }
        guard scale(of: column) == nil else { return nil }
        let scales = { (scales: [AmountScale]) in
            scales.map { Choice("amounts are in \($0.name)", Setting(.amounts, $0.rawValue)) }
        }
        if let currency = titleUnit.foreignCurrency {
            return Question("the title names \(currency), and amounts must be in \(own.fullName)", scales([.whole]))
        }
        if let scale = titleUnit.scale {
            return Question("the title may say that amounts are in \(scale.rawValue)", scales([scale, .whole]))
        }
        if table.header.isJSON, column.profile.hasIntegerTexts {
            return Question("quoted numbers in JSON may be \(own.name) or hundredths", scales([.whole, .hundredths]))
        }
        guard !column.isMapped else { return nil }
        // A JSON number is assumed to be in hundredths only if its key is the contract's field name.
        if column.profile.hasJSONNumbers, heading.start != column.role?.name.folded {
            return Question("numbers in JSON may be \(own.name) or hundredths", scales([.whole, .hundredths]))
        }
        // Unknown text in brackets may change the meaning of the amount, as in `Total (sin IVA)`.
        guard !heading.remarks.isEmpty, let role = column.role else { return nil }
        return Question("the text in brackets in \(heading.shown) is not understood", choices(for: column, [role]))
    }

    private func zoneQuestion(_ column: Column) -> Question? {
        let heading = column.heading
        guard rules.zone == nil, heading.unit.zone.flatMap(LocalClock.init(typed:)) == nil, hasLocalTimes(column),
            heading.unit.zone != nil || !heading.remarks.isDisjoint(with: [.unknown, .zone])
        else { return nil }
        let usual =
            LocalClock.ofImports.map { Choice("the times are in \($0.name)", Setting(.timeZone, $0.name)) }
            ?? Choice("the times are Colombian time", Setting(.timeZone, "UTC-5"))
        let other = Choice("the times are in another zone, such as UTC+1", Setting(.timeZone, ""), placeholder: "ZONE")
        let choices = LocalClock.isZoneChosen ? [usual, other] : [other]
        return Question("the text in brackets in \(heading.shown) may name a time zone", choices)
    }

    /// Whether a column has times of day that name no zone.
    func hasLocalTimes(_ column: Column) -> Bool {
        column.profile.values.contains { $0.contains(":") && !ImportTime.hasZone($0) }
    }

    private func ratingQuestion(_ column: Column) -> Question? {
        guard rules.maxRating == nil else { return nil }
        // A rating may be written as `8` or as `8/10`.
        let numbers = column.profile.values.flatMap { $0.split(separator: "/") }.compactMap {
            String($0).cleaned.count(of: .age)
        }
        let stated = column.heading.unit.maxRating.flatMap { (3...100).contains($0) ? $0 : nil }
        let maxRating = stated ?? (numbers.contains { $0 > 10 } ? 100 : numbers.contains { $0 > 5 } ? 10 : 5)
        guard maxRating != 5 else { return nil }
        let scales = [
            Choice("convert them to five stars, rounding up", Setting(.outOf, String(maxRating))),
            Choice("5 is the highest rating, and higher ratings are invalid", Setting(.outOf, "5")),
        ]
        let text = "\(column.heading.shown) (\(column.profile.examples())) seems to go up to \(maxRating), not to 5"
        return Question(text, scales + choices(for: column, []))
    }
}
