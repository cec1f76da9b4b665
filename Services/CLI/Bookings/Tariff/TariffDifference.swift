import CarameloContract

/// How one tariff differs from another. Rules are matched by their names.
struct TariffDifference: Encodable, Equatable {
    struct Change<Value: Encodable & Equatable>: Encodable, Equatable {
        let before: Value
        let after: Value
    }

    let added: [TariffRule]
    let removed: [TariffRule]
    let changed: [Change<TariffRule>]
    /// The names of all rules in their new order; nil if the rules of both tariffs have kept their order.
    let order: [String]?
    let roundTo: Change<Int>?

    init(from old: Tariff, to new: Tariff) {
        func kept(_ tariff: Tariff, in other: Tariff) -> [String] {
            tariff.rules.map(\.name).filter(Set(other.rules.map(\.name)).contains)
        }
        let (oldOrder, newOrder) = (kept(old, in: new), kept(new, in: old))
        added = new.rules.filter { !newOrder.contains($0.name) }
        removed = old.rules.filter { !oldOrder.contains($0.name) }
        changed = new.rules.compactMap { rule in
            guard let before = old.rules.first(where: { $0.name == rule.name }), before != rule else { return nil }
            return Change(before: before, after: rule)
        }
        order = oldOrder == newOrder ? nil : new.rules.map(\.name)
        roundTo = old.roundTo == new.roundTo ? nil : Change(before: old.roundTo, after: new.roundTo)
    }

    var isEmpty: Bool { added.isEmpty && removed.isEmpty && changed.isEmpty && order == nil && roundTo == nil }

    /// A line for each difference, such as `changed 'Weekend': percent +10 % → +15 %`.
    var lines: [String] {
        let columns = TariffColumn.conditions + TariffColumn.effects
        var lines = added.map { "added '\($0.name)': \(columns.text(of: $0))" }
        lines += removed.map { "removed '\($0.name)': \(columns.text(of: $0))" }
        for change in changed {
            let fields = columns.compactMap { column in
                let (old, new) = (column.text(of: change.before), column.text(of: change.after))
                return old == new ? nil : "\(column.rawValue) \(old ?? "none") → \(new ?? "none")"
            }
            lines.append("changed '\(change.after.name)': \(fields.joined(separator: ", "))")
        }
        if let order { lines.append("changed the order of the rules to \(order.listed)") }
        if let roundTo {
            lines.append(
                "changed round_to \(Installation.amount(roundTo.before)) → \(Installation.amount(roundTo.after))")
        }
        return lines
    }

    private enum CodingKeys: String, CodingKey {
        case added, removed, changed, order
        case roundTo = "round_to"
    }
}
