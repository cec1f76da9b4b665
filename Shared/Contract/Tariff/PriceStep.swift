/// The amounts of a flight's seats from a certain load on.
package struct PriceStep: Codable, Sendable, Equatable {
    /// The step applies if more than this percentage of the seats is taken or held; nil for the first step.
    package var loadAbove: Int?
    package var baseFare: Int
    package var tax: Int
    package var petTax: Int
    package var promotion: Percentage
    /// Whether a rule has set or changed one of the three amounts.
    package let isFromTariff: Bool
    /// The names of the rules behind the step, in the tariff's order. Only ``FlightPrices`` has them.
    package var rules: [String]?

    package init(
        loadAbove: Int? = nil, baseFare: Int, tax: Int, petTax: Int, promotion: Percentage = .standardPromotion,
        isFromTariff: Bool = false
    ) {
        self.loadAbove = loadAbove
        self.baseFare = baseFare
        self.tax = tax
        self.petTax = petTax
        self.promotion = promotion
        self.isFromTariff = isFromTariff
    }

    package var fare: FareAmounts {
        FareAmounts(baseFare: baseFare, tax: tax, petTax: petTax, discount: promotion.of(baseFare))
    }

    /// The price of a seat without pet and promotion.
    package var total: Int { baseFare + tax }

    private enum CodingKeys: String, CodingKey {
        case tax, promotion, rules
        case loadAbove = "load_above"
        case baseFare = "base_fare"
        case petTax = "pet_tax"
        case isFromTariff = "from_tariff"
    }
}

/// A list of steps is ordered by load. An empty list means that nothing is on sale.
extension [PriceStep] {
    /// The step of a sale.
    /// - Parameter load: the taken and held seats, including those of the sale.
    package func step(atLoad load: Int, of seats: Int) -> PriceStep? {
        last { step in step.loadAbove.map { load * 100 > $0 * seats } ?? true }
    }

    /// The form in which an ``Offer`` carries the steps, and PostgreSQL stores them: six integers for each step,
    /// separated by spaces. Each sale and search reads this text, which is several times faster to parse than JSON.
    package var text: String {
        map {
            "\($0.loadAbove ?? -1) \($0.baseFare) \($0.tax) \($0.petTax) \($0.promotion.hundredths) \($0.isFromTariff ? 1 : 0)"
        }.joined(separator: " ")
    }

    /// Parses ``text``.
    package init(text: String) {
        let numbers = text.utf8.split(separator: UInt8(ascii: " ")).compactMap { Int(Substring($0)) }
        self = stride(from: 0, to: numbers.count - 5, by: 6).map { start in
            PriceStep(
                loadAbove: numbers[start] < 0 ? nil : numbers[start], baseFare: numbers[start + 1],
                tax: numbers[start + 2], petTax: numbers[start + 3],
                promotion: Percentage(hundredths: numbers[start + 4]), isFromTariff: numbers[start + 5] == 1)
        }
    }
}
