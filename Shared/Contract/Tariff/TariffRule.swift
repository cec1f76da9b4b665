/// A rule of the tariff. It matches a sale if all of its conditions hold, and has at least one effect.
public struct TariffRule: FieldTable, Decodable {
    /// A day of the week.
    public enum Weekday: String, Codable, Sendable, CaseIterable {
        /// Monday.
        case mon
        /// Tuesday.
        case tue
        /// Wednesday.
        case wed
        /// Thursday.
        case thu
        /// Friday.
        case fri
        /// Saturday.
        case sat
        /// Sunday.
        case sun
    }

    /// The name by which previews and pages refer to the rule: 1 to 100 code points, unique in the tariff.
    public var name = ""
    /// Holds for the flights from this place, whatever its letter case and accents.
    public var origin: String?
    /// Holds for the sales to this place, whatever its letter case and accents.
    public var destination: String?
    /// Holds for the flights that depart on this day or later. Days are those at the origin.
    public var departsFrom: Day?
    /// Holds for the flights that depart on this day or earlier.
    public var departsTo: Day?
    /// Holds for the flights that depart on one of these days.
    public var weekdays: [Weekday]?
    /// Holds for the sales from this time on.
    public var soldFrom: Timestamp?
    /// Holds for the sales before this time.
    public var soldUntil: Timestamp?
    /// Holds from so many times 24 hours before the departure on.
    public var withinDays: Int?
    /// Holds if the flight's taken and held seats, with those of the sale, are more than this percentage of its seats:
    /// 0 to 99.
    public var loadAbove: Int?
    /// The fare in minor units, unless the flight has its own.
    public var baseFare: Int?
    /// The tax in minor units, unless the flight has its own.
    public var tax: Int?
    /// The pet tax in minor units, unless the flight has its own.
    public var petTax: Int?
    /// Changes the fare by −90 to 900 per cent. The percentages of all matching rules are added.
    public var percent: Percentage?
    /// Adds 0 to 100 per cent of the fare to the tax.
    public var taxPercent: Percentage?
    /// The share of the fare that the promotion deducts, 0 to 100 per cent.
    public var promotion: Percentage?

    /// The limits of ``percent``, and of the sum of all matching rules.
    package static let percentLimits = -90...900

    /// Creates an empty rule. Set ``name`` and at least one effect before you send it.
    public init() {}

    /// Creates a rule without conditions and effects.
    public init(name: String) { self.name = name }

    package static let fields =
        [
            MessageField(
                "name", required: \Self.name, Rules.ruleName,
                "The name by which previews and pages refer to the rule. Unique in the tariff, and not only white space."
            )
        ] + conditions + effects

    private static let conditions = [
        MessageField(
            "origin", \Self.origin, Rules.destination,
            "Condition: the flight departs from this place, whatever its letter case and accents."),
        MessageField(
            "destination", \Self.destination, Rules.destination,
            "Condition: the sale is to this place, whatever its letter case and accents."),
        MessageField(
            "departs_from", \Self.departsFrom, Rules.realDay,
            """
            Condition: the flight departs on this day or later. Days are in the origin's time zone, or else in \
            REPORT_TIME_ZONE.
            """),
        MessageField(
            "departs_to", \Self.departsTo, Rules.realDay, "Condition: the flight departs on this day or earlier."),
        MessageField("weekdays", \Self.weekdays, Rules.weekdays, "Condition: the flight departs on one of these days."),
        MessageField(
            "sold_from", \Self.soldFrom, Rules.time,
            "Condition: the seat is sold at this time or later, by the database's clock."),
        MessageField("sold_until", \Self.soldUntil, Rules.time, "Condition: the seat is sold before this time."),
        MessageField(
            "within_days", \Self.withinDays, .integer(0...100_000),
            "Condition: the seat is sold at most so many times 24 hours before the departure."),
        MessageField(
            "load_above", \Self.loadAbove, .integer(0...99),
            """
            Condition: the flight's taken and held seats, with those of this sale, are more than this percentage of \
            its seats.
            """),
    ]

