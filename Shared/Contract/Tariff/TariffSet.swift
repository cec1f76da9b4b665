/// The command `tariff.set`, which replaces the whole tariff. Only operators may send it.
///
/// The reply arrives when the new prices are on sale, and has the new ``CommandReply/revision``.
public struct TariffSet: TableMessage {
    /// Up to 300 rules, with up to 20 different values of ``TariffRule/loadAbove``. Where several matching rules set
    /// the same value, the last one counts.
    public var rules: [TariffRule] = []
    /// The amount in minor units to whose multiples a fare is rounded when a percentage changes it; nil means 100.
    public var roundTo: Int?
    /// The revision that the sender has edited. If the stored revision differs, the command is refused with
    /// `tariff_changed`.
    public var replaces: Int?

    package static let maxRules = 300
    package static let maxLoadSteps = 20

    /// Creates a command that removes all rules.
    public init() {}

    /// Creates a command that replaces the tariff with these rules.
    public init(rules: [TariffRule], roundTo: Int? = nil, replaces: Int? = nil) {
        self.rules = rules
        self.roundTo = roundTo
        self.replaces = replaces
    }

    private static let roundingUnit = Rule.integer(1...Contract.amounts.upperBound).publishing(
        default: Tariff.empty.roundTo)

    package static let fields = [
        MessageField(
            "rules", list: \Self.rules, .objects(0...maxRules, each: "a rule"),
            "The rules in their order. An empty list removes the tariff."),
        MessageField(
            "round_to", \Self.roundTo, roundingUnit,
            "A fare that a percentage has changed is rounded to a multiple of this amount, in the minor unit."),
        MessageField(
            "replaces", \Self.replaces, Rules.revision,
            "The revision that the sender has edited. If the stored revision differs, the reply is tariff_changed."),
    ]

    /// Parses and validates a message body.
    /// - Throws: ``CommandError`` if a field is invalid, or if the rules conflict.
    package static func read(_ body: [UInt8]) throws(CommandError) -> TariffSet {
        try readFields(body) { command, fields in
            var names: Set<String> = []
            var loads: Set<Int> = []
            for (index, rule) in command.rules.enumerated() {
                var problems = rule.conflicts
                if !names.insert(rule.name).inserted {
                    problems.append(Problem(field: "name", problem: "is that of an earlier rule", code: .notAllowed))
                }
                if let load = rule.loadAbove, loads.insert(load).inserted, loads.count > maxLoadSteps {
                    let problem = "can have at most \(maxLoadSteps) different values in a tariff"
                    problems.append(Problem(field: "load_above", problem: problem, code: .notAllowed))
                }
                fields.report(problems, in: "rules[\(index)]")
            }
        }
    }

    /// The tariff that the command stores as this revision.
    package func tariff(revision: Int) -> Tariff {
        Tariff(revision: revision, rules: rules, roundTo: roundTo ?? Tariff.empty.roundTo)
    }
}

/// The query `query.tariff`. Only operators may send it. The reply is a ``Tariff``.
public struct TariffQuery: TableMessage {
    /// Creates the query, which has no fields.
    public init() {}

    package static let fields: [MessageField<Self>] = []
}

/// The rules by which an airline prices its seats. It is the reply to `query.tariff`.
public struct Tariff: Codable, Sendable, Equatable {
    /// The number of times that the tariff has been set. Pass it as ``TariffSet/replaces``.
    public let revision: Int
    /// The rules, in their order.
    public let rules: [TariffRule]
    /// The amount in minor units to whose multiples a fare is rounded when a percentage changes it.
    public let roundTo: Int

    /// The tariff of a new installation.
    package static let empty = Tariff(revision: 0, rules: [], roundTo: 100)

    package init(revision: Int, rules: [TariffRule], roundTo: Int) {
        self.revision = revision
        self.rules = rules
        self.roundTo = roundTo
    }

    private enum CodingKeys: String, CodingKey {
        case revision, rules
        case roundTo = "round_to"
    }
}
