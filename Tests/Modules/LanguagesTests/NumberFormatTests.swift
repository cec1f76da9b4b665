import CarameloContract
import Testing

@testable import CarameloLanguages

@Suite struct NumberFormatTests {
    @Test(arguments: [
        (0, "$0.00"), (5, "$0.05"), (39_560_000, "$395,600.00"), (-3_200_050, "-$32,000.50"),
        (Int.max, "$92,233,720,368,547,758.07"), (Int.min, "-$92,233,720,368,547,758.08"),
    ])
    func amountsAreFormatted(hundredths: Int, text: String) {
        #expect(Currency.cop.write(hundredths) == text)
    }

    @Test(arguments: [
        ("395600", 39_560_000), ("$395,600.00", 39_560_000), ("0.5", 50), ("$ 1,000.05", 100_005), ("7.", 700),
        ("395600,50", 39_560_050), ("395.600,5", 39_560_050), ("395,600", 39_560_000), ("1.234.567", 123_456_700),
        ("1'450.000", 145_000_000), ("395.600", 39_560_000),
    ])
    func optionAmountsAreRead(text: String, hundredths: Int) {
        #expect(Currency.cop.read(typed: text) == hundredths)
    }

    @Test(arguments: [
        "", ".", ".5", "-1", "1.2.3", "1234,500", "1.2345", "1,2,3", "abc", "$", "1e3", "٣",
        "99999999999999999999",
    ])
    func invalidOptionAmountsAreRefused(text: String) {
        #expect(Currency.cop.read(typed: text) == nil)
    }

    @Test(arguments: [
        ("395600", 39_560_000), ("$ 395.600", 39_560_000), ("395,600.50", 39_560_050), ("395.600,5", 39_560_050),
        ("COP 1.234.567", 123_456_700), ("1,234,567 cop", 123_456_700), ("395600.5", 39_560_050), ("0.125", 13),
        ("395600.00000000004", 39_560_000), ("1'234'567,00", 123_456_700), ("0", 0), (".5", 50),
        ("1.208000E+06", 120_800_000), ("1'450.000", 145_000_000), ("$ 12’450,000.50", 1_245_000_050),
        ("1´450.000,5", 145_000_050), ("1.200'450.000", 120_045_000_000), ("1'450.50", 145_050),
        ("1 450 000", 145_000_000),
    ])
    func recordAmountsAreRead(text: String, hundredths: Int) { #expect(Currency.cop.read(text) == hundredths) }

    @Test(arguments: [
        "", "$", "gratis", "-5", "1.23.456", "1,2345,678", "1.234,567.8", "12,3a", "1e5x", "1'45", "1 450.000",
        "0x1e", "1.200'450", "89.90 100", ". 499",
    ])
    func invalidRecordAmountsAreRefused(text: String) { #expect(Currency.cop.read(text) == nil) }
}
