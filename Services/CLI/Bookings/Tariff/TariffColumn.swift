import CarameloContract
import CarameloTime
import CarameloWorkbook

/// The columns of a tariff file, in the order of the export.
enum TariffColumn: String, CaseIterable {
    case name, origin, destination
    case departsFrom = "departs_from"
    case departsTo = "departs_to"
    case weekdays
    case soldFrom = "sold_from"
    case soldUntil = "sold_until"
    case withinDays = "within_days"
    case loadAbove = "load_above"
    case baseFare = "base_fare"
    case tax
    case petTax = "pet_tax"
    case percent
    case taxPercent = "tax_percent"
    case promotion
    /// These two apply to the whole tariff, so any row can have their values.
    case roundTo = "round_to"
    case revision

    static let conditions: [Self] = [
        .origin, .destination, .departsFrom, .departsTo, .weekdays, .soldFrom, .soldUntil, .withinDays, .loadAbove,
    ]
    static let effects: [Self] = [.baseFare, .tax, .petTax, .percent, .taxPercent, .promotion]
    static let ofRule = [.name] + conditions + effects

    var isAmount: Bool { [.baseFare, .tax, .petTax, .roundTo].contains(self) }
    var isDate: Bool { [.departsFrom, .departsTo, .soldFrom, .soldUntil].contains(self) }
    var isPercentage: Bool { [.loadAbove, .percent, .taxPercent, .promotion].contains(self) }

    /// Matches a heading, ignoring case, spaces, punctuation, and a unit that suits the column.
    init?(heading: String) {
        func column(_ key: String) -> Self? { Self.allCases.first { $0.rawValue.folded == key } }
        let key = heading.folded
        let match: Self?
        if heading.contains("%") {
            // `Tax %` is tax_percent, and never the amount.
            match = [column(key), column(key + "percent")].compactMap(\.self).first(where: \.isPercentage)
        } else if Self.revision(in: heading) != nil {
            match = .revision
        } else {
            let withoutCurrency = column(heading.words.filter { !ColumnUnit.isCurrency($0) }.joined())
            match = column(key) ?? (withoutCurrency?.isAmount == true ? withoutCurrency : nil)
        }
        guard let match else { return nil }
        self = match
    }

    /// The number in a heading such as `revision 7`.
    static func revision(in heading: String) -> Int? {
        let words = heading.words
        return words.count == 2 && words[0] == revision.rawValue ? Int(words[1]) : nil
    }

    /// The exported value; nil if the rule has no value for this column.
    func cell(of rule: TariffRule) -> Spreadsheet.Cell? {
        switch self {
        case .name: .text(rule.name)
        case .origin: rule.origin.map { .text($0) }
        case .destination: rule.destination.map { .text($0) }
        case .departsFrom: rule.departsFrom.map { .day($0) }
        case .departsTo: rule.departsTo.map { .day($0) }
        case .weekdays: rule.weekdays.map { .text($0.map(\.rawValue).joined(separator: " ")) }
        case .soldFrom: rule.soldFrom.map { .time($0, at: Airport()) }
        case .soldUntil: rule.soldUntil.map { .time($0, at: Airport()) }
        case .withinDays: rule.withinDays.map { .number($0) }
        case .loadAbove: rule.loadAbove.map { .number($0) }
        case .baseFare: rule.baseFare.map { .amount($0) }
        case .tax: rule.tax.map { .amount($0) }
        case .petTax: rule.petTax.map { .amount($0) }
        case .percent: rule.percent.map(Self.cell)
        case .taxPercent: rule.taxPercent.map(Self.cell)
        case .promotion: rule.promotion.map(Self.cell)
        case .roundTo, .revision: nil
        }
    }

    /// The value for a terminal; nil if the rule has no value for this column.
    func text(of rule: TariffRule) -> String? {
        switch self {
        case .loadAbove: rule.loadAbove.map { "\($0) %" }
        case .percent: rule.percent.map { "\($0.hundredths > 0 ? "+" : "")\($0) %" }
        case .taxPercent: rule.taxPercent.map { "\($0) %" }
        case .promotion: rule.promotion.map { "\($0) %" }
        default: cell(of: rule)?.text
        }
    }

    private static func cell(_ percentage: Percentage) -> Spreadsheet.Cell {
        let hundredths = percentage.hundredths
        return hundredths.isMultiple(of: 100) ? .number(hundredths / 100) : .amount(hundredths)
    }
}

extension [TariffColumn] {
    /// The values that a rule has in these columns, such as `weekdays fri sun, percent +15 %`.
    func text(of rule: TariffRule) -> String {
        compactMap { column in column.text(of: rule).map { "\(column.rawValue) \($0)" } }.joined(separator: ", ")
    }
}
