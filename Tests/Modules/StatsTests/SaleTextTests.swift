import CarameloContract
import CarameloLanguages
import CarameloHistory
import CarameloTime
import Testing

@Suite("The texts for refused sales and contact details") struct SaleTextTests {
    @Test func everyRefusalHasAText() {
        for reason in SaleRefusal.allCases.map(\.rawValue) {
            #expect(
                LocalizedText(reason: reason)(in: .english) != LocalizedText(reason: reason)(in: .spanish), "\(reason)")
        }
        #expect(LocalizedText(reason: "no_visa")(in: .spanish) == "no_visa")
    }

    @Test func aHistoryShowsPhoneAndLanguage() throws {
        var before = HistoryStep.Details()
        before.language = "es"
        var after = HistoryStep.Details()
        after.language = "en"
        after.phone = "300 555 0101"
        let formatter = HistoryFormatter(language: .english, clock: try LocalClock(timeZone: "America/Bogota"))
        #expect(formatter.details(from: before, to: after) == ["Phone: 300 555 0101", "Language: Spanish → English"])
    }
}
