/// A percentage with up to two decimals. In JSON it is a number, such as `12.5`.
public struct Percentage: Codable, Sendable, Hashable, CustomStringConvertible {
    /// The value in hundredths of a per cent: 1,250 for 12.5 %.
    public let hundredths: Int

    /// Creates a percentage from hundredths of a per cent.
    public init(hundredths: Int) { self.hundredths = hundredths }

    /// Creates a whole percentage.
    public init(_ percent: Int) { hundredths = percent * 100 }

    /// The promotion that applies unless a rule of the tariff sets another.
    package static let standardPromotion = Percentage(10)

    /// Returns this percentage of an amount, rounded half up to a multiple of `unit`. Neither the percentage nor the
    /// amount may be negative.
    package func of(_ amount: Int, roundedTo unit: Int = 1) -> Int {
        let divisor = Int128(unit) * 10_000
        return Int(clamping: (Int128(amount) * Int128(hundredths) + divisor / 2) / divisor * Int128(unit))
    }

    /// The number without trailing zeros and without a per cent sign, such as `12.5` or `-5`.
    public var description: String {
        hundredths.isMultiple(of: 100) ? "\(hundredths / 100)" : "\(Double(hundredths) / 100)"
    }

    /// Decodes a number with up to two decimals.
    public init(from decoder: any Decoder) throws {
        let scaled = try decoder.singleValueContainer().decode(Double.self) * 100
        guard let hundredths = Int(exactly: scaled.rounded()) else {
            throw JSONDecoding.Mismatch(field: "", expected: "a percentage")
        }
        self.hundredths = hundredths
    }

    /// Encodes the percentage as a number.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        if hundredths.isMultiple(of: 100) {
            try container.encode(hundredths / 100)
        } else {
            try container.encode(Double(hundredths) / 100)
        }
    }
}

extension Rule<Percentage> {
    /// Accepts a number with up to two decimals, between two whole percentages.
    static func percentage(_ limits: ClosedRange<Int>) -> Rule {
        Rule(
            expectation: "a number from \(limits.lowerBound) to \(limits.upperBound) with up to two decimals",
            schema: ["type": "number", "minimum": limits.lowerBound, "maximum": limits.upperBound],
            problemCode: { value in
                guard let number = value.number else { return .wrongType }
                return number.hundredfold.isInteger ? .outOfRange : .malformed
            }
        ) { value in
            guard let hundredths = value.number?.hundredfold.integer.map(Int.init),
                (limits.lowerBound * 100...limits.upperBound * 100).contains(hundredths)
            else { return nil }
            return Percentage(hundredths: hundredths)
        }
    }
}

extension JSONNumber {
    fileprivate var hundredfold: JSONNumber {
        var result = self
        result.exponent += 2
        return result
    }
}
