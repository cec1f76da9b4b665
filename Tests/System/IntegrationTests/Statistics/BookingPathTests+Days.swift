import CarameloContract
import CarameloSupport
import Testing

extension BookingPathTests {
    @Test("the report counts a booking on the day of its outcome in REPORT_TIME_ZONE")
    func days() async throws {
        let zones = ["Pacific/Kiritimati", "Pacific/Pago_Pago"]
        for zone in zones {
            try await TestSystem.with(["booking-intake", "pricing", "stats"], environment: ["REPORT_TIME_ZONE": zone]) {
                system in
                let outcome = try await system.book()
                try await eventually("the booking is counted") { try await system.report().bookingsConfirmed == 1 }
                let hours = zone == zones[0] ? 14 : -11
                let today = Day(of: outcome.occurredAt, secondsFromGMT: hours * 3600)
                let yesterday = Day(of: outcome.occurredAt.advanced(bySeconds: -86_400), secondsFromGMT: hours * 3600)
                #expect(try await system.report(ReportQuery(from: today, to: today)).bookingsConfirmed == 1)
                #expect(try await system.report(ReportQuery(from: yesterday, to: yesterday)).bookingsConfirmed == 0)
                let filtered = try await system.report(
                    ReportQuery(destination: "San Andre\u{301}s", from: yesterday, to: today))
                #expect(filtered.bookingsConfirmed == 1)
                #expect(filtered.customers == nil)
            }
        }
    }
}