    private static let effects = [
        MessageField(
            "base_fare", \Self.baseFare, Rules.amount,
            "Effect: the fare, unless the flight has its own. In the minor unit."),
        MessageField(
            "tax", \Self.tax, Rules.amount, "Effect: the tax, unless the flight has its own. In the minor unit."),
        MessageField(
            "pet_tax", \Self.petTax, Rules.amount,
            "Effect: the pet tax, unless the flight has its own. In the minor unit."),
        MessageField(
            "percent", \Self.percent, .percentage(percentLimits),
            "Effect: changes the fare by this percentage. Percentages have up to two decimals."),
        MessageField(
            "tax_percent", \Self.taxPercent, .percentage(0...100),
            "Effect: adds this percentage of the fare to the tax."),
        MessageField(
            "promotion", \Self.promotion, .percentage(0...100),
            """
            Effect: the percentage of the fare that the promotion deducts. Unless it is 10, shops must use the \
            `promotion_discount` of a hold.
            """),
    ]

    /// Decodes a rule of a reply. Unknown fields are ignored.
    public init(from decoder: any Decoder) throws {
        let members = try decoder.container(keyedBy: FieldName.self)
        func member<Value: Decodable>(_ name: String) throws -> Value? {
            try members.decodeIfPresent(Value.self, forKey: FieldName(stringValue: name))
        }
        name = try members.decode(String.self, forKey: FieldName(stringValue: "name"))
        origin = try member("origin")
        destination = try member("destination")
        departsFrom = try member("departs_from")
        departsTo = try member("departs_to")
        weekdays = try member("weekdays")
        soldFrom = try member("sold_from")
        soldUntil = try member("sold_until")
        withinDays = try member("within_days")
        loadAbove = try member("load_above")
        baseFare = try member("base_fare")
        tax = try member("tax")
        petTax = try member("pet_tax")
        percent = try member("percent")
        taxPercent = try member("tax_percent")
        promotion = try member("promotion")
    }

    /// The problems that no single field shows.
    var conflicts: [Problem] {
        var problems: [Problem] = []
        if let departsFrom, let departsTo, departsTo < departsFrom {
            problems.append(Problem(field: "departs_to", problem: "must not be before departs_from", code: .outOfRange))
        }
        if let soldFrom, let soldUntil, soldUntil <= soldFrom {
            problems.append(Problem(field: "sold_until", problem: "must be after sold_from", code: .outOfRange))
        }
        if Self.effects.allSatisfy({ $0.comparisonText(self) == nil }) {
            let names = Self.effects.map(\.name)
            let problem = "or another effect is needed: " + names.dropFirst().joined(separator: ", ")
            problems.append(Problem(field: names[0], problem: problem, code: .missing))
        }
        return problems
    }
}

extension Rules {
    /// Unicode's white space, for a character class. `\s` means other characters in each language.
    private static let whiteSpace =
        "\t-\r \u{85}\u{A0}\u{1680}\u{2000}-\u{200A}\u{2028}\u{2029}\u{202F}\u{205F}\u{3000}"

    fileprivate static let ruleName = Rule<String>(
        expectation: "\(Rule.text(1...100).expectation), and not only white space",
        schema: Rule.text(1...100).schema.merging(["pattern": #"^[^\x00]*[^\#(whiteSpace)\x00][^\x00]*$"#]),
        problemCode: Rule.text(1...100).problemCode
    ) {
        Rule.text(1...100).read($0).flatMap { Text.trimmed($0).isEmpty ? nil : $0 }
    }

    fileprivate static let weekdays = Rule<[TariffRule.Weekday]>(
        expectation: "a list of one or more of mon, tue, wed, thu, fri, sat, sun",
        schema: JSONSchema.list(of: .oneOf(TariffRule.Weekday.allCases.map(\.rawValue))).merging(["minItems": 1]),
        problemCode: { $0.array.map { $0.isEmpty ? .tooShort : .notAllowed } ?? .wrongType }
    ) { value in
        guard let values = value.array, !values.isEmpty else { return nil }
        let days = values.compactMap { $0.string.flatMap(TariffRule.Weekday.init) }
        return days.count == values.count ? days : nil
    }
}
