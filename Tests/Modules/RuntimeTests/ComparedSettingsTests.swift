import CarameloTime
import Testing

@testable import CarameloRuntime

@Suite("The settings in health replies")
struct ComparedSettingsTests {
    @Test("are the effective values, without secrets or long texts")
    func values() throws {
        let environment = [
            "CANDY_COST": "020", "SMTP_URL": "smtp://user:secret@mail", "MAIL_FOOTER": "Be early.",
            "REPORT_TIME_ZONE": "Europe/Madrid",
        ]
        let settings = try Settings { environment[$0] }
        _ = try settings.integer("CANDY_COST", default: 10, in: 0...100)
        _ = try settings.flag("REQUIRE_FLIGHT", default: false)
        _ = try settings.localClock(overriddenBy: "NOTIFY_TIME_ZONE")
        for variable in ["SMTP_URL", "MAIL_FOOTER"] { _ = settings.text(variable, default: "") }
        #expect(
            settings.compared.values == [
                "CANDY_COST": "20", "REQUIRE_FLIGHT": "0", "FAST_RETRY": "0", "REPORT_TIME_ZONE": "Europe/Madrid",
                "NOTIFY_TIME_ZONE": "Europe/Madrid", "MAIL_FOOTER": ComparedSettings.fingerprint(of: "Be early."),
            ])
    }

    @Test(
        "have the default zone for days with every currency, but passengers are told its time only with pesos",
        arguments: [("COP", "America/Bogota"), ("EUR", "UTC")])
    func defaultZone(currency: String, ofMails: String) throws {
        let settings = try Settings { ["CURRENCY": currency][$0] }
        #expect(try settings.localClock(overriddenBy: "NOTIFY_TIME_ZONE").name == ofMails)
        #expect(settings.compared.values["REPORT_TIME_ZONE"] == "America/Bogota")
        #expect(try settings.localClock().name == "America/Bogota")
    }
}
