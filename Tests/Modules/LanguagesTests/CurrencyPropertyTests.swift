import CarameloContract
import CarameloRandom
import Testing

@testable import CarameloLanguages

/// Seeded random amounts in every currency.
@Suite struct CurrencyPropertyTests {
    private static let letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
    private static let currencies = letters.flatMap { first in
        letters.flatMap { second in letters.compactMap { Currency(String([first, second, $0])) } }
    }
    private static let sources: [Currency.AmountSource] = [.record, .priceList, .option]
    private static let marks =
        "$ $. € £ ₹ R$ US$ kr kr. Kr. S/ S/. zł Kč Fr. Rs. R Ft lei Bs. B/. E e k M лв. د.إ 円 EUR SEK COP usd"
        .split(separator: " ").map(String.init)

    @Test func printedAmountsAreReadBack() {
        #expect(Self.currencies.count > 100)
        var random = SeededGenerator(seed: 1)
        for currency in Self.currencies {
            for digits in 1...14 {
                let limit = (0..<digits).reduce(1) { limit, _ in limit * 10 }
                let amount = Int.random(in: 0..<limit, using: &random)
                let isShort = Bool.random(using: &random)
                let expected = isShort && currency.hasNegligibleCents ? (amount + 50) / 100 * 100 : amount
                for notation in [Currency.Notation.english, .spanish] {
                    let texts = [
                        currency.number(amount, notation, isShort: isShort),
                        currency.write(amount, notation, isShort: isShort),
                        currency.write(amount, notation, isShort: isShort, isCoded: true, space: "\u{a0}"),
                    ]
                    for (text, source) in zip(texts, Self.sources.shuffled(using: &random)) {
                        #expect((try? currency.amount(text, from: source)) == expected, "\(text) in \(currency)")
                    }
                    // A refund must not become a price.
                    #expect(currency.read(currency.write(-amount - 1, notation, minus: "−")) == nil)
                    #expect(currency.read(currency.write(-amount - 1, notation)) == nil)
                }
            }
        }
    }

    @Test func printedPesosAreReadBackFromEverySource() {
        var random = SeededGenerator(seed: 2)
        for amount in (0..<200).map({ _ in Int.random(in: 0..<2_000_000, using: &random) * 100 }) {
            for notation in [Currency.Notation.english, .spanish] {
                let text = Currency.cop.write(amount, notation, isShort: true)
                #expect(Self.sources.allSatisfy { (try? Currency.cop.amount(text, from: $0)) == amount }, "\(text)")
            }
        }
    }

    @Test func aMarkNeverChangesANumber() {
        var random = SeededGenerator(seed: 3)
        var accepted = 0
        for currency in Self.currencies {
            let own = Self.marks.filter(currency.isMarked) + [currency.code, currency.code + "."]
            for _ in 0..<120 {
                let number = Self.number(&random)
                let source = random.pick(Self.sources)
                let plain = try? currency.amount(number, from: source)
                let marks = Bool.random(using: &random) ? own : Self.marks
                let mark = random.pick(marks)
                let space = random.pick(["", " ", "\u{a0}"])
                for text in [mark + space + number, number + space + mark] {
                    guard let marked = try? currency.amount(text, from: source) else { continue }
                    accepted += 1
                    #expect(marked == plain || marked == 0 && plain == nil, "\(text) in \(currency)")
                    #expect(own.contains(mark), "\(text) in \(currency)")
                }
                if number.first?.isNumber == true {
                    #expect((try? currency.amount("\(currency) \(number)", from: source)) == plain, "\(number)")
                }
            }
        }
        #expect(accepted > 5000)
    }

    /// Groups of digits with any separators, valid or not.
    private static func number(_ random: inout SeededGenerator) -> String {
        func digits(_ counts: [Int]) -> String {
            (0..<random.pick(counts)).map { _ in "\(Int.random(in: 0...9, using: &random))" }.joined()
        }
        var text = digits([0, 1, 2, 3, 3, 5])
        for _ in 0..<Int.random(in: (text.isEmpty ? 1 : 0)...2, using: &random) {
            text += String(random.pick(Array(text.isEmpty ? "." : "..,,' "))) + digits([1, 2, 2, 3, 3, 4])
        }
        return text
    }
}

extension SeededGenerator {
    fileprivate mutating func pick<Value>(_ values: [Value]) -> Value { values[number(0...values.count - 1)] }
}
