import CarameloAMQP
import CarameloSupport
import Testing

@testable import CarameloRuntime

@Suite struct PublisherTelemetryTests {
    @Test("the number of label values is limited, and a login keeps its value")
    func limit() {
        let telemetry = PublisherTelemetry()
        func label(_ login: String?) -> String {
            var sample = SampleMessage("booking.request", "{}")
            sample.message.userID = login
            sample.message.appID = "claimed"
            return telemetry.label(of: sample.delivery(from: "q"))
        }
        let logins = (0..<PublisherTelemetry.maxLogins).map { "shop-\($0)" }
        #expect(logins.map(label) == logins)
        #expect([label("one-more"), label("shop-0"), label(nil)] == ["other", "shop-0", "unknown"])
    }
}
