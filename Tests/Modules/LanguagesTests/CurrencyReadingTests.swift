import CarameloContract
import Testing

@testable import CarameloLanguages

@Suite struct CurrencyReadingTests {
    @Test(arguments: [
        ("EUR", "89.90", 8990), ("EUR", "89,9 €", 8990), ("EUR", "€1.234,50", 123_450),
        ("EUR", "eur 1,234.00", 123_400),
        ("EUR", "1 234", 123_400), ("USD", "$89.90", 8990), ("USD", "US$ 89.90", 8990),
        ("MXN", "$1,234.50 MXN", 123_450),
        ("BRL", "R$ 89,90", 8990), ("CHF", "CHF 1'234.50", 123_450), ("COP", "COP $89,900", 8_990_000),
        ("DKK", "kr. 499", 49900), ("DKK", "499,00 kr.", 49900), ("NOK", "kr 1 299,00", 129_900),
        ("PEN", "S/. 120", 12000), ("SEK", "45,50 SEK", 4550), ("BRL", "R$ 1.234,50", 123_450), ("USD", "$.00", 0),
        ("MXN", "$1'450,000.50", 145_000_050), ("EUR", "EUR 89.90", 8990),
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
        ("EUR", "89,900", "thousands or decimals"),
        ("USD", "$489.048", "489.05 if the last three digits are decimals, or 489048"),
        ("CHF", "CHF 1'200.205", "1200.21 if"), ("MXN", "1'450,000", "or 1450000"), ("EUR", "kr. 499", "is in kr."),
        ("DKK", "kr.499", "full stop"), ("USD", "$ .50", "full stop"), ("CHF", "Fr. 89.50", "the number and CHF"),
        ("INR", "Rs. 1,200", "the number and INR"), ("EUR", "EUR -5", "must be an amount"), ("EUR", "(€5)", "such as"),
    ])
    func foreignAndAmbiguousAmountsAreRefused(code: String, text: String, problem: String) throws {
        let currency = try #require(Currency(code))
        #expect(currency.read(text) == nil && currency.read(typed: text) == nil)
        let error = try #require(throws: Currency.AmountProblem.self) { try currency.amount(text, from: .record) }
        #expect(currency.describe(error).contains(problem))
    }

    @Test(arguments: [("kr. 1,5", 150_000), ("1.234,5 DKK", 123_450_000), ("1.450 kr.", nil)])
    func marksDoNotCountAsDecimalsOfThousands(text: String, hundredths: Int?) throws {
        let currency = try #require(Currency("DKK"))
        #expect((try? currency.amount(text, from: .priceList, unit: 100_000)) == hundredths)
    }

    @Test func onlyRecordsHaveExponents() {
        #expect(Currency.cop.read("COP 4.1E+05") == 41_000_000)
        #expect(throws: Currency.AmountProblem.malformed) { try Currency.cop.amount("4.1E+05", from: .priceList) }
    }
}
