import CarameloLanguages
import CarameloContract
import Testing

@Suite("Writing amounts")
struct CurrencyWritingTests {
    @Test("pesos have their symbol and can be rounded; other currencies have their code and keep their cents")
    func writing() throws {
        let euro = try #require(Currency("EUR"))
        #expect(Currency.cop.write(-123_450) == "-$1,234.50")
        #expect(Currency.cop.write(123_450, .spanish, isShort: true) == "$ 1.235")
        #expect(Currency.cop.write(5, isCoded: true) == "COP 0.05")
        #expect(euro.write(123_450, .spanish, isShort: true) == "EUR 1.234,50")
        #expect(["JPY", "KWD", "eur", "EURO", "XAU"].compactMap { Currency($0) } == [])
    }
}
