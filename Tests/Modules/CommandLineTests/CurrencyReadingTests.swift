import CarameloContract
import Testing

@testable import CarameloCommandLine

@Suite struct CurrencyReadingTests {
    @Test(arguments: [
        ("EUR", "89.90", 8990), ("EUR", "89,9 €", 8990), ("EUR", "€1.234,50", 123_450),
        ("EUR", "eur 1,234.00", 123_400),
        ("EUR", "1 234", 123_400), ("USD", "$89.90", 8990), ("USD", "US$ 89.90", 8990),
        ("MXN", "$1,234.50 MXN", 123_450),
        ("BRL", "R$ 89,90", 8990), ("CHF", "CHF 1'234.50", 123_450), ("COP", "COP $89,900", 8_990_000),
    ])
    func ownMarksAreAccepted(code: String, text: String, hundredths: Int) throws {
        let currency = try #require(Currency(code))
        #expect(currency.read(text) == hundredths)
        #expect(currency.read(typed: text) == hundredths)
        #expect(currency.read(currency.write(hundredths)) == hundredths)
    }

    @Test(arguments: [
        ("EUR", "$89.90", "is in $"), ("EUR", "89.90 COP", "is in COP"), ("COP", "€89.90", "is in €"),
        ("COP", "US$ 90", "is in US$"), ("BRL", "$90", "is in $"), ("USD", "90 CAD", "is in CAD"),
        ("EUR", "89,900", "thousands or decimals"), ("USD", "$1.234", "write 1234"),
    ])
    func foreignAndAmbiguousAmountsAreRefused(code: String, text: String, problem: String) throws {
        let currency = try #require(Currency(code))
        #expect(currency.read(text) == nil && currency.read(typed: text) == nil)
        #expect(currency.problem(ofAmount: text)?.contains(problem) == true)
    }
}
