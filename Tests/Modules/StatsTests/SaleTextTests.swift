import CarameloContract
import CarameloLanguages
import CarameloHistory
import CarameloTime
import Testing

@Suite("The texts for refused sales and contact details") struct SaleTextTests {
    @Test func everyRefusalHasAText() {
        for reason in BookingOutcome.Reason.rejections + [.exchanged] {
            #expect(reason.phrase(in: .english) != reason.phrase(in: .spanish), "\(reason)")
        }
        #expect(BookingOutcome.Reason(rawValue: "no_visa").phrase(in: .spanish) == "no_visa")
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
